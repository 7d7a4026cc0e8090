package io.sunder.histories.check.timeline;

/** A leader epoch with two leaders: {@code leader} was observed first, and {@code otherLeader} later. */
public record EpochFork(int epoch, int leader, long event, int otherLeader, long otherEvent) {}
