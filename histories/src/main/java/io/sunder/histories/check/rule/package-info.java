/**
 * The model of what Kafka guarantees. For each partition it derives the committed prefix and the possible truncations
 * from the index and the timeline. Each rule returns a {@code Ruling}: forbidden, permitted or undecided.
 *
 * <p>Rules compare event indexes and offsets. They use time only where a Kafka setting is a time.
 *
 * <p>See {@code docs/contributing/contract.md#how-to-read-a-timeline} for a timeline.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.rule;
