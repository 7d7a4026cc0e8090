package io.sunder.simulator.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * What a power failure did to one file.
 *
 * @param file the path relative to the disk's root
 * @param bytes the number of bytes that were cut off, or that have their previous value again
 */
public record FileDamage(String file, Outcome outcome, long bytes) {
    /** The fate of the sectors that were written since a file's last fsync. Each is equally likely. */
    public enum Outcome {
        /** None reached the disk. */
        DROPPED,
        /** Those before a random sector reached the disk, and the file ends there unless it was longer before. */
        PREFIX_KEPT,
        /** Each reached the disk or not, and the new length did. An appended sector that did not is zeros. */
        TORN
    }

    /** Changes a real file as a power failure would. Returns empty if all its content is durable. */
    static Optional<FileDamage> inflict(String name, FileState state, RandomAccessFile file, RandomGenerator random)
            throws IOException {
        FileState.Content content = FileState.contentOf(file);
        SortedMap<Long, byte[]> unsynced = state.unsyncedSectors(content);
        if (unsynced.isEmpty()) {
            return Optional.empty();
        }
        Outcome outcome = Outcome.values()[random.nextInt(Outcome.values().length)];
        List<Long> sectors = new ArrayList<>(unsynced.keySet());
        long chosen = sectors.get(random.nextInt(sectors.size()));
        long oldLength = file.length();
        long newLength = switch (outcome) {
            case DROPPED -> state.durableLength();
            case PREFIX_KEPT -> Math.max(state.durableLength(), chosen);
            case TORN -> oldLength;
        };
        file.setLength(newLength);
        long bytes = oldLength - newLength;
        for (long sector : unsynced.headMap(newLength).keySet()) {
            boolean lost = switch (outcome) {
                case DROPPED -> true;
                case PREFIX_KEPT -> sector >= chosen;
                case TORN -> sector == chosen || random.nextBoolean();
            };
            if (lost) {
                int count = (int) Math.min(FileState.SECTOR_BYTES, newLength - sector);
                bytes += restore(file, sector, Arrays.copyOf(unsynced.get(sector), count));
            }
        }
        return bytes == 0 ? Optional.empty() : Optional.of(new FileDamage(name, outcome, bytes));
    }

    /** Writes the durable content of a sector, and returns the number of bytes that this changes. */
    private static int restore(RandomAccessFile file, long sector, byte[] durable) throws IOException {
        byte[] current = new byte[durable.length];
        FileState.contentOf(file).read(sector, current);
        file.seek(sector);
        file.write(durable);
        return (int) IntStream.range(0, durable.length)
                .filter(i -> current[i] != durable[i])
                .count();
    }
}
