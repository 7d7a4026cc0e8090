package io.sunder.testkit.history;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.ObserverEvent.Source;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import io.sunder.testkit.history.Mutator.Location;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Inserts scripted clients with their own partitions into a history, and extends the final read to those partitions.
 * Each script line has a process number (local to the scene), an action, and records. A record is named by its
 * partition's letter and its offset relative to the start of the scene's log.
 *
 * <pre>
 * 1 begin a0 b1    process 1 begins a transaction that sends two records
 * 1 commit a1      process 1 commits; the transaction read the listed records, if any
 * 5 send a1        process 5 sends a non-transactional record, which is acknowledged
 * 3 read a0 a1     process 3 polls two records
 * 3 join           process 3 subscribes to all partitions as a member of the scene's group
 * 3 commits a1     process 3 commits the offset of that record for the group
 * 1 process a0 a1  process 1 commits its transaction, including the offsets of the records that it read
 * 1 timed-commit    process 1 commits, and records when it requested that
 * 5 times-out a1    process 5 sends a record, which is written but not acknowledged
 * 2 ends a1         process 2 receives the offset of that record as the end offset
 * 1 leads a 2 3     the observer sees node 1 as the leader, with the listed followers in the ISR
 * 2 lacks a0        a read of node 2 finds an empty log that ends before that record
 * </pre>
 */
final class Scene {
    private static final String GROUP = "scene";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int MAX_START_OFFSET = 50;
    private static final int VALUES_PER_PARTITION = 100;

    private final HistoryEditor edits;
    private final int position;
    private final long time;
    private final int firstProcess;
    private final long firstValue;
    private final Map<Character, Long> starts = new HashMap<>();
    private final Map<Integer, List<MicroOp.Send>> open = new HashMap<>();
    private final Map<String, List<MicroOp.Polled>> logs = new LinkedHashMap<>();
    private final List<GeneratedEvent> events = new ArrayList<>();

    private Scene(HistoryEditor edits, int position) {
        this.edits = edits;
        this.position = position;
        this.time = edits.event(position).time();
        this.firstProcess = edits.index().freshProcess();
        this.firstValue = edits.index().freshValue();
    }

    /** Inserts a scene at a position where no transaction is open, so that it does not interact with any. */
    static Scene play(HistoryEditor edits, String script) {
        int at = edits.any(edits.index().quiescentPositions());
        Scene scene = new Scene(edits, at);
        script.lines().forEach(scene::playLine);
        scene.readFinally();
        edits.insert(at, scene.events);
        return scene;
    }

    private void playLine(String line) {
        String[] tokens = line.split(" ");
        int process = firstProcess + Integer.parseInt(tokens[0]);
        List<String> records = Arrays.asList(tokens).subList(2, tokens.length);
        switch (tokens[1]) {
            case "begin" -> begin(process, records.stream().map(this::sent).toList());
            case "commit" -> events.add(committed(process, records));
            case "process" -> {
                String first = records.get(0);
                String last = records.getLast();
                events.add(committed(process, records)
                        .with(new GeneratedEvent.Consumed(
                                GROUP,
                                Map.of(partition(first), offset(first)),
                                Map.of(partition(last), offset(last) + 1))));
            }
            case "join" -> ofGroup(process, "subscribe", JSON.arrayNode().add("scene"));
            case "commits" ->
                ofGroup(process, "commit", JSON.objectNode().put(partition(records.get(0)), offset(records.get(0))));
            case "send" -> {
                MicroOp.Send send = sent(records.get(0));
                both(process, OperationKind.SEND, new MicroOp.Send(send.partition(), send.value()), send);
            }
            case "read" -> both(process, OperationKind.POLL, new MicroOp.Poll(), polled(records));
            case "timed-commit" -> timedCommit(process);
            case "times-out" -> {
                MicroOp.Send send = sent(records.get(0));
                events.addAll(edits.send(
                        position, process, send.partition(), send.value(), EventType.INFO, OptionalLong.empty()));
            }
            case "ends" ->
                events.addAll(
                        edits.endOffsetRequest(position, process, partition(records.get(0)), offset(records.get(0))));
            case "leads" -> leads(Integer.parseInt(tokens[0]), records);
            case "lacks" -> lacks(process, Integer.parseInt(tokens[0]), records.get(0));
            default -> throw new IllegalArgumentException("no such event: " + line);
        }
    }

    private void timedCommit(int process) {
        ArrayNode value = JSON.arrayNode();
        committed(process, List.of()).ops().forEach(op -> op.write(value.addArray(), EventType.OK));
        Map<String, JsonNode> fields = Map.of("commit-invoked", JSON.numberNode(position + events.size()));
        events.add(new GeneratedEvent.Other(time, process, EventType.OK, OperationKind.TXN.json(), value, fields));
    }

    private void leads(int leader, List<String> partitionAndFollowers) {
        List<Integer> isr = new ArrayList<>(List.of(leader));
        partitionAndFollowers.stream().skip(1).map(Integer::valueOf).forEach(isr::add);
        PartitionName name = new PartitionName(partition(partitionAndFollowers.get(0)));
        events.add(new GeneratedEvent.OfRun(
                time, new PartitionReports(Source.CLUSTER, Map.of(name, Leadership.of(leader, 0, isr)))));
    }

    private void lacks(int process, int node, String record) {
        long end = offset(record);
        List<String> partitions = List.of(partition(record));
        GeneratedEvent.ReplicaView log = new GeneratedEvent.ReplicaView(end, end, end, List.of(), List.of());
        events.add(new GeneratedEvent.ReplicaRead(time, process, EventType.INVOKE, node, partitions, Map.of()));
        events.add(new GeneratedEvent.ReplicaRead(
                time, process, EventType.OK, node, partitions, Map.of(partition(record), log)));
    }

    private void begin(int process, List<MicroOp.Send> sends) {
        List<MicroOp> ops = new ArrayList<>(List.of(new MicroOp.Poll()));
        sends.forEach(send -> ops.add(new MicroOp.Send(send.partition(), send.value())));
        open.put(process, sends);
        events.add(new GeneratedEvent.Records(time, process, EventType.INVOKE, OperationKind.TXN, ops));
    }

    private GeneratedEvent.Records committed(int process, List<String> read) {
        List<MicroOp> ops = new ArrayList<>(List.of(polled(read)));
        ops.addAll(open.remove(process));
        return new GeneratedEvent.Records(time, process, EventType.OK, OperationKind.TXN, ops);
    }

    /** Adds the invocation and successful completion of a group operation. */
    private void ofGroup(int process, String f, JsonNode value) {
        Map<String, JsonNode> group = Map.of("group", JSON.stringNode(GROUP));
        events.add(new GeneratedEvent.Other(time, process, EventType.INVOKE, f, value, group));
        events.add(new GeneratedEvent.Other(time, process, EventType.OK, f, value, group));
    }

    private void both(int process, OperationKind kind, MicroOp invoked, MicroOp completed) {
        events.add(new GeneratedEvent.Records(time, process, EventType.INVOKE, kind, List.of(invoked)));
        events.add(new GeneratedEvent.Records(time, process, EventType.OK, kind, List.of(completed)));
    }

    private MicroOp.Send sent(String record) {
        MicroOp.Send send = new MicroOp.Send(partition(record), value(record)).at(offset(record));
        List<MicroOp.Polled> log = logs.computeIfAbsent(send.partition(), partition -> new ArrayList<>());
        log.add(new MicroOp.Polled(offset(record), value(record)));
        log.sort(Comparator.comparingLong(MicroOp.Polled::offset));
        return send;
    }

    private MicroOp.Poll polled(List<String> records) {
        Map<String, List<MicroOp.Polled>> polled = new LinkedHashMap<>();
        records.forEach(record -> polled.computeIfAbsent(partition(record), partition -> new ArrayList<>())
                .add(new MicroOp.Polled(offset(record), value(record))));
        return new MicroOp.Poll(polled);
    }

    private static String partition(String record) {
        return "scene-" + (record.charAt(0) - 'a');
    }

    private long offset(String record) {
        return starts.computeIfAbsent(
                        record.charAt(0), partition -> (long) edits.random().nextInt(MAX_START_OFFSET))
                + Integer.parseInt(record.substring(1));
    }

    private long value(String record) {
        return firstValue
                + (long) (record.charAt(0) - 'a') * VALUES_PER_PARTITION
                + Integer.parseInt(record.substring(1));
    }

    /** Returns the location of a record, or of all records if the name is empty. */
    Location location(String record) {
        if (!record.isEmpty()) {
            return new Location(partition(record), offset(record), value(record));
        }
        List<MicroOp.Polled> records =
                logs.values().stream().flatMap(List::stream).toList();
        return new Location(
                logs.keySet(),
                records.stream().map(MicroOp.Polled::offset).collect(Collectors.toSet()),
                records.stream().map(MicroOp.Polled::value).collect(Collectors.toSet()));
    }

    /** Adds the scene's partitions to the final end offsets request and to the final read. */
    private void readFinally() {
        for (int i = edits.index().finalRequest(); i < edits.events().size(); i++) {
            edits.replace(i, extendFinalRead(edits.event(i)));
        }
        int process = edits.index().finalProcess();
        int end = edits.events().size();
        long last = edits.timeAt(end);
        edits.insert(
                end,
                List.of(
                        new GeneratedEvent.Records(
                                last, process, EventType.INVOKE, OperationKind.POLL, List.of(new MicroOp.Poll())),
                        new GeneratedEvent.Records(
                                last, process, EventType.OK, OperationKind.POLL, List.of(new MicroOp.Poll(logs)))));
    }

    private GeneratedEvent extendFinalRead(GeneratedEvent event) {
        if (event instanceof GeneratedEvent.EndOffsets request) {
            Map<String, Long> ends = new LinkedHashMap<>(request.offsets());
            if (request.type() == EventType.OK) {
                logs.forEach(
                        (partition, log) -> ends.put(partition, log.getLast().offset() + 1));
            }
            return new GeneratedEvent.EndOffsets(
                    request.time(), request.process(), request.type(), withScene(request.partitions()), ends);
        } else if (event instanceof GeneratedEvent.Assignment assignment) {
            return new GeneratedEvent.Assignment(
                    assignment.time(),
                    assignment.process(),
                    assignment.type(),
                    assignment.kind(),
                    withScene(assignment.partitions()),
                    assignment.toBeginning());
        }
        return event;
    }

    private List<String> withScene(List<String> partitions) {
        List<String> all = new ArrayList<>(partitions);
        all.addAll(logs.keySet());
        return all;
    }
}
