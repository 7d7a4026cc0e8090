/**
 * The cluster over time: faults, node outages, and the leader epochs of each partition.
 *
 * <p>Everything here is ordered by event index. The moment of a change is never known exactly, so it is given as an
 * interval between two events. Times are kept only for messages and for the progress checks.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.timeline;
