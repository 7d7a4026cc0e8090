package io.sunder.histories.convert;

import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.event.LogBatch;
import java.util.Optional;

/**
 * The line that {@code kafka-dump-log} prints for a record batch. Its fields differ between versions, but keep their
 * order. They are found by position, because a regular expression would take most of the time of an import.
 *
 * @param checksum as printed, even if the log cleaner has changed the batch
 * @param valid whether the checksum fits the batch
 */
record BatchLine(LogBatch header, long magic, long checksum, boolean valid) {
    static final long CURRENT_MAGIC = 2;

    /** Returns empty if the line is not a whole batch. Throws {@link MalformedEventException} if none can be so. */
    static Optional<BatchLine> parse(String text) {
        Fields line = new Fields(text);
        return line.isWhole ? Optional.of(line.batch()) : Optional.empty();
    }

    static boolean matches(String text) {
        try {
            return new Fields(text).isWhole;
        } catch (NumberFormatException e) {
            return true; // parsing reports it
        }
    }

    private static final class Fields {
        private final String text;
        private int at;
        private boolean isWhole = true;

        private final long first;
        private final long last;
        private final long count;
        private final long sequence;
        private final long producer;
        private final long producerEpoch;
        private final long leaderEpoch;
        private final boolean transactional;
        private final boolean control;
        private final boolean hasDeleteHorizon;
        private final long time;
        private final long magic;
        private final long checksum;
        private final boolean valid;

        Fields(String text) {
            this.text = text;
            first = number("baseOffset: ");
            last = number(" lastOffset: ");
            count = number(" count: ");
            sequence = number(" baseSequence: ");
            producer = laterNumber(" producerId: ");
            producerEpoch = number(" producerEpoch: ");
            leaderEpoch = number(" partitionLeaderEpoch: ");
            transactional = flag(" isTransactional: ");
            control = flag(" isControl: ");
            hasDeleteHorizon = skip(" deleteHorizonMs: OptionalLong[");
            time = laterNumber(isWhole && text.indexOf("Time: ", at) < 0 ? " NoTimestampType: " : "Time: ");
            if (text.startsWith(" size: ", at)) {
                number(" size: ");
            }
            magic = text.startsWith(" magic: ", at) ? number(" magic: ") : CURRENT_MAGIC;
            checksum = laterNumber(" crc: ");
            valid = flag(" isvalid: ");
            isWhole &= first >= 0 && last >= 0 && count >= 0 && checksum >= 0;
        }

        private boolean skip(String expected) {
            boolean found = isWhole && text.startsWith(expected, at);
            at += found ? expected.length() : 0;
            return found;
        }

        private boolean flag(String label) {
            isWhole = skip(label);
            boolean set = skip("true");
            isWhole = set || skip("false");
            return set;
        }

        private long laterNumber(String label) {
            at = isWhole ? Math.max(at, text.indexOf(label, at)) : at;
            return number(label);
        }

        private long number(String label) {
            isWhole = skip(label);
            int start = at;
            skip("-");
            int digits = at;
            while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
                at++;
            }
            isWhole &= at > digits;
            return isWhole ? Long.parseLong(text, start, at, 10) : 0;
        }

        BatchLine batch() {
            long offsets = last - first + 1;
            if (offsets < 1 || offsets > Integer.MAX_VALUE) {
                throw new MalformedEventException("a batch cannot span the offsets " + first + " to " + last);
            }
            LogBatch.Type ofRecords = transactional ? LogBatch.Type.TRANSACTIONAL : LogBatch.Type.DATA;
            LogBatch header = new LogBatch(
                    first,
                    last,
                    leaderEpoch,
                    count,
                    producer,
                    producerEpoch,
                    sequence,
                    time,
                    (hasDeleteHorizon || count < offsets) ? LogBatch.REWRITTEN : checksum,
                    control ? LogBatch.Type.CONTROL : ofRecords);
            return new BatchLine(header, magic, checksum, valid);
        }
    }
}
