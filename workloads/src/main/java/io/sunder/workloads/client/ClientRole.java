package io.sunder.workloads.client;

import io.sunder.histories.history.read.ClientNames;
import java.util.Locale;

/** What a client of a workload does. Its client id has the role and a number, which counts the clients of all roles. */
public enum ClientRole {
    PRODUCER,
    TRANSACTOR,
    ABORTER,
    COMMITTER,
    CONSUMER,
    MEMBER,
    SHARER,
    END_OFFSETS,
    FINAL;

    /** Returns the client id without its number, such as {@code sunder-producer-}. */
    public String idPrefix() {
        return ClientNames.OWN_PREFIX + name().toLowerCase(Locale.ROOT).replace('_', '-') + "-";
    }
}
