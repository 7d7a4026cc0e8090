/** Follows the committed metadata log of a cluster, to learn every change of leader, ISR and ELR from its source. */
@NullMarked
package io.sunder.harness.broker.metadata;

import org.jspecify.annotations.NullMarked;
