package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Freezes a container's cgroup, or else suspends its processes with a signal. With cgroup v1, a rootless engine has no
 * freezer, and on a busy machine the runtime gives up on a JVM that keeps creating threads.
 */
final class ContainerPause {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerPause.class);

    private final DockerDaemon daemon;
    private final String container;
    private final String name;
    private volatile boolean signalled;

    /** Takes the name of the container's program for messages. */
    ContainerPause(DockerDaemon daemon, String container, String name) {
        this.daemon = daemon;
        this.container = container;
        this.name = name;
    }

    /** Returns whether the processes are suspended by a signal, which the daemon does not report as a pause. */
    boolean isSignalled() {
        return signalled;
    }

    void begin() {
        try {
            daemon.client().pauseContainerCmd(container).exec();
        } catch (ConflictException e) {
            LOG.info("{}: pause had no effect: {}", name, e.getMessage());
        } catch (InternalServerErrorException e) {
            LOG.info("{} is suspended with SIGSTOP, since {}", name, e.getMessage());
            new ContainerSignals(daemon, container).suspend();
            signalled = true;
        } catch (DockerException e) {
            throw daemon.failure("pause " + name, e);
        }
    }

    void end() {
        if (signalled) {
            new ContainerSignals(daemon, container).resume();
            signalled = false;
        } else {
            daemon.change("resume " + name, daemon.client().unpauseContainerCmd(container));
        }
    }
}
