package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.rule.Ruling;

/** A record, the ruling on it, and the number and the highest offset of the records that were considered. */
public record RuledRecord(int row, Ruling ruling, int count, long lastOffset) {}
