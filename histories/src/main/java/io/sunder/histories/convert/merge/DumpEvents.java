package io.sunder.histories.convert.merge;

import static io.sunder.histories.convert.merge.ImportedEvents.NODES;

import io.sunder.histories.convert.merge.DumpedReplica.DumpedRecord;
import io.sunder.histories.convert.merge.ImportedEvents.Polled;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.event.LogBatch;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.event.TransactionEntry;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/**
 * Writes the dumps of a partition as ordinary evidence. Each replica becomes a {@code replica-read}. If there are
 * logs of clients, the committed records also become the polls of a consumer, so that they are compared with those
 * logs. The transactions that aborted are written by {@link UnloggedSends}.
 */
public final class DumpEvents {
    private static final int MAX_POLL_RECORDS = 10_000;

    private final DumpedPartition dumps;
    private final ImportIndex index;
    private final ImportedEvents out;

    private DumpEvents(DumpedPartition dumps, ImportIndex index, ImportedEvents out) {
        this.dumps = dumps;
        this.index = index;
        this.out = out;
    }

    public static void write(DumpedPartition dumps, ImportIndex index, ImportedEvents out) {
        DumpEvents events = new DumpEvents(dumps, index, out);
        dumps.replicas().forEach(events::replicaRead);
        if (index.hasClientRecords()) {
            events.consumers();
        }
        if (!dumps.hasComparedOffsets() && !index.comparesWithClients(dumps.name())) {
            index.missing(MissingEvidence.of(
                    "the dumps",
                    "no other replica and no client has an offset of " + dumps.name()
                            + ", so nothing shows that its dump is complete; a dump's directory names its partition"));
        }
        long endOffset = dumps.replicas().values().stream()
                .mapToLong(DumpedReplica::endOffset)
                .max()
                .orElseThrow();
        long consumed = index.consumedEndOffset(dumps.name());
        if (endOffset < consumed) {
            index.missing(MissingEvidence.of(
                    "the end of " + dumps.name(),
                    "its dumps end at offset " + endOffset + ", but a consumer has reached offset " + consumed
                            + ", so they are incomplete or the records in between are lost"));
        }
    }

    private void replicaRead(int replica, DumpedReplica log) {
        ObjectNode request = NODES.objectNode().put("replica", replica);
        request.putArray("keys").add(dumps.name());
        ObjectNode read = NODES.objectNode().put("replica", replica);
        ObjectNode found = read.putObject(dumps.name());
        found.put("start", log.startOffset()).put("hw", log.endOffset()).put("end", log.endOffset());
        found.putRawValue("records", new RawValue(ImportedEvents.records(named(log.records()))));
        ArrayNode epochs = found.putArray("epochs");
        log.epochs().forEach(epoch -> epochs.addArray().add(epoch.epoch()).add(epoch.startOffset()));
        for (TransactionEntry entry : showsTransactions() ? log.transactions() : List.<TransactionEntry>of()) {
            found.withArrayProperty("transactions")
                    .addArray()
                    .add(entry.offset())
                    .add(entry.producerId())
                    .add(entry.type().json());
        }
        if (!log.batches().isEmpty()) {
            found.putRawValue("batches", new RawValue(json(log.batches())));
        }
        log.segmentGaps()
                .forEach((from, to) -> found.withArrayProperty("segment-gaps")
                        .addArray()
                        .add(from)
                        .add(to));
        long process = out.newProcess(dumps.file(replica));
        out.event(process, EventType.INVOKE, "replica-read", request);
        out.event(process, EventType.OK, "replica-read", read);
        index.note("replica " + replica + " of " + dumps.name() + " is " + dumps.file(replica) + ", from offset "
                + log.startOffset() + " to the end offset " + log.endOffset());
    }

    private static String json(List<LogBatch> batches) {
        StringBuilder json = new StringBuilder("[");
        for (LogBatch batch : batches) {
            json.append(json.length() > 1 ? ",[" : "[");
            for (long number : batch.numbers()) {
                json.append(number).append(',');
            }
            json.append('"').append(batch.type().json()).append("\"]");
        }
        return json.append(']').toString();
    }

    /** Without record data, a dump does not show which records of a transaction the log cleaner has left. */
    private boolean showsTransactions() {
        return !index.isCompacted(dumps.name())
                || dumps.replicas().values().stream().noneMatch(DumpedReplica::hasChecksums);
    }

    private void consumers() {
        List<DumpedPartition.Run> runs = dumps.committedRuns();
        String name = "the dump of " + dumps.name();
        if (runs.isEmpty()) {
            poll(out.newProcess(name), List.of());
        }
        runs.forEach(run -> consume(out.newProcess(name), run));
    }

    private void consume(long process, DumpedPartition.Run run) {
        JsonNode partitions = ImportedEvents.strings(List.of(dumps.name()));
        Map<String, JsonNode> seek = Map.of("seek-to-beginning?", NODES.booleanNode(run.fromBeginning()));
        out.event(process, EventType.INVOKE, "assign", partitions, seek);
        out.event(process, EventType.OK, "assign", partitions, seek);
        List<DumpedRecord> records = run.records();
        for (int from = 0; from < records.size(); from += MAX_POLL_RECORDS) {
            poll(process, records.subList(from, Math.min(records.size(), from + MAX_POLL_RECORDS)));
        }
    }

    private void poll(long process, List<DumpedRecord> records) {
        out.event(process, EventType.INVOKE, "poll", ImportedEvents.poll());
        out.event(process, EventType.OK, "poll", ImportedEvents.polled(Map.of(dumps.name(), named(records))));
    }

    private List<Polled> named(List<DumpedRecord> records) {
        return records.stream()
                .map(record -> new Polled(record.offset(), index.valueOf(dumps, record)))
                .toList();
    }
}
