package io.sunder.histories.convert;

import io.sunder.histories.convert.ClientLog.PollGrouper;
import java.util.List;

/**
 * Imports a plain list of values, one per line and without offsets, which is enough to detect lost and duplicate
 * records. The user specifies whether it lists acknowledged or read values. All reads are assumed to follow all
 * acknowledgements.
 */
final class ValueList extends ClientLog {
    static final ValueList ACKNOWLEDGED = new ValueList(
            "acknowledged", "a plain list of the values that were acknowledged, one per line", "--acknowledged FILE");
    static final ValueList READ =
            new ValueList("read-back", "a plain list of the values that were read, one per line", "--read-back FILE");
    private static final String PARTITION = ImportListener.UNNAMED_TOPIC + "-0";

    private ValueList(String name, String description, String source) {
        super(name, description, source);
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return false;
    }

    @Override
    Reader reader(List<String> firstLines) {
        PollGrouper polls = new PollGrouper(name());
        return line -> {
            String value = line.strip();
            return Entry.of(Entry.UNTIMED, sink -> {
                if (this == READ) {
                    polls.read(sink, PARTITION, ImportListener.NO_OFFSET, value);
                } else {
                    sink.acknowledged(PARTITION, ImportListener.NO_OFFSET, value, "");
                }
            });
        };
    }
}
