/** The signatures of violations, and the recognizers of the known bugs of Kafka. */
@NullMarked
package io.sunder.harness.signature;

import org.jspecify.annotations.NullMarked;
