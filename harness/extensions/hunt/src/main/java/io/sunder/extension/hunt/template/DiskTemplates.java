package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.ANY;
import static io.sunder.extension.hunt.template.EpisodeProperty.CHECKPOINTS;
import static io.sunder.extension.hunt.template.EpisodeProperty.CLEANED_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.DELETED_RECORDS;
import static io.sunder.extension.hunt.template.EpisodeProperty.GROWING_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.IO_ERRORS;
import static io.sunder.extension.hunt.template.EpisodeProperty.LOG_DIRS;
import static io.sunder.extension.hunt.template.EpisodeProperty.TIERED;
import static io.sunder.extension.hunt.template.FaultTemplate.background;
import static io.sunder.extension.hunt.template.FaultTemplate.chain;
import static io.sunder.extension.hunt.template.FaultTemplate.hunt;
import static io.sunder.extension.hunt.template.FaultTemplates.BROKERS;

import io.sunder.extension.kafka.admin.AddPartitionsFault;
import io.sunder.extension.kafka.admin.ConfigFault;
import io.sunder.extension.kafka.admin.DeleteRecordsFault;
import io.sunder.extension.kafka.disk.FailLogDirFault;
import io.sunder.extension.kafka.disk.MoveReplicasFault;
import io.sunder.extension.kafka.disk.TearFilesFault;
import io.sunder.extension.kafka.disk.TearFilesFault.FileType;
import io.sunder.extension.simulation.fault.DiskErrorFault;
import io.sunder.extension.simulation.fault.DiskErrorFault.ErrorCode;
import io.sunder.extension.simulation.fault.PowerLossFault;
import io.sunder.extension.simulation.fault.SlowDiskFault;
import io.sunder.extension.simulation.fault.StallThreadsFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.EventFilter;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.link.Direction;
import io.sunder.histories.trace.ProtocolEvent.Kind;
import io.sunder.histories.trace.ProtocolEvent.Role;
import io.sunder.simulator.disk.DiskFault.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** The random faults of log directories, of log recovery and of single disk operations. */
public final class DiskTemplates {
    /** The log directories of each broker in an episode with {@link EpisodeProperty#LOG_DIRS}. */
    public static final List<String> LOG_DIR_NAMES = List.of("disk-a", "disk-b");

    private static final String THROTTLE = "replica.alter.log.dirs.io.max.bytes.per.second";

    static final List<FaultTemplate> ALL = List.of(
            background("moving-between-log-dirs", 50, LOG_DIRS, d -> move(BROKERS, d.oneOf(300, 800))),
            // A throttled future log exists long enough to meet elections, truncations and crashes.
            background(
                    "slow-moves", 20, LOG_DIRS, d -> ConfigFault.ofBrokers(Optional.empty(), Map.of(THROTTLE, "200"))),
            hunt("move-replicas", 15, LOG_DIRS, d -> move(d.broker, d.oneOf(50, 200))),
            hunt("fail-log-dir", 35, LOG_DIRS, d -> failLogDir(d, false)),
            hunt("replace-log-dir", 15, LOG_DIRS, d -> failLogDir(d, true)),
            hunt("tear-files", 40, CHECKPOINTS, d -> new TearFilesFault(d.broker, d.oneOf(FileType.values())))
                    .excluding(
                            "A broker cannot rebuild the producer state and the leader epochs of records that have left its disk.",
                            TIERED,
                            DELETED_RECORDS,
                            CLEANED_TOPIC),
            hunt("tear-checkpoints", 15, CHECKPOINTS, d -> new TearFilesFault(d.broker, FileType.CHECKPOINTS))
                    .excluding("Only a checkpoint has the offset up to which records were deleted.", DELETED_RECORDS),
            hunt("tear-indexes", 15, CHECKPOINTS, d -> new TearFilesFault(d.broker, FileType.INDEXES)),
            hunt("file-error", 45, IO_ERRORS, DiskTemplates::fileError),
            // A shutdown flushes, trims and closes every file, and then marks the logs as clean.
            hunt("close-logs", 25, IO_ERRORS, d -> new StopFault(d.broker)),
            chain("error-at-shutdown", 30, IO_ERRORS, DiskTemplates::errorAtShutdown),
            chain("interrupted-move", 20, LOG_DIRS, DiskTemplates::interruptedMove),
            chain("failure-during-move", 10, LOG_DIRS, DiskTemplates::failureDuringMove),
            chain("stop-after-deletion", 30, DELETED_RECORDS, DiskTemplates::stopAfterDeletion));

    static final List<FaultTemplate> SIMULATED = List.of(
            // Each roll of a segment starts a flush, which then lasts long enough to meet the end of a move.
            background("slow-flushes", 30, LOG_DIRS, d -> slowFsyncs(d.broker, d.oneOf(10, 40))),
            chain("late-flushes", 30, LOG_DIRS, DiskTemplates::lateFlushes),
            chain("power-loss-after-deletion", 15, DELETED_RECORDS, DiskTemplates::powerLossAfterDeletion),
            chain("power-loss-at-event", 5, ANY, DiskTemplates::powerLossAtEvent),
            chain("crash-at-creation", 15, GROWING_TOPIC, DiskTemplates::crashAtCreation));

    private DiskTemplates() {}

    private static Fault move(Selector brokers, int intervalMs) {
        return new MoveReplicasFault(brokers, Optional.empty(), Duration.ofMillis(intervalMs));
    }

    private static Fault failLogDir(EpisodeDraw d, boolean replace) {
        return new FailLogDirFault(d.broker, new FailLogDirFault.Named(d.elementOf(LOG_DIR_NAMES)), replace);
    }

    private static Fault slowFsyncs(Selector broker, int millis) {
        return new SlowDiskFault(broker, Duration.ZERO, Duration.ofMillis(millis));
    }

    /**
     * Kills a broker at the last step of a move: a future log replaces the current one only after the controller has
     * acknowledged its directory.
     */
    private static FaultChain interruptedMove(EpisodeDraw d) {
        Direction direction = d.oneOf(Direction.REQUEST, Direction.RESPONSE);
        return FaultChain.of(EventTemplates.hold("AssignReplicasToDirs", direction, d.broker, d.controller))
                .lasting(1_500)
                .and(move(d.broker, 200))
                .lasting(500)
                .and(new KillFault(d.broker))
                .delayed(1_200)
                .lasting(300);
    }

    /**
     * Restarts a broker without one of its directories, at the last step of a move. The directory is then replaced:
     * with its old logs, the broker would not start again.
     */
    private static FaultChain failureDuringMove(EpisodeDraw d) {
        return interruptedMove(d).and(failLogDir(d, true)).delayed(1_150).lasting(2_000);
    }

    /** The error lasts through the shutdown, which trims every index and flushes every log. */
    private static FaultChain errorAtShutdown(EpisodeDraw d) {
        Fault failedTrim =
                new DiskErrorFault(d.broker, Operation.RESIZE, d.generator().nextInt(1, 9), "*index", ErrorCode.IO);
        FaultChain error = FaultChain.of(d.oneOf(failedTrim, fileError(d))).lasting(2_000);
        return (d.happens(0.75)
                        ? error.and(new StopFault(d.broker))
                        : error.and(new KillFault(d.broker)).delayed(500))
                .lasting(2_000);
    }

    /** Queues the background work of a broker, such as the flush of a rolled segment, until its replicas have moved. */
    private static FaultChain lateFlushes(EpisodeDraw d) {
        return FaultChain.of(new StallThreadsFault(d.broker, "kafka-scheduler-*", OptionalInt.empty()))
                .lasting(2_000)
                .and(move(d.broker, 200))
                .delayed(300)
                .lasting(1_200);
    }

    /**
     * Restarts a broker whose log start offsets have moved. After the longer delay, the local segments of a tiered
     * topic start beyond them, so that only the checkpoint has them.
     */
    private static FaultChain stopAfterDeletion(EpisodeDraw d) {
        return deletion(d)
                .and(new StopFault(d.broker))
                .delayed(d.has(EpisodeProperty.TIERED) ? 2_000 : 300)
                .lasting(300);
    }

    /**
     * A deletion makes every replica rewrite its leader epoch checkpoint, without a new epoch that would force a flush.
     */
    private static FaultChain powerLossAfterDeletion(EpisodeDraw d) {
        return deletion(d).and(new PowerLossFault(d.broker)).delayed(d.oneOf(20, 60, 150));
    }

    private static FaultChain deletion(EpisodeDraw d) {
        return FaultChain.of(new DeleteRecordsFault(d.topic(), true, d.oneOf(0, 1)))
                .lasting(100);
    }

    /** Cuts the power just after a step at which a broker rewrites its small files. */
    private static FaultChain powerLossAtEvent(EpisodeDraw d) {
        Kind step = d.oneOf(Kind.TRUNCATION, Kind.TRUNCATION, Kind.ELECTION);
        return FaultChain.of(
                        new PowerLossFault(EventTemplates.event(step == Kind.ELECTION ? Role.LEADER : Role.BROKER)))
                .at(EventFilter.of(step))
                .delayed(d.oneOf(2, 10, 50));
    }

    /** Crashes a broker while a slow disk has only some of the files of new replicas. */
    private static FaultChain crashAtCreation(EpisodeDraw d) {
        return FaultChain.of(slowFsyncs(d.broker, d.oneOf(50, 400)))
                .lasting(700)
                .and(new AddPartitionsFault(d.topic(), d.oneOf(3, 6), true))
                .lasting(100)
                .and(d.oneOf(new KillFault(d.broker), new PowerLossFault(d.broker)))
                .delayed(d.generator().nextInt(100, 400));
    }

    /** Chooses the type of file first, because appends to segments far outnumber all other operations. */
    private static Fault fileError(EpisodeDraw d) {
        String files = d.oneOf("*.log", "*index", "*index", "*.snapshot", "*leader-epoch-*", "*offset-checkpoint*");
        // Offset and time indexes are written through a mapping.
        Operation operation = files.equals("*index")
                ? d.oneOf(Operation.RESIZE, Operation.RESIZE, Operation.FSYNC)
                : d.oneOf(Operation.WRITE, Operation.FSYNC);
        return new DiskErrorFault(d.broker, operation, d.oneOf(1, 2, 3, 8), files, ErrorCode.IO);
    }
}
