package io.sunder.broker.log;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.LeaderEpochs;
import io.sunder.broker.replica.LeaderEpochs.EpochEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The {@code leader-epoch-checkpoint} file, which stores the {@link LeaderEpochs} of a log.
 *
 * @param behaviour with the defect KAFKA-16541, changes are written only on a clean shutdown
 */
record LeaderEpochFile(Path directory, Behaviour behaviour) {
    static final String NAME = "leader-epoch-checkpoint";

    /** Loads a cache that writes its changes back to the file. Throws if the file is malformed or out of order. */
    LeaderEpochs read() throws IOException {
        Path path = directory.resolve(NAME);
        List<EpochEntry> entries = new ArrayList<>();
        try {
            for (String[] fields : LogFiles.readCheckpoint(path, 2)) {
                entries.add(new EpochEntry(Integer.parseInt(fields[0]), Long.parseLong(fields[1])));
            }
            return new LeaderEpochs(entries, this::changed);
        } catch (IllegalArgumentException e) {
            throw new IOException("malformed checkpoint " + path + ": " + e.getMessage(), e);
        }
    }

    /** Returns an empty cache. The file is not written until an epoch is added. */
    LeaderEpochs empty() {
        return new LeaderEpochs(List.of(), this::changed);
    }

    private void changed(List<EpochEntry> entries) {
        if (!behaviour.has(Defect.KAFKA_16541)) {
            try {
                write(entries);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    void write(List<EpochEntry> entries) throws IOException {
        LogFiles.writeCheckpoint(
                directory.resolve(NAME),
                entries.stream().map(e -> e.epoch() + " " + e.startOffset()).toList());
    }
}
