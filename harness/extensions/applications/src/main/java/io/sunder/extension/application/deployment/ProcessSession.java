package io.sunder.extension.application.deployment;

import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.runtime.process.OrphanGuard;
import io.sunder.harness.runtime.process.SessionMember;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A shell command in its own session, so that signals reach the children of a wrapper script. An {@link OrphanGuard}
 * kills the processes that leave the session, and all of them if this JVM exits.
 */
public final class ProcessSession implements RunningProgram {
    private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final Process leader;
    private final OrphanGuard guard;
    private boolean terminating;

    private ProcessSession(Process leader, OrphanGuard guard) {
        this.leader = leader;
        this.guard = guard;
    }

    /**
     * Starts a command with {@code /bin/sh}, and appends its output to a log. Its standard input stays open, because
     * many programs end with it.
     *
     * @param environment variables to add to the harness's environment
     */
    public static ProcessSession start(String command, Path directory, Map<String, String> environment, Path log) {
        if (OrphanGuard.NEW_SESSION.isEmpty()) {
            throw new ClusterException("an application's command needs a session of its own; install setsid or perl");
        }
        OrphanGuard guard = OrphanGuard.start();
        ProcessBuilder builder = new ProcessBuilder(guard.guarded(List.of("/bin/sh", "-c", command)))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        try {
            Process leader = ClusterException.wrapIo("cannot start the command in " + directory, builder::start);
            guard.addGroup(leader);
            ProcessSession session = new ProcessSession(leader, guard);
            session.await(
                    "start",
                    () -> !leader.isAlive()
                            || session.members().stream().anyMatch(member -> member.group() == leader.pid()));
            return session;
        } catch (RuntimeException e) {
            guard.close();
            throw e;
        }
    }

    /** A wrapper script exits at once on SIGTERM, so its children are then awaited too. */
    @Override
    public OptionalInt exitStatus() {
        return leader.isAlive() || (terminating && !members().isEmpty())
                ? OptionalInt.empty()
                : OptionalInt.of(leader.exitValue());
    }

    @Override
    public Set<Long> processes() {
        return members().stream().map(SessionMember::pid).collect(Collectors.toSet());
    }

    @Override
    public void terminate() {
        terminating = true;
        signal("TERM", List.of());
    }

    @Override
    public void pause() {
        signal("STOP", List.of());
        await("stop", () -> isDoneElseSignal("STOP", suspended(false)));
    }

    @Override
    public void resume() {
        await("continue", () -> isDoneElseSignal("CONT", suspended(true)));
    }

    @Override
    public void kill() {
        try {
            await("exit", () -> isDoneElseSignal("KILL", members()) && !leader.isAlive());
        } finally {
            guard.close();
        }
    }

    private List<SessionMember> members() {
        return SessionMember.of(leader.pid(), guard.assignment());
    }

    private List<SessionMember> suspended(boolean expected) {
        return members().stream()
                .filter(member -> member.suspended() == expected)
                .toList();
    }

    private boolean isDoneElseSignal(String signal, List<SessionMember> remaining) {
        if (!remaining.isEmpty()) {
            signal(signal, remaining);
        }
        return remaining.isEmpty();
    }

    /** Signals the leader's group, and members that may have another group. Any of them may have exited. */
    private void signal(String signal, List<SessionMember> members) {
        String pids = members.stream().map(member -> " " + member.pid()).collect(Collectors.joining());
        List<String> command = List.of("/bin/sh", "-c", "kill -" + signal + " -" + leader.pid() + pids);
        ClusterException.wrapIo("cannot send SIG" + signal, () -> CommandOutput.of(command));
    }

    private void await(String verb, BooleanSupplier condition) {
        String subject = "the processes of session " + leader.pid();
        if (!Deadline.after(SIGNAL_TIMEOUT).await(condition, POLL_INTERVAL, "waiting for " + subject)) {
            throw new ClusterException(subject + " did not " + verb + " within " + SIGNAL_TIMEOUT.toSeconds() + " s");
        }
    }
}
