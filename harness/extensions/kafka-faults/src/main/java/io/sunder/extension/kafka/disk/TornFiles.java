package io.sunder.extension.kafka.disk;

import io.sunder.extension.kafka.disk.TearFilesFault.FileType;
import io.sunder.harness.io.yaml.YamlValue;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Damages the small files of a stopped broker, only in the ways from which Kafka is designed to recover. Kafka trusts
 * the indexes below a recovery point, and takes a log directory offline if a checkpoint is malformed.
 */
final class TornFiles {
    private static final String HIGH_WATERMARKS = "replication-offset-checkpoint";
    private static final List<String> INDEX_SUFFIXES = List.of(LogSegments.INDEX, ".timeindex", ".txnindex");

    /** The damage lies within this prefix, because the rest of a preallocated index is zeros anyway. */
    private static final int PREFIX_BYTES = 256;

    private enum Damage {
        DELETED,
        TRUNCATED,
        ZEROED
    }

    private final Path data;
    private final RandomGenerator random;
    private final List<String> damaged = new ArrayList<>();

    /** Prepares to damage the log directories in a broker's data directory. */
    TornFiles(Path data, RandomGenerator random) {
        this.data = data;
        this.random = random;
    }

    /** Damages all files of a type, and returns a description of each. */
    List<String> tear(FileType type) throws IOException {
        for (Path logDir : new DataDirectory(data).logDirs()) {
            DataDirectory.revokeCleanShutdown(logDir);
            for (FileType each : FileType.values()) {
                if (type == each || type == FileType.ALL) {
                    tear(each, logDir);
                }
            }
        }
        return damaged;
    }

    private void tear(FileType type, Path logDir) throws IOException {
        switch (type) {
            case INDEXES -> tearIndexes(logDir);
            case SNAPSHOTS -> {
                for (Path partition : DataDirectory.partitions(logDir)) {
                    for (Path file : DataDirectory.list(partition)) {
                        if (LogSegments.offset(file, ".snapshot").isPresent()) {
                            damage(file, Damage.values());
                        }
                    }
                }
            }
            case CHECKPOINTS -> {
                damage(logDir.resolve(DataDirectory.RECOVERY_POINTS), Damage.DELETED);
                damage(logDir.resolve(DataDirectory.START_OFFSETS), Damage.DELETED);
                damage(logDir.resolve(HIGH_WATERMARKS), Damage.DELETED);
            }
            case LEADER_EPOCHS -> {
                Files.deleteIfExists(logDir.resolve(DataDirectory.RECOVERY_POINTS));
                for (Path partition : DataDirectory.partitions(logDir)) {
                    damage(partition.resolve("leader-epoch-checkpoint"), Damage.DELETED);
                }
            }
            case ALL -> {} // has no files of its own
        }
    }

    private void tearIndexes(Path logDir) throws IOException {
        Map<String, Long> recoveryPoints = DataDirectory.offsets(logDir.resolve(DataDirectory.RECOVERY_POINTS));
        for (Path partition : DataDirectory.partitions(logDir)) {
            LogSegments segments = new LogSegments(partition);
            long recoveryPoint = recoveryPoints.getOrDefault(segments.name(), 0L);
            List<Long> bases = segments.baseOffsets();
            for (int i = 0; i < bases.size(); i++) {
                if (i + 1 == bases.size() || bases.get(i + 1) > recoveryPoint) {
                    for (String suffix : INDEX_SUFFIXES) {
                        damage(segments.file(bases.get(i), suffix), Damage.values());
                    }
                }
            }
        }
    }

    private void damage(Path file, Damage... choices) throws IOException {
        if (!Files.exists(file) || Files.size(file) == 0) {
            return;
        }
        Damage damage = choices[random.nextInt(choices.length)];
        if (damage == Damage.DELETED) {
            Files.delete(file);
        } else {
            try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                int prefix = (int) Math.min(open.length(), PREFIX_BYTES);
                int position = random.nextInt(prefix);
                if (damage == Damage.TRUNCATED) {
                    open.setLength(position);
                } else {
                    open.seek(position);
                    open.write(new byte[prefix - position]);
                }
            }
        }
        damaged.add(data.relativize(file) + " " + YamlValue.keyword(damage));
    }
}
