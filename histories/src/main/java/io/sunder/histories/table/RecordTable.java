package io.sunder.histories.table;

import io.sunder.histories.check.anomaly.PartitionCheck;
import io.sunder.histories.check.anomaly.RecordFates;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.replica.LogStructure;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.write.CsvTable;
import io.sunder.histories.trace.TraceFile;
import it.unimi.dsi.fastutil.ints.IntList;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/** Writes a row for each record that was sent or read, with its fate; by partition, and then in order of sending. */
public final class RecordTable {
    private static final String COLUMNS = "partition,offset,value,fate,duplicated,other_offset,outcome,producer,"
            + "sent_s,acknowledged_s,first_read_s,first_reader,last_read_s";

    private final HistoryIndex history;
    private final CsvTable out;
    private final ClientEvents events = new ClientEvents();

    private RecordTable(HistoryIndex history, CsvTable out) {
        this.history = history;
        this.out = out;
    }

    /** Writes the table of a history, which is read a second time. */
    public static void write(HistorySource source, HistoryIndex history, Writer out) throws IOException {
        RecordTable table = new RecordTable(history, new CsvTable(out, COLUMNS));
        HistoryReader.read(source, history.partitionIds(), history.values(), table.events);
        PartitionCheck.Scope scope = new PartitionCheck.Scope(history, TraceFile.none());
        IntStream.range(0, history.partitionCount())
                .boxed()
                .sorted(Comparator.comparing(history.partitionIds()::name))
                .forEach(number -> table.write(new PartitionCheck(scope, number)));
        table.out.end();
    }

    private void write(PartitionCheck partition) {
        Records records = partition.records();
        RecordFates fates = new RecordFates(partition, LogStructure::check);
        for (int row = 0; row < records.size(); row++) {
            if (!records.isCopy(row)) {
                IntList copies = records.occurrences(row);
                int shown = copies.size() > 1 ? acknowledgedCopy(records, row) : row;
                out.text(partition.name()).number(records.offsetOrClaim(shown));
                out.text(history.values().text(records.value(row)));
                out.verbatim(fates.of(row).toString()).flag(fates.isDuplicated(row));
                out.number(copies.size() > 1 ? records.offset(shown == row ? copies.getInt(1) : row) : -1);
                writeSend(records, row);
                writeReads(records, copies);
                out.endRow();
            }
        }
    }

    private static int acknowledgedCopy(Records records, int row) {
        return records.occurrences(row)
                .intStream()
                .filter(records::ackedWithOffset)
                .findFirst()
                .orElse(row);
    }

    private void writeReads(Records records, IntList copies) {
        long first = Records.NONE;
        long last = Records.NONE;
        for (int copy : copies) {
            if (records.wasRead(copy)) {
                first = first == Records.NONE ? records.firstRead(copy) : Math.min(first, records.firstRead(copy));
                last = Math.max(last, records.lastRead(copy));
            }
        }
        out.seconds(events.nanos(first)).text(first == Records.NONE ? "" : events.reader(first));
        out.seconds(events.nanos(last));
    }

    private void writeSend(Records records, int row) {
        EventType outcome = records.acked(row) ? EventType.OK : records.failed(row) ? EventType.FAIL : EventType.INFO;
        out.verbatim(records.sent(row) ? outcome.json() : "");
        out.text(records.sent(row) ? history.clients().producer(records.process(row)) : "");
        out.seconds(events.nanos(records.invoked(row)));
        out.seconds(events.nanos(records.acked(row) ? records.completed(row) : Records.NONE));
    }

    /** The exact time and the process of each event with records. The index only has samples of the times. */
    private final class ClientEvents implements HistoryVisitor {
        private final LongArrayList indexes = new LongArrayList();
        private final LongArrayList times = new LongArrayList();
        private final LongArrayList processes = new LongArrayList();

        @Override
        public void invoked(Event event, OpenOperation operation) {
            if (event.kind().sends()) {
                add(event);
            }
        }

        @Override
        public void completed(Event event, OpenOperation operation) {
            if (event.kind().sends() || event.records() > 0) {
                add(event);
            }
        }

        private void add(Event event) {
            indexes.add(event.index());
            times.add(event.time());
            processes.add(event.process());
        }

        /** Returns the time of an event, or -1 for {@link Records#NONE}. */
        long nanos(long event) {
            return event == Records.NONE ? -1 : times.getLong(position(event));
        }

        String reader(long event) {
            return history.clients().consumer(processes.getLong(position(event)));
        }

        private int position(long event) {
            return Arrays.binarySearch(indexes.elements(), 0, indexes.size(), event);
        }
    }
}
