package io.sunder.extension.assess.input;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A setting that can lose data. The constants of each client are in the order of their harm. */
enum Risk {
    ACKS("acks", "all|-1", "", 2),
    RETRIES("retries", "", "", 1_000),
    DELIVERY_TIMEOUT("delivery.timeout.ms", "", "", 120_000),
    IDEMPOTENCE("enable.idempotence", "true", "false", 0),
    OFFSET_RESET("auto.offset.reset", "earliest|none", "latest|by_duration:.*", 0),
    AUTO_COMMIT("enable.auto.commit", "false", "true", 0),
    REPLICATION("replication.factor", "-1", "", 3),
    MIN_ISR("min.insync.replicas", "", "", 2),
    UNCLEAN_ELECTION("unclean.leader.election.enable", "false", "true", 0);

    /** The weakness of a value that is not understood, or that depends on a variable. */
    static final long UNKNOWN = Long.MAX_VALUE;

    final String setting;
    private final String safeWords;
    private final String weakWords;

    /** The lowest number that is safe; 0 if the setting is not a number. */
    private final long safeNumber;

    Risk(String setting, String safeWords, String weakWords, long safeNumber) {
        this.setting = setting;
        this.safeWords = safeWords;
        this.weakWords = weakWords;
        this.safeNumber = safeNumber;
    }

    static Optional<Risk> of(String setting) {
        return Stream.of(values()).filter(risk -> risk.setting.equals(setting)).findFirst();
    }

    boolean isOfTopics() {
        return compareTo(REPLICATION) >= 0;
    }

    /** Returns 0 for a safe or empty value, and more for one that loses data sooner. */
    long weakness(String value) {
        String word = value.toLowerCase(Locale.ROOT);
        if (word.isEmpty() || word.matches(safeWords)) {
            return 0;
        } else if (safeNumber > 0 && word.matches(this == ACKS ? "[01]" : "\\d{1,18}")) {
            return Math.max(0, safeNumber - Long.parseLong(word));
        }
        return word.matches(weakWords) ? 1 : UNKNOWN;
    }
}
