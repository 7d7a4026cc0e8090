package io.sunder.testkit.comparison;

import io.sunder.testkit.oracle.Truth;
import java.util.Locale;
import java.util.Optional;

/**
 * What the oracle and the checker say about one record, or one step of a consumer.
 *
 * @param truth empty if nothing happened
 * @param mustBeReported whether the history itself shows what happened, so that the checker may not be silent
 * @param description names the subject, and quotes the checker
 */
record RulingPair(
        Subject subject, Optional<Truth> truth, CheckerAnswer answer, boolean mustBeReported, String description) {
    enum Subject {
        RECORD,
        REWIND,
        SKIP
    }

    /** The strictest class of the checker's findings on a subject. */
    enum CheckerAnswer {
        NONE,
        /** There is no finding on the subject, but another violation in its partition, which may stand for it. */
        SUPPRESSED,
        ALLOWED,
        UNDECIDED,
        VIOLATION
    }

    boolean isForbidden() {
        return truth.filter(Truth::isForbidden).isPresent();
    }

    boolean isWrong() {
        return isForbidden() ? isFalsePass() : answer == CheckerAnswer.VIOLATION;
    }

    /** Returns whether the checker allows, or is silent about, what the oracle forbids. */
    boolean isFalsePass() {
        return isForbidden() && (answer == CheckerAnswer.ALLOWED || (answer == CheckerAnswer.NONE && mustBeReported));
    }

    /** Returns the kind of the pair, as in {@code record: checker violation, truth unclean election}. */
    String kind() {
        return (subject + ": checker " + answer).toLowerCase(Locale.ROOT) + ", truth "
                + truth.map(found -> found.mechanism().label()).orElse("nothing happened");
    }

    String explanation() {
        return description
                + truth.map(found -> "; oracle: " + found.explanation()).orElse("");
    }
}
