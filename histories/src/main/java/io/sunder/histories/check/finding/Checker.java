package io.sunder.histories.check.finding;

/**
 * A check of a history, as in Jepsen. It reports the anomalies that it finds, each of which breaks the guarantee of its
 * kind, the comparisons that it has made and that could have failed, and what it could not check.
 * If it throws an exception, the guarantees that it is registered for
 * are undecided, and the other checkers still run.
 *
 * @param <S> what it examines: one partition, all partitions with transactions, or the run without its records
 */
@FunctionalInterface
public interface Checker<S> {
    /** Examines the subject, which it does not change except to mark the records that it has reported. */
    void check(S subject, Report report);
}
