package io.sunder.histories.history.event;

import java.util.Locale;

/** Why a node's process exited, as recorded in the field {@code cause} of its {@code exited} event. */
public enum ExitCause {
    HARNESS("Sunder terminated it"),
    /** None of the other causes applies. */
    SELF("it exited by itself"),
    /** SIGKILL, SIGTERM or a similar signal that Sunder did not send. The kernel's OOM killer sends SIGKILL. */
    SIGNAL("another program or the kernel terminated it with a signal"),
    OUT_OF_MEMORY("it ran out of memory; raise heap-mb under jvm in the scenario"),
    /** The node's last exception shows that the operating system refused a file descriptor, a thread or a mapping. */
    RESOURCE_LIMIT("it had reached the machine's limit of open files, threads or memory mappings; see ulimit -a"),
    DISK_FULL("its disk was full"),
    ADDRESS_IN_USE("another process had bound one of its addresses"),
    RUNTIME("its launcher or the container engine failed"),
    /** A broker that had not served any request exited after {@code initial.broker.registration.timeout.ms}. */
    REGISTRATION_TIMEOUT("it had not registered within initial.broker.registration.timeout.ms"),
    /**
     * A broker shut down in an orderly way, at least {@code log.dir.failure.timeout.ms} after a log directory failed.
     */
    LOG_DIR_FAILURE_TIMEOUT("it may not have reported a failed log directory within log.dir.failure.timeout.ms"),
    /** The node ran an older release than before. Kafka rejects a metadata version that it does not support. */
    DOWNGRADE("it had been downgraded, and may not support the cluster's metadata version");

    private final String description;

    ExitCause(String description) {
        this.description = description;
    }

    /** Returns the name used in files, for example {@code out-of-memory}. */
    public String json() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns a clause about the node, for example {@code it ran out of memory}. */
    public String description() {
        return description;
    }
}
