package io.sunder.histories.verdict;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A setting of the user's own clients that their requests reveal, and that can lose or duplicate records. It does not
 * affect the outcome.
 *
 * @param clients the instances, such as {@code instance-2}, or the client ids that use the setting; sorted
 * @param topics the topics for which they use it; sorted
 */
public record RiskySetting(Kind kind, List<String> clients, List<String> topics) {
    private static final int MAX_LISTED = 3;

    /** The settings that are reported. */
    public enum Kind {
        ACKS_0("acks=0", "a failed write is not noticed"),
        ACKS_1("acks=1", "a leader change can lose acknowledged records"),
        NO_IDEMPOTENCE("no idempotence", "a retry can duplicate or reorder records"),
        RESULTS_OUTSIDE_TRANSACTIONS("results outside transactions", "a restart can duplicate them"),
        OFFSETS_OUTSIDE_TRANSACTIONS("offsets committed outside transactions", "they are not atomic with the results"),
        READ_UNCOMMITTED("read_uncommitted", "records of aborted transactions are delivered");

        private final String setting;
        private final String risk;

        Kind(String setting, String risk) {
            this.setting = setting;
            this.risk = risk;
        }

        /** Returns the name used in {@code verdict.json}, for example {@code acks-1}. */
        public String json() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public RiskySetting {
        clients = List.copyOf(clients);
        topics = List.copyOf(topics);
    }

    /**
     * Returns a text such as {@code acks=1 (instance-1 on invoices): a leader change can lose acknowledged records}.
     */
    public String describe() {
        return kind.setting + " (" + listed(clients) + " on " + listed(topics) + "): " + kind.risk;
    }

    /** Returns the settings on one line, without their clients and risks. */
    public static String summarize(List<RiskySetting> settings) {
        return settings.stream().map(found -> found.kind.setting).collect(Collectors.joining(", "));
    }

    private static String listed(List<String> names) {
        return names.size() <= MAX_LISTED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_LISTED)) + " and " + (names.size() - MAX_LISTED) + " more";
    }
}
