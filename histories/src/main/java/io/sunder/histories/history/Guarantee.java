package io.sunder.histories.history;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The questions that every result answers, in the order in which it lists them. Each kind of anomaly breaks one. */
public enum Guarantee {
    DURABILITY("acknowledged and committed records stay in the log"),
    MONOTONIC_READS("a consumer's position and the end offsets that a client receives never go back"),
    NO_DUPLICATES("a record is written once, and is processed by one transaction or into one result"),
    ORDER("records are in the order of their sends"),
    CONSISTENT_READS("all readers find the same record at an offset, and miss none that was committed"),
    ATOMICITY("a transaction is visible completely and only after its commit, and a failed send is not visible"),
    PROCESSING("a group continues at its committed offsets, and an application has a result for each input"),
    REPLICATION("brokers and controllers follow the replication protocol, and their replicas agree"),
    AVAILABILITY("nodes keep running, clients are served after the last heal, and the scenario's limits hold");

    private final String description;

    Guarantee(String description) {
        this.description = description;
    }

    /** Returns the name used in files and on the command line, for example {@code monotonic-reads}. */
    public String json() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the guarantee with this {@link #json()} name, or empty if there is none. */
    public static Optional<Guarantee> named(String json) {
        return Arrays.stream(values()).filter(one -> one.json().equals(json)).findFirst();
    }

    /** Returns what is guaranteed, in lower case and without a final period. */
    public String description() {
        return description;
    }

    /** Returns whether a breach damages the data, so that a result reports it first even if the settings permit it. */
    public boolean isDamaging() {
        return this == DURABILITY || this == NO_DUPLICATES;
    }
}
