package io.sunder.histories.convert;

import io.sunder.histories.convert.ListFile.Kind;
import io.sunder.histories.history.event.MissingEvidence;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;

/**
 * Imports a plain list of values, one per line and without partitions and offsets, which is enough to detect lost and
 * duplicate records. All reads are assumed to follow all acknowledgements.
 */
final class ValueList extends ClientLog {
    private final Kind kind;
    private final Set<String> skipped;
    private final Optional<MissingEvidence> doubt;

    ValueList(Kind kind) {
        this(kind, Set.of(), Optional.empty());
    }

    /** Creates the format of a file in which the {@code skipped} lines are no values, possibly with some doubt. */
    ValueList(Kind kind, Set<String> skipped, Optional<MissingEvidence> doubt) {
        super(kind.format(), "a plain list of " + kind.content() + ", one per line", kind.option() + " FILE");
        this.kind = kind;
        this.skipped = skipped;
        this.doubt = doubt;
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return false;
    }

    @Override
    Optional<Kind> kind() {
        return Optional.of(kind);
    }

    /** People write such lists, often without a last newline. */
    @Override
    boolean isWhole(String line) {
        return true;
    }

    @Override
    Reader reader(List<String> firstLines) {
        return new Reader() {
            private long values;

            @Override
            public Optional<Entry> read(String line) {
                String value = line.strip();
                if (skipped.contains(value)) {
                    return total(value);
                }
                values++;
                return Entry.of(
                        Entry.UNTIMED,
                        kind == Kind.ACKNOWLEDGED
                                ? sink -> sink.listedAsAcknowledged(value)
                                : sink -> sink.listedAsRead(name(), value));
            }

            // The console consumer ends with its count, which shows whether the list lacks lines.
            private Optional<Entry> total(String notice) {
                Matcher total = ConsoleConsumer.TOTAL.matcher(notice);
                if (!total.matches()) {
                    return Optional.empty();
                }
                long listed = values;
                values = 0;
                return Entry.of(
                        Entry.UNTIMED,
                        sink -> sink.counted("consumed records", Long.parseLong(total.group(1)), listed));
            }

            @Override
            public Optional<Entry> end() {
                return doubt.flatMap(missing -> Entry.of(Entry.UNTIMED, sink -> sink.missing(missing)));
            }
        };
    }
}
