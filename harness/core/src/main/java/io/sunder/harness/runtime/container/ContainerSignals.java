package io.sunder.harness.runtime.container;

import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.io.files.ClusterException;
import java.time.Duration;
import java.util.List;

/** Suspends and resumes all processes of a container with signals, which needs no cgroup freezer. */
record ContainerSignals(DockerDaemon daemon, String container) {
    private static final Duration SUSPEND_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Returns once the kernel reports the first process as stopped. If it does not, the processes are resumed. */
    void suspend() {
        boolean stopped = false;
        try {
            signalFirst("STOP");
            stopped = Deadline.after(SUSPEND_TIMEOUT)
                    .await(() -> isStopped(signalOthers("STOP")), POLL_INTERVAL, "waiting for a suspension");
        } finally {
            if (!stopped) {
                resume();
            }
        }
        if (!stopped) {
            throw new ClusterException("the processes of container " + container + " did not stop on SIGSTOP");
        }
    }

    void resume() {
        signalFirst("CONT");
        signalOthers("CONT");
    }

    /** The first process of a namespace can be stopped only from outside it. */
    private void signalFirst(String signal) {
        daemon.call(
                "send SIG" + signal + " to container " + container,
                docker -> docker.killContainerCmd(container).withSignal(signal));
    }

    /** Signals all other processes, and returns the first one's line in {@code /proc}. */
    private String signalOthers(String signal) {
        List<String> command = List.of("/bin/sh", "-c", "kill -" + signal + " -1 2>/dev/null; cat /proc/1/stat");
        return daemon.run(container, "send SIG" + signal + " in container " + container, command)
                .text();
    }

    /** Reads the state from {@code /proc/PID/stat}. It follows the program's name, which may contain parentheses. */
    static boolean isStopped(String stat) {
        return stat.startsWith(") T ", stat.lastIndexOf(')'));
    }
}
