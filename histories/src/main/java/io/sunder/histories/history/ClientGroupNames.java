package io.sunder.histories.history;

import java.util.Optional;

/**
 * The names of the client groups of a scenario. The links of the group {@code east} start at {@code client-east}, in
 * traces and in the targets of faults, and the ids of its clients end in {@code @east}.
 */
public final class ClientGroupNames {
    /** The syntax of a group's name. */
    public static final String NAME = "[a-z][a-z0-9-]{0,39}";

    /** The start of the links of the clients that are in no group. */
    public static final String UNGROUPED = "client";

    private static final String END_PREFIX = UNGROUPED + "-";
    private static final char ID_SEPARATOR = '@';

    private ClientGroupNames() {}

    /** Returns the name at which the links of a group start. */
    public static String end(String group) {
        return END_PREFIX + group;
    }

    /** Returns the group whose links start at a name; empty for any other name. */
    public static Optional<String> ofEnd(String end) {
        return end.startsWith(END_PREFIX) ? Optional.of(end.substring(END_PREFIX.length())) : Optional.empty();
    }

    /** Returns what a group appends to the ids of its clients. */
    public static String idSuffix(String group) {
        return ID_SEPARATOR + group;
    }

    /** Returns the name at which the links of a workload's client start, given its id or its name. */
    public static String endOfClient(String client) {
        int separator = client.lastIndexOf(ID_SEPARATOR);
        return separator < 0 ? UNGROUPED : end(client.substring(separator + 1));
    }
}
