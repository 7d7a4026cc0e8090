package io.sunder.harness.runtime.process;

import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.error.ClusterException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A process of a {@code ProcessSession} that has not exited. */
public record SessionMember(long pid, long group, boolean suspended) {
    /** Whether this system describes its processes as Linux does. Otherwise, {@code ps} lists them. */
    static final boolean HAS_PROC = Files.isReadable(Path.of("/proc/self/stat"));

    private static final String COLUMNS = " -o pid= -o ppid= -o pgid= -o state= -o command=";

    /** Prints all processes with their environments. The first form is that of macOS. */
    static final String PS = "{ ps -AEww" + COLUMNS + " 2>/dev/null || ps axeww" + COLUMNS + "; }";

    private static final Pattern ROW = Pattern.compile("(?md)^ *(\\d+) +(\\d+) +(\\d+) +([^ZX ])(.*)");

    /**
     * Returns the members of a session.
     *
     * @param mark the {@code NAME=VALUE} that its leader was started with
     * @throws ClusterException if processes cannot be listed
     */
    public static List<SessionMember> of(long leader, String mark) {
        if (HAS_PROC) {
            return ProcessHandle.allProcesses()
                    .flatMap(process -> read(process.pid(), leader).stream())
                    .toList();
        }
        CommandOutput table = ClusterException.wrapIo(
                "cannot run ps", () -> CommandOutput.withoutErrors(List.of("/bin/sh", "-c", "trap '' INT; " + PS)));
        if (table.status() != 0) {
            throw new ClusterException(
                    "cannot list processes: this system has no /proc, and ps exited with status " + table.status());
        }
        return parse(table.text(), leader, mark);
    }

    private static Optional<SessionMember> read(long pid, long session) {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"), StandardCharsets.ISO_8859_1);
            // The name is followed by the state, the parent, the group and the session.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", 5);
            return "ZX".contains(fields[0]) || Long.parseLong(fields[3]) != session
                    ? Optional.empty()
                    : Optional.of(new SessionMember(pid, Long.parseLong(fields[2]), fields[0].equalsIgnoreCase("T")));
        } catch (IOException exited) {
            return Optional.empty();
        }
    }

    /**
     * The ps of macOS prints no session ids. The leader's group, marked processes and their descendants stand for it.
     */
    static List<SessionMember> parse(String table, long leader, String mark) {
        List<MatchResult> rows = ROW.matcher(table).results().toList();
        Map<Long, SessionMember> members = new TreeMap<>();
        int known;
        do {
            known = members.size();
            for (MatchResult row : rows) {
                long pid = Long.parseLong(row.group(1));
                long parent = Long.parseLong(row.group(2));
                long group = Long.parseLong(row.group(3));
                if (group == leader
                        || members.containsKey(parent)
                        || row.group(5).contains(mark)) {
                    members.put(pid, new SessionMember(pid, group, row.group(4).equalsIgnoreCase("T")));
                }
            }
        } while (members.size() > known);
        return List.copyOf(members.values());
    }
}
