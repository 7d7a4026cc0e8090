package io.sunder.histories.convert;

import io.sunder.histories.convert.merge.ImportListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A line-oriented log written by a Kafka client or a log inspection tool. Several logs are merged into one history. */
abstract non-sealed class ClientLog extends ImportFormat {
    private static final Pattern PART_OF_RECORD = Pattern.compile(
            "\"(?:offset|minOffset|payload)\" ?:|Partition:\\d+\\W+Offset:\\d|Wrote partition \\d+ at | on p=\\d+ at o="
                    + "|\\x00");

    ClientLog(String name, String description, String source) {
        super(name, description, source);
    }

    /** Creates a reader for one file. The file's first lines may determine how the others are parsed. */
    abstract Reader reader(List<String> firstLines);

    /** Returns whether the values in the log are the payloads of the records, and not other identifiers. */
    boolean logsPayloads() {
        return true;
    }

    /** Returns whether the times in the log are the timestamps of its records, and not the times of their reads. */
    boolean hasRecordTimes() {
        return false;
    }

    /** Returns what the user has said that the log lists, or empty if its format was detected. */
    Optional<ListFile.Kind> kind() {
        return Optional.empty();
    }

    /** Returns whether an invalid line is missing evidence. Otherwise it is an error. */
    boolean skipsMalformedLines() {
        return true;
    }

    /** Returns the name of a client in verdicts. Most logs have only one client, which is named after the file. */
    String clientName(String file, String client) {
        return file;
    }

    /** Returns whether a last line that has no newline is certainly not cut. The tools end each line. */
    boolean isWhole(String line) {
        return false;
    }

    /**
     * Returns whether a line without an entry has a part of a record, as it does if two outputs are interleaved, or the
     * zero bytes that a crash or a rotation leaves in place of lines.
     */
    static boolean isDamaged(String line) {
        return PART_OF_RECORD.matcher(line).find();
    }

    /** Reads one file from its first line to its last. */
    interface Reader {
        /**
         * Parses a non-blank line.
         *
         * @return the line's entry, or empty if the line is irrelevant, such as a logging statement
         * @throws io.sunder.histories.history.MalformedEventException if the line is invalid in this
         *     format
         */
        Optional<Entry> read(String line);

        /** Returns an entry that is known only at the end of the file. */
        default Optional<Entry> end() {
            return Optional.empty();
        }
    }

    /**
     * The content of one log line.
     *
     * @param nanos the time in nanoseconds since the epoch, or since another origin that all logs of the format share;
     *     {@link #UNTIMED} if the line has no time, {@link #LAST} to sort it after all other entries
     * @param reader the consumer that was polling before this line, or empty. Logs record only the result of a poll, so
     *     the poll is assumed to have started at the previous line.
     * @param report passes the content to a listener
     */
    record Entry(long nanos, String reader, Consumer<ImportListener> report) {
        static final long UNTIMED = -1;
        static final long LAST = Long.MAX_VALUE;
        static final long NANOS_PER_MS = 1_000_000;

        static Optional<Entry> of(long nanos, Consumer<ImportListener> report) {
            return Optional.of(new Entry(nanos, "", report));
        }

        static Optional<Entry> read(long nanos, String reader, Consumer<ImportListener> report) {
            return Optional.of(new Entry(nanos, reader, report));
        }
    }

    /**
     * Groups records into polls for a consumer whose log has no poll boundaries. A poll ends after 500 records, the
     * default {@code max.poll.records}, or when an offset goes backwards, which cannot happen within a poll.
     */
    static final class PollGrouper {
        private static final int MAX_POLL_RECORDS = 500;

        private final String consumer;
        private final Map<String, Long> last = new HashMap<>();
        private int records;
        private boolean hasRewound;

        PollGrouper(String consumer) {
            this.consumer = consumer;
        }

        boolean hasRewound() {
            return hasRewound;
        }

        /** Starts a new consumer, which may resume at any offset. */
        void restart(ImportListener listener) {
            listener.restarted(consumer);
            last.clear();
            records = 0;
        }

        /** Reports a record of which only the value is known. */
        void listed(ImportListener listener, String value) {
            if (records++ == MAX_POLL_RECORDS) {
                listener.polled(consumer);
                records = 1;
            }
            listener.listedAsRead(consumer, value);
        }

        void read(ImportListener listener, String partition, long offset, String value) {
            Long before = last.put(partition, offset);
            boolean rewound = before != null && offset != ImportListener.NO_OFFSET && offset <= before;
            hasRewound |= rewound;
            // A skip between two polls may be due to a rebalance, so an assumed boundary must not hide one.
            boolean skips = before != null && offset > before + 1;
            if (records >= (skips ? 2 : 1) * MAX_POLL_RECORDS || rewound) {
                listener.polled(consumer);
                records = 0;
            }
            listener.read(consumer, partition, offset, value);
            records++;
        }
    }
}
