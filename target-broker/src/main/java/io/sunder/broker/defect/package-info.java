/**
 * Historical bugs as switches that are off by default, and the replication protocol eras that expose them. Each switch
 * is checked at the place in the broker or controller where the bug was.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.broker.defect;
