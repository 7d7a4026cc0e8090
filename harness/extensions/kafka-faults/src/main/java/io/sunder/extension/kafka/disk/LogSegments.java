package io.sunder.extension.kafka.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** The segment files of one partition's log, which are named by their base offset. */
record LogSegments(Path partition) {
    static final String LOG = ".log";
    static final String INDEX = ".index";

    /** Returns the base offsets of all segments in ascending order. */
    List<Long> baseOffsets() throws IOException {
        List<Long> baseOffsets = new ArrayList<>();
        for (Path file : DataDirectory.list(partition)) {
            offset(file, LOG).ifPresent(baseOffsets::add);
        }
        return baseOffsets.stream().sorted().toList();
    }

    /** Returns the partition's name, {@code topic-number}. */
    String name() {
        return DataDirectory.name(partition).replaceFirst("\\.\\p{XDigit}+-future$", "");
    }

    Path file(long base, String suffix) {
        return partition.resolve(String.format(Locale.ROOT, "%020d%s", base, suffix));
    }

    /** Returns the offset in a file's name, or empty if the name is not an offset with this suffix. */
    static OptionalLong offset(Path file, String suffix) {
        String name = DataDirectory.name(file);
        return name.matches("\\d{20}\\" + suffix)
                ? OptionalLong.of(Long.parseLong(name.substring(0, name.length() - suffix.length())))
                : OptionalLong.empty();
    }
}
