package io.sunder.extension.assess;

import static io.sunder.histories.verdict.Plurals.counted;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** What a failure can do to the clients, the worst first. */
enum Harm {
    LOSS("nothing lost"),
    SKIP("nothing skipped"),
    /** An outage that is longer than in a well-configured cluster. */
    OUTAGE("no lasting outage"),
    FAILED_SENDS("no failed send"),
    /** Duplicated or reordered records. */
    DISORDER("nothing duplicated or reordered");

    /** A failure with one of these was not survived. */
    static final List<Harm> SEVERE = List.of(LOSS, SKIP, OUTAGE);

    /** The words with which the advice reports that this harm is gone. */
    final String cured;

    Harm(String cured) {
        this.cured = cured;
    }

    /** Returns the worst harm of a run, if it has one. */
    static Optional<Harm> worstIn(FailureRun run) {
        return Arrays.stream(values()).filter(harm -> harm.isIn(run)).findFirst();
    }

    /** Returns the worst harm of a run, if that is {@linkplain #SEVERE severe}. */
    static Optional<Harm> severeIn(FailureRun run) {
        return worstIn(run).filter(SEVERE::contains);
    }

    boolean isIn(FailureRun run) {
        return amountIn(run) > 0;
    }

    /** Returns a number of records or sends, or the milliseconds of an outage; 0 if the run has no verdict. */
    long amountIn(FailureRun run) {
        return run.damage()
                .map(damage -> switch (this) {
                    case LOSS -> damage.lost();
                    case SKIP -> damage.skipped();
                    case OUTAGE ->
                        run.hasLastingOutage() ? Math.max(damage.writeOutageMs(), damage.readOutageMs()) : 0L;
                    case FAILED_SENDS -> damage.failed();
                    case DISORDER -> damage.duplicated() + damage.reordered();
                })
                .orElse(0L);
    }

    /** Returns a sentence such as {@code leader-crash lost 14 acknowledged records}, for a run with this harm. */
    String describe(FailureRun run) {
        long amount = amountIn(run);
        String stopped = run.failure().aimsAt(Weakness.TRANSACTIONS)
                ? "transactions"
                : run.hasLastingWriteOutage() ? "writes" : "reads";
        return run.name() + " "
                + switch (this) {
                    case LOSS -> "lost " + run.result().guarantees().records().describe(amount);
                    case SKIP -> "made the group skip " + counted(amount, "record");
                    case OUTAGE -> "stopped " + stopped + " for " + Column.seconds(amount);
                    case FAILED_SENDS -> "made " + counted(amount, "send") + " fail";
                    case DISORDER -> "duplicated or reordered " + counted(amount, "record");
                };
    }
}
