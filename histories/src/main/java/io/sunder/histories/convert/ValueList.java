package io.sunder.histories.convert;

import java.util.List;
import java.util.Optional;

/**
 * Imports a plain list of values, one per line and without partitions and offsets, which is enough to detect lost and
 * duplicate records. The user specifies whether it lists acknowledged or read values. All reads are assumed to follow
 * all acknowledgements.
 */
final class ValueList extends ClientLog {
    static final ValueList ACKNOWLEDGED = new ValueList(
            "acknowledged", "a plain list of the values that were acknowledged, one per line", "--acknowledged FILE");
    static final ValueList READ =
            new ValueList("read-back", "a plain list of all values in the topic, one per line", "--read-back FILE");
    static final ValueList PARTIAL_READ = new ValueList(
            "partial-read-back", "a plain list of the values of an incomplete read", "--partial-read-back FILE");

    private ValueList(String name, String description, String source) {
        super(name, description, source);
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return false;
    }

    /** People write such lists, often without a last newline. */
    @Override
    boolean isWhole(String line) {
        return true;
    }

    @Override
    Reader reader(List<String> firstLines) {
        return line -> {
            String value = line.strip();
            if (ToolNotices.matches(line)) {
                return Optional.empty();
            }
            return Entry.of(
                    Entry.UNTIMED,
                    this == ACKNOWLEDGED
                            ? sink -> sink.listedAsAcknowledged(value)
                            : sink -> sink.listedAsRead(name(), value));
        };
    }
}
