package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.rule.Ruling;
import java.util.function.Supplier;

/**
 * A missing record of a transaction that had another record read.
 *
 * @param partition the number of its partition
 * @param detectedEvent index of the event that reveals the loss
 * @param detail describes the evidence, as a clause
 */
public record MissingRecord(int partition, int row, Ruling ruling, long detectedEvent, Supplier<String> detail) {}
