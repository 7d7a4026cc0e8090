package io.sunder.histories.convert.merge;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.event.MissingEvidence;
import it.unimi.dsi.fastutil.objects.Object2IntOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Stores the calls that a listener receives for one log, so that they can be replayed. The calls for records are packed
 * into numbers of variable length, about 20 bytes a line. It must override every method of the listener.
 */
public final class PackedCalls implements ImportListener {
    private static final int START_OF_ENTRY = 0;
    private static final int NO_NUMBER = 0;
    private static final int UNKNOWN = -1;
    private static final int MAX_NUMBER_BYTES = 10;

    private final List<Call> calls = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final Object2IntOpenHashMap<String> nameNumbers = new Object2IntOpenHashMap<>();
    private final List<String> texts = new ArrayList<>();
    private final List<Consumer<ImportListener>> rareCalls = new ArrayList<>();
    private final Map<String, String> contractFields = new HashMap<>();
    private byte[] bytes = new byte[1024];
    private int size;
    private long lastLine;
    private long lastNanos;
    private boolean hasRecords;
    private boolean hasMissingEvidence;

    /** Reads the arguments of a call in the order in which they were stored, and makes the call. */
    private interface Call {
        void replay(Cursor in, ImportListener to);
    }

    /** Starts an entry, to which the following calls belong. {@code reader} is empty unless a consumer was polling. */
    public void startEntry(long line, long nanos, String reader) {
        number(START_OF_ENTRY).number(line - lastLine).number(nanos - lastNanos).name(reader);
        lastLine = line;
        lastNanos = nanos;
    }

    public boolean hasMissingEvidence() {
        return hasMissingEvidence;
    }

    /** Returns whether any call has had a record. */
    public boolean hasRecords() {
        return hasRecords;
    }

    public Cursor cursor() {
        return new Cursor();
    }

    /** Stores which method is called. {@code call} must capture nothing, so that there is one for each method. */
    private PackedCalls call(Call call) {
        int known = calls.indexOf(call);
        if (known == UNKNOWN) {
            known = calls.size();
            calls.add(call);
        }
        return number(known + 1L);
    }

    private void rare(Consumer<ImportListener> call) {
        call((in, to) -> in.rareCall().accept(to));
        rareCalls.add(call);
    }

    /** Stores seven bits a byte. The highest bit says that another byte follows. */
    private PackedCalls number(long number) {
        if (size + MAX_NUMBER_BYTES > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.addExact(size, size / 2));
        }
        long rest = number;
        for (; (rest >>> 7) != 0; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    /** Stores a string that recurs. */
    private PackedCalls name(String name) {
        int known = nameNumbers.getOrDefault(name, UNKNOWN);
        if (known == UNKNOWN) {
            known = names.size();
            names.add(name);
            nameNumbers.put(name, known);
        }
        return number(known);
    }

    /** Stores a string of a record, which is mostly unique. */
    private PackedCalls text(String text) {
        hasRecords = true;
        long number = ValueSets.number(text);
        if (number == ValueSets.NOT_A_NUMBER) {
            texts.add(text);
            return number(NO_NUMBER);
        }
        return number(number + 1);
    }

    /** Visits the entries in their order. Each must be replayed before the next. */
    public final class Cursor {
        private int position;
        private int nextText;
        private int nextRareCall;
        private long line;
        private long nanos;
        private String reader = "";

        private Cursor() {}

        /** Advances to the next entry. Returns false after the last one. */
        public boolean next() {
            if (position == size) {
                return false;
            }
            position++;
            line += number();
            nanos += number();
            reader = name();
            return true;
        }

        public long line() {
            return line;
        }

        public long nanos() {
            return nanos;
        }

        public String reader() {
            return reader;
        }

        /** Makes the calls of the current entry. */
        public void replay(ImportListener listener) {
            while (position < size && bytes[position] != START_OF_ENTRY) {
                calls.get((int) number() - 1).replay(this, listener);
            }
        }

        private long number() {
            long number = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = bytes[position++];
                number |= (next & 0x7FL) << shift;
                if (next >= 0) {
                    return number;
                }
            }
        }

        private String name() {
            return names.get((int) number());
        }

        private String text() {
            long number = number();
            return number == NO_NUMBER ? texts.get(nextText++) : Long.toString(number - 1);
        }

        private EventType outcome() {
            return EventType.valueOf(name());
        }

        private Consumer<ImportListener> rareCall() {
            return rareCalls.get(nextRareCall++);
        }
    }

    @Override
    public void contractField(String field, String value) {
        if (!value.equals(contractFields.put(field, value))) {
            rare(to -> to.contractField(field, value));
        }
    }

    @Override
    public void producer(String name) {
        call((in, to) -> to.producer(in.name())).name(name);
    }

    @Override
    public void acknowledged(String partition, long offset, String value, String recordKey) {
        call((in, to) -> to.acknowledged(in.name(), in.number(), in.text(), in.text()));
        name(partition).number(offset).text(value).text(recordKey);
    }

    @Override
    public void unacknowledged(String partition, String value, String outcome) {
        call((in, to) -> to.unacknowledged(in.name(), in.text(), in.name()));
        name(partition).text(value).name(outcome);
    }

    @Override
    public void listedAsAcknowledged(String value) {
        call((in, to) -> to.listedAsAcknowledged(in.text())).text(value);
    }

    @Override
    public void listedAsRead(String consumer, String value) {
        call((in, to) -> to.listedAsRead(in.name(), in.text())).name(consumer).text(value);
    }

    @Override
    public void recordKey(String partition, long offset, String recordKey) {
        if (!recordKey.isEmpty()) {
            call((in, to) -> to.recordKey(in.name(), in.number(), in.text()));
            name(partition).number(offset).text(recordKey);
        }
    }

    @Override
    public void sending(String send, String partition, String value, int producer) {
        call((in, to) -> to.sending(in.text(), in.name(), in.text(), (int) in.number()));
        text(send).name(partition).text(value).number(producer);
    }

    @Override
    public void sent(String send, EventType outcome, long offset, String error) {
        call((in, to) -> to.sent(in.text(), in.outcome(), in.number(), in.name()));
        text(send).name(outcome.name()).number(offset).name(error);
    }

    @Override
    public void foreign(String partition, String value) {
        call((in, to) -> to.foreign(in.name(), in.text())).name(partition).text(value);
    }

    @Override
    public void read(String consumer, String partition, long offset, String value) {
        call((in, to) -> to.read(in.name(), in.name(), in.number(), in.text()));
        name(consumer).name(partition).number(offset).text(value);
    }

    @Override
    public void read(String consumer, String partition, long first, long last, long count) {
        hasRecords = true;
        rare(to -> to.read(consumer, partition, first, last, count));
    }

    @Override
    public void polled(String consumer) {
        call((in, to) -> to.polled(in.name())).name(consumer);
    }

    @Override
    public void note(String note) {
        call((in, to) -> to.note(in.name())).name(note);
    }

    @Override
    public void missing(MissingEvidence missing) {
        hasMissingEvidence = true;
        rare(to -> to.missing(missing));
    }

    @Override
    public void aborted(String partition, String value) {
        rare(to -> to.aborted(partition, value));
    }

    @Override
    public void expected(String partition, long offset, String value) {
        rare(to -> to.expected(partition, offset, value));
    }

    @Override
    public void failed(String topic, String value, String recordKey, String error) {
        rare(to -> to.failed(topic, value, recordKey, error));
    }

    @Override
    public void gap() {
        rare(ImportListener::gap);
    }

    @Override
    public void restarted(String consumer) {
        rare(to -> to.restarted(consumer));
    }

    @Override
    public void assigned(String consumer, List<String> partitions) {
        rare(to -> to.assigned(consumer, partitions));
    }

    @Override
    public void revoked(String consumer, List<String> partitions, boolean lost) {
        rare(to -> to.revoked(consumer, partitions, lost));
    }

    @Override
    public void endOffset(String partition, long endOffset) {
        rare(to -> to.endOffset(partition, endOffset));
    }

    @Override
    public void committed(String consumer, Map<String, Long> offsets, String error) {
        rare(to -> to.committed(consumer, offsets, error));
    }

    @Override
    public void offsetOperation(String consumer, String f, Map<String, List<Long>> offsets) {
        rare(to -> to.offsetOperation(consumer, f, offsets));
    }

    @Override
    public void processed(String consumer, String partition, long offset, String value, EventType outcome) {
        rare(to -> to.processed(consumer, partition, offset, value, outcome));
    }

    @Override
    public void segment(DumpedReplica segment) {
        rare(to -> to.segment(segment));
    }

    @Override
    public void alarm(String text) {
        rare(to -> to.alarm(text));
    }

    @Override
    public void fault(String name, String detail) {
        rare(to -> to.fault(name, detail));
    }
}
