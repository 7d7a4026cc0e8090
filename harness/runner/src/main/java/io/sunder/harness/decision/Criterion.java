package io.sunder.harness.decision;

import static io.sunder.histories.verdict.Plurals.counted;

import java.util.List;

/**
 * A pass criterion: something that the user asked for, with its evidence. A job passes only if all its criteria do.
 * What a run was asked to do, such as its faults and its required guarantees, is part of its verdict, and so of its
 * {@link RunCriterion}.
 */
public sealed interface Criterion
        permits RunCriterion, Criterion.Check, Criterion.Untested, Criterion.HarnessError, Criterion.Sample {
    /** Returns what follows from the evidence. */
    Result result();

    /** Returns the reason for the result, as a short sentence without a final period. */
    String reason();

    /**
     * A comparison that is not part of a run's verdict, such as that of inputs with outputs.
     *
     * @param reason what it has shown; this is also the first line of a job that passes
     * @param compared how many things were compared; without any, it has not passed
     * @param violations how many of them were wrong
     */
    record Check(String reason, long compared, long violations) implements Criterion {
        @Override
        public Result result() {
            if (violations > 0) {
                return Result.FAILED;
            }
            return compared > 0 ? Result.PASSED : Result.UNKNOWN;
        }
    }

    /** Something that was skipped, never injected, or not reached in time. */
    record Untested(String reason) implements Criterion {
        @Override
        public Result result() {
            return Result.UNKNOWN;
        }
    }

    /** Something that the harness could not carry out. */
    record HarnessError(String reason) implements Criterion {
        @Override
        public Result result() {
            return Result.ERROR;
        }
    }

    /**
     * The generated episodes of a hunt. The user did not ask for any particular one, so up to a tenth may lack a
     * verdict. A finding counts however few episodes have one.
     */
    record Sample(List<Criterion> episodes) implements Criterion {
        public Sample {
            episodes = List.copyOf(episodes);
        }

        /** Returns whether an episode has passed, or has a finding that is not accepted. */
        public static boolean isJudged(Criterion episode) {
            return episode.result() == Result.PASSED
                    || episode.result() == Result.FAILED
                    || (episode instanceof RunCriterion run && run.has(FindingStatus.PENDING));
        }

        /** Returns the number of episodes that were {@linkplain #isJudged judged}. */
        public long judged() {
            return episodes.stream().filter(Sample::isJudged).count();
        }

        /** Returns whether at least one episode, and nine tenths of all, were judged. The others then do not count. */
        public boolean hasEnough() {
            long judged = judged();
            return judged > 0 && 10 * judged >= 9L * episodes.size();
        }

        @Override
        public Result result() {
            return deciding().result();
        }

        @Override
        public String reason() {
            return deciding().reason();
        }

        private Criterion deciding() {

            if (hasEnough()) {
                return Decision.worst(episodes.stream().filter(Sample::isJudged).toList());
            }
            Criterion tooFew = new Untested("only " + judged() + " of " + counted(episodes.size(), "episode")
                    + " reached a verdict, but nine tenths are needed");
            return episodes.isEmpty() ? tooFew : Decision.worst(List.of(tooFew, Decision.worst(episodes)));
        }
    }
}
