package io.sunder.histories.verdict;

import io.sunder.histories.history.Guarantee;
import java.util.List;
import java.util.Locale;

/**
 * What a run has shown about one guarantee.
 *
 * @param summary the count or the reason behind the status, in one clause; may be empty if the guarantee held
 * @param gaps what was not checked; not empty if the status is {@code NOT_CHECKED}, and possible with any other
 */
public record GuaranteeResult(Guarantee guarantee, Status status, String summary, List<Gap> gaps) {
    /** The answer for a guarantee, in ascending order of precedence. */
    public enum Status {
        /** Nothing was found, but the run has no evidence on which the guarantee could have been checked. */
        NOT_CHECKED,
        /** The guarantee was checked, and nothing broke it. */
        HELD,
        /** The guarantee was broken, and the settings or an injected fault permit that. */
        ALLOWED,
        /** The evidence neither shows a violation nor rules one out. The verdict is not valid. */
        UNDECIDED,
        /** The guarantee was broken although the contract or the requirements forbid that. The verdict is invalid. */
        VIOLATED;

        /** Returns the name used in tables, in which only a violation stands out. */
        public String word() {
            return this == VIOLATED ? name() : json().replace('-', ' ');
        }

        /** Returns the name used in files, for example {@code not-checked}. */
        public String json() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * A part of a guarantee that was not checked.
     *
     * @param what a noun phrase, such as {@code the invariants}
     * @param why a clause, such as {@code there is no protocol trace}
     */
    public record Gap(String what, String why) {
        /** Returns a clause such as {@code the invariants could not be checked: there is no protocol trace}. */
        public String describe() {
            return what + " could not be checked: " + why;
        }
    }

    public GuaranteeResult {
        gaps = List.copyOf(gaps);
    }

    /** Returns whether the guarantee was violated, or broken with permission. */
    public boolean isBroken() {
        return status == Status.VIOLATED || status == Status.ALLOWED;
    }

    /** Returns the name and the status in two columns, as in {@code durability        VIOLATED   }. */
    public String label() {
        return String.format(Locale.ROOT, "%-16s  %-11s", guarantee.json(), status.word());
    }

    /** Returns the summary, followed by the gaps that it does not already state. */
    public String describe() {
        return status == Status.NOT_CHECKED
                ? summary
                : gaps.stream()
                        .filter(gap -> !summary.endsWith(gap.why()))
                        .map(Gap::describe)
                        .reduce(summary, (text, gap) -> text + "; " + gap);
    }
}
