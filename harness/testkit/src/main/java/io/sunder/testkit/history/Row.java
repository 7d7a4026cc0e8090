package io.sunder.testkit.history;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryRecorder;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.ReplicaLogRead;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** One event of a drawn history, before it is written. Its index is its place in the list. */
public sealed interface Row {
    /** Nanoseconds since the start. */
    long time();

    /** Records the event as a run does. */
    void write(HistoryRecorder recorder);

    /** An event that a client has a part in. */
    sealed interface OfClient extends Row {
        int process();
    }

    /** An event of a send, a poll or a transaction, which may say what it consumed. */
    record Records(
            long time, int process, EventType type, OperationKind kind, List<MicroOp> ops, Optional<Consumed> consumed)
            implements OfClient {
        public Records {
            ops = List.copyOf(ops);
        }

        public Records(long time, int process, EventType type, OperationKind kind, List<MicroOp> ops) {
            this(time, process, type, kind, ops, Optional.empty());
        }

        public Records with(List<MicroOp> changed) {
            return new Records(time, process, type, kind, changed, consumed);
        }

        public Records with(EventType changed, List<MicroOp> ops) {
            return new Records(time, process, changed, kind, ops, consumed);
        }

        public Records with(Consumed changed) {
            return new Records(time, process, type, kind, ops, Optional.of(changed));
        }

        @Override
        public void write(HistoryRecorder recorder) {
            if (kind != OperationKind.TXN) {
                ops.get(0).write(recorder, type, process);
                return;
            }
            ArrayNode value = JsonNodeFactory.instance.arrayNode();
            ops.forEach(op -> op.write(value.addArray(), type));
            if (consumed.isPresent()) {
                Map<String, JsonNode> fields = Map.of("consumed", consumed.get().json());
                recorder.operationWith(fields, type, process, kind.json(), value);
            } else {
                recorder.operation(type, process, kind.json(), value, type == EventType.INFO ? "timeout" : null);
            }
        }
    }

    /** What a transaction commits of its group's source: by key, from one offset up to another. */
    record Consumed(String group, Map<String, Long> from, Map<String, Long> to) {
        public Consumed {
            from = inOrder(from);
            to = inOrder(to);
        }

        private ObjectNode json() {
            ObjectNode ranges = JsonNodeFactory.instance.objectNode().put("group", group);
            from.forEach((key, first) -> ranges.putArray(key).add(first).add(to.get(key)));
            return ranges;
        }
    }

    /** An event of an assignment or a subscription; {@code keys} are topics where it is a subscription. */
    record Assignment(
            long time, int process, EventType type, OperationKind kind, List<String> keys, boolean toBeginning)
            implements OfClient {
        public Assignment {
            keys = List.copyOf(keys);
        }

        @Override
        public void write(HistoryRecorder recorder) {
            if (kind == OperationKind.ASSIGN) {
                recorder.assign(type, process, keys, toBeginning, null);
            } else {
                ArrayNode topics = JsonNodeFactory.instance.arrayNode();
                keys.forEach(topics::add);
                recorder.operation(type, process, kind.json(), topics, null);
            }
        }
    }

    /** An event of a question for end offsets; {@code offsets} are those of an answer, else empty. */
    record EndOffsets(long time, int process, EventType type, List<String> keys, Map<String, Long> offsets)
            implements OfClient {
        public EndOffsets {
            keys = List.copyOf(keys);
            offsets = inOrder(offsets);
        }

        public EndOffsets answering(String key, long offset) {
            return new EndOffsets(time, process, type, keys, with(offsets, key, offset));
        }

        @Override
        public void write(HistoryRecorder recorder) {
            switch (type) {
                case INVOKE -> recorder.invokeEndOffsets(process, keys);
                case OK -> recorder.okEndOffsets(process, offsets);
                case FAIL, INFO -> recorder.completeEndOffsets(type, process, keys, "timeout");
            }
        }
    }

    /** An event of a read of a replica's logs; {@code logs} are those of an answer by key, else empty. */
    record ReplicaRead(
            long time, int process, EventType type, int replica, List<String> keys, Map<String, ReplicaView> logs)
            implements OfClient {
        public ReplicaRead {
            keys = List.copyOf(keys);
            logs = inOrder(logs);
        }

        public ReplicaRead showing(String key, ReplicaView log) {
            return new ReplicaRead(time, process, type, replica, keys, with(logs, key, log));
        }

        @Override
        public void write(HistoryRecorder recorder) {
            if (type == EventType.INVOKE) {
                recorder.invokeReplicaRead(process, replica, keys);
            } else {
                ReplicaLogRead read = new ReplicaLogRead(replica);
                logs.forEach((key, log) -> log.write(read, key));
                recorder.okReplicaRead(process, read);
            }
        }
    }

    /** An event of anything else that a client does or is told, in the file's shape: a commit, a rebalance. */
    record Other(long time, int process, EventType type, String f, JsonNode value, Map<String, JsonNode> fields)
            implements OfClient {
        public Other {
            fields = inOrder(fields);
        }

        @Override
        public void write(HistoryRecorder recorder) {
            recorder.operationWith(fields, type, process, f, value);
        }
    }

    /** An event of a commit of the group's offsets. */
    record Commit(long time, int process, EventType type, Map<String, Long> offsets) implements OfClient {
        public Commit {
            offsets = inOrder(offsets);
        }

        @Override
        public void write(HistoryRecorder recorder) {
            recorder.operationWith(Map.of(), type, process, "commit", json(offsets));
        }
    }

    /** A member is given keys, with the offsets at which it starts, and loses others. */
    record Rebalance(long time, int process, Map<String, Long> assigned, List<String> revoked) implements OfClient {
        public Rebalance {
            assigned = inOrder(assigned);
            revoked = List.copyOf(revoked);
        }

        @Override
        public void write(HistoryRecorder recorder) {
            ObjectNode value = JsonNodeFactory.instance.objectNode();
            value.set("assigned", json(assigned));
            revoked.forEach(value.putArray("revoked")::add);
            recorder.operationWith(Map.of(), EventType.INFO, process, "rebalance", value);
        }
    }

    /** A client that is gone. */
    record Crash(long time, int process) implements OfClient {
        @Override
        public void write(HistoryRecorder recorder) {
            recorder.crash(process, null);
        }
    }

    /** A step of a fault, or how the cluster recovered. */
    record Nemesis(long time, String kind, Map<String, Object> value) implements Row {
        @Override
        public void write(HistoryRecorder recorder) {
            recorder.nemesis(kind, value);
        }
    }

    /** What the observer saw of the partitions. */
    record Observation(long time, Map<String, Object> partitions) implements Row {
        @Override
        public void write(HistoryRecorder recorder) {
            recorder.observe(partitions);
        }
    }

    /**
     * One replica's log of one key, as a read of it shows it.
     *
     * @param start its first offset
     * @param highWatermark its high watermark, from start to end
     * @param end one past its last offset
     * @param records by rising offsets; markers leave gaps
     * @param epochs leader epochs, each with the offset at which it starts
     */
    public record ReplicaView(
            long start, long highWatermark, long end, List<MicroOp.Polled> records, List<LeaderEpoch> epochs) {
        public ReplicaView {
            records = List.copyOf(records);
            epochs = List.copyOf(epochs);
        }

        /** A leader epoch and the offset of its first record. */
        public record LeaderEpoch(int epoch, long start) {}

        public ReplicaView withHighWatermark(long changed) {
            return new ReplicaView(start, changed, end, records, epochs);
        }

        public ReplicaView withRecords(List<MicroOp.Polled> changed) {
            return new ReplicaView(start, highWatermark, end, changed, epochs);
        }

        public ReplicaView withEpochs(List<LeaderEpoch> changed) {
            return new ReplicaView(start, highWatermark, end, records, changed);
        }

        /** The same after whatever is at an offset or beyond has moved up. */
        public ReplicaView moved(long from, int offsets) {
            return new ReplicaView(
                    start,
                    highWatermark > from ? highWatermark + offsets : highWatermark,
                    end > from ? end + offsets : end,
                    records.stream().map(r -> r.moved(from, offsets)).toList(),
                    epochs.stream()
                            .map(e -> e.start() > from ? new LeaderEpoch(e.epoch(), e.start() + offsets) : e)
                            .toList());
        }

        void write(ReplicaLogRead read, String key) {
            read.log(key, start, highWatermark, end);
            records.forEach(record -> read.record(record.offset(), record.value()));
            epochs.forEach(epoch -> read.epoch(epoch.epoch(), epoch.start()));
        }
    }

    /** A copy that keeps the order, so that a history is written the same way each time. */
    private static <V> Map<String, V> inOrder(Map<String, V> map) {
        return Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }

    private static <V> Map<String, V> with(Map<String, V> map, String key, V value) {
        Map<String, V> changed = new LinkedHashMap<>(map);
        changed.put(key, value);
        return changed;
    }

    private static ObjectNode json(Map<String, Long> offsets) {
        ObjectNode map = JsonNodeFactory.instance.objectNode();
        offsets.forEach(map::put);
        return map;
    }
}
