package io.sunder.harness.nemesis;

import static io.sunder.harness.nemesis.FaultTemplate.background;
import static io.sunder.harness.nemesis.FaultTemplate.hunt;
import static io.sunder.harness.nemesis.Precondition.CHECKPOINTS;
import static io.sunder.harness.nemesis.Precondition.IO_ERRORS;
import static io.sunder.harness.nemesis.Precondition.LOG_DIRS;

import io.sunder.harness.fault.ConfigFault;
import io.sunder.harness.fault.DiskErrorFault;
import io.sunder.harness.fault.DiskErrorFault.ErrorCode;
import io.sunder.harness.fault.FailLogDirFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.MoveReplicasFault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.StopFault;
import io.sunder.harness.fault.TearFilesFault;
import io.sunder.harness.fault.TearFilesFault.FileType;
import io.sunder.simulator.disk.DiskFault.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The random faults of log directories, of log recovery and of single disk operations. */
public final class DiskTemplates {
    /** The log directories of each broker in an episode with {@link Precondition#LOG_DIRS}. */
    public static final List<String> LOG_DIR_NAMES = List.of("disk-a", "disk-b");

    private static final String THROTTLE = "replica.alter.log.dirs.io.max.bytes.per.second";
    private static final Selector BROKERS = Selector.of(List.of(1, 2, 3));

    static final List<FaultTemplate> ALL = List.of(
            background("moving-between-log-dirs", 50, LOG_DIRS, d -> move(BROKERS, d.oneOf(300, 800))),
            // A throttled future log exists long enough to meet elections, truncations and crashes.
            background(
                    "slow-moves", 20, LOG_DIRS, d -> ConfigFault.ofBrokers(Optional.empty(), Map.of(THROTTLE, "200"))),
            hunt("move-replicas", 15, LOG_DIRS, d -> move(d.broker, d.oneOf(50, 200))),
            hunt("fail-log-dir", 35, LOG_DIRS, d -> failLogDir(d, false)),
            hunt("replace-log-dir", 15, LOG_DIRS, d -> failLogDir(d, true)),
            // A broker cannot rebuild what these files said about segments that are only remote.
            hunt("tear-files", 40, CHECKPOINTS, d -> new TearFilesFault(d.broker, d.oneOf(FileType.values())))
                    .excluding(Precondition.TIERED, Precondition.DELETED_RECORDS, Precondition.CLEANED_TOPIC),
            hunt("tear-indexes", 15, CHECKPOINTS, d -> new TearFilesFault(d.broker, FileType.INDEXES))
                    .excluding(Precondition.TIERED),
            hunt("file-error", 45, IO_ERRORS, DiskTemplates::fileError),
            // A shutdown flushes, trims and closes every file, and then marks the logs as clean.
            hunt("close-logs", 25, IO_ERRORS, d -> new StopFault(d.broker)));

    private DiskTemplates() {}

    private static Fault move(Selector brokers, int intervalMs) {
        return new MoveReplicasFault(brokers, Optional.empty(), Duration.ofMillis(intervalMs));
    }

    private static Fault failLogDir(FaultDraw d, boolean replace) {
        return new FailLogDirFault(d.broker, new FailLogDirFault.Named(d.elementOf(LOG_DIR_NAMES)), replace);
    }

    /** Chooses the type of file first, because appends to segments far outnumber all other operations. */
    private static Fault fileError(FaultDraw d) {
        String files = d.oneOf("*.log", "*index", "*index", "*.snapshot", "*leader-epoch-*", "*offset-checkpoint*");
        // Offset and time indexes are written through a mapping.
        Operation operation = files.equals("*index")
                ? d.oneOf(Operation.RESIZE, Operation.RESIZE, Operation.FSYNC)
                : d.oneOf(Operation.WRITE, Operation.FSYNC);
        return new DiskErrorFault(d.broker, operation, d.oneOf(1, 2, 3, 8), files, ErrorCode.IO);
    }
}
