package io.sunder.testkit.history;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.Mutator.Place;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Inserts some clients with keys of their own into a history, who do what a few words say, and has the final reader read
 * their keys too. Each line is one event: a process (a number of the scene's own), a word, and records, each named by its
 * key's letter and its offset from the beginning of the scene's logs.
 *
 * <pre>
 * 1 begin a0 b1    process 1 begins a transaction that sends two records
 * 1 commit a1      it commits, and has read a record (maybe none)
 * 5 send a1        process 5 sends a record outside any transaction, which is acknowledged
 * 3 read a0 a1     process 3 polls two records
 * 3 join           process 3 subscribes to all keys as a member of the scene's group
 * 3 commits a1     the group goes on at that record
 * 1 process a0 a1  process 1 commits its transaction, which has consumed what it read
 * </pre>
 */
final class Scene {
    private static final String GROUP = "scene";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int MOST_BEFORE = 50;
    private static final int VALUES_A_KEY = 100;

    private final Edits edits;
    private final long time;
    private final int firstProcess;
    private final long firstValue;
    private final Map<Character, Long> starts = new HashMap<>();
    private final Map<Integer, List<MicroOp.Send>> open = new HashMap<>();
    private final Map<String, List<MicroOp.Polled>> logs = new LinkedHashMap<>();
    private final List<Row> rows = new ArrayList<>();

    private Scene(Edits edits, long time) {
        this.edits = edits;
        this.time = time;
        this.firstProcess = edits.found().freshProcess();
        this.firstValue = edits.found().freshValue();
    }

    /** Plays a scene at a place where no transaction of the history is under way, so that none gets into it. */
    static Scene play(Edits edits, String script) {
        int at = edits.any(edits.found().quietPlaces());
        Scene scene = new Scene(edits, edits.row(at).time());
        script.lines().forEach(scene::event);
        scene.readFinally();
        edits.insert(at, scene.rows);
        return scene;
    }

    private void event(String line) {
        String[] words = line.split(" ");
        int process = firstProcess + Integer.parseInt(words[0]);
        List<String> records = Arrays.asList(words).subList(2, words.length);
        switch (words[1]) {
            case "begin" -> begin(process, records.stream().map(this::sent).toList());
            case "commit" -> rows.add(committed(process, records));
            case "process" -> {
                String first = records.get(0);
                String last = records.get(records.size() - 1);
                rows.add(committed(process, records)
                        .with(new Row.Consumed(
                                GROUP, Map.of(key(first), offset(first)), Map.of(key(last), offset(last) + 1))));
            }
            case "join" -> ofGroup(process, "subscribe", JSON.arrayNode().add("scene"));
            case "commits" ->
                ofGroup(process, "commit", JSON.objectNode().put(key(records.get(0)), offset(records.get(0))));
            case "send" -> {
                MicroOp.Send send = sent(records.get(0));
                both(process, OperationKind.SEND, new MicroOp.Send(send.key(), send.value()), send);
            }
            case "read" -> both(process, OperationKind.POLL, new MicroOp.Poll(), polled(records));
            default -> throw new IllegalArgumentException("no such event: " + line);
        }
    }

    private void begin(int process, List<MicroOp.Send> sends) {
        List<MicroOp> ops = new ArrayList<>(List.of(new MicroOp.Poll()));
        sends.forEach(send -> ops.add(new MicroOp.Send(send.key(), send.value())));
        open.put(process, sends);
        rows.add(new Row.Records(time, process, EventType.INVOKE, OperationKind.TXN, ops));
    }

    private Row.Records committed(int process, List<String> read) {
        List<MicroOp> ops = new ArrayList<>(List.of(polled(read)));
        ops.addAll(open.remove(process));
        return new Row.Records(time, process, EventType.OK, OperationKind.TXN, ops);
    }

    /** Invocation and success of an operation of the group. */
    private void ofGroup(int process, String f, JsonNode value) {
        Map<String, JsonNode> group = Map.of("group", JSON.stringNode(GROUP));
        rows.add(new Row.Other(time, process, EventType.INVOKE, f, value, group));
        rows.add(new Row.Other(time, process, EventType.OK, f, value, group));
    }

    private void both(int process, OperationKind kind, MicroOp invoked, MicroOp completed) {
        rows.add(new Row.Records(time, process, EventType.INVOKE, kind, List.of(invoked)));
        rows.add(new Row.Records(time, process, EventType.OK, kind, List.of(completed)));
    }

    private MicroOp.Send sent(String record) {
        MicroOp.Send send = new MicroOp.Send(key(record), value(record)).at(offset(record));
        List<MicroOp.Polled> log = logs.computeIfAbsent(send.key(), key -> new ArrayList<>());
        log.add(new MicroOp.Polled(offset(record), value(record)));
        log.sort(Comparator.comparingLong(MicroOp.Polled::offset));
        return send;
    }

    private MicroOp.Poll polled(List<String> records) {
        Map<String, List<MicroOp.Polled>> polled = new LinkedHashMap<>();
        records.forEach(record -> polled.computeIfAbsent(key(record), key -> new ArrayList<>())
                .add(new MicroOp.Polled(offset(record), value(record))));
        return new MicroOp.Poll(polled);
    }

    private static String key(String record) {
        return "scene-" + (record.charAt(0) - 'a');
    }

    private long offset(String record) {
        return starts.computeIfAbsent(
                        record.charAt(0), key -> (long) edits.random().nextInt(MOST_BEFORE))
                + Integer.parseInt(record.substring(1));
    }

    private long value(String record) {
        return firstValue + (long) (record.charAt(0) - 'a') * VALUES_A_KEY + Integer.parseInt(record.substring(1));
    }

    /** The place of a record; that of all records together if it is empty. */
    Place place(String record) {
        if (!record.isEmpty()) {
            return new Place(key(record), offset(record), value(record));
        }
        List<MicroOp.Polled> records =
                logs.values().stream().flatMap(List::stream).toList();
        return new Place(
                logs.keySet(),
                records.stream().map(MicroOp.Polled::offset).collect(Collectors.toSet()),
                records.stream().map(MicroOp.Polled::value).collect(Collectors.toSet()));
    }

    /** The final reader asks for the scene's keys, too, and reads them to the end. */
    private void readFinally() {
        for (int i = edits.found().finalQuestion(); i < edits.rows().size(); i++) {
            edits.replace(i, finalRow(edits.row(i)));
        }
        int process = edits.found().finalProcess();
        int end = edits.rows().size();
        long last = edits.timeAt(end);
        edits.insert(
                end,
                List.of(
                        new Row.Records(
                                last, process, EventType.INVOKE, OperationKind.POLL, List.of(new MicroOp.Poll())),
                        new Row.Records(
                                last, process, EventType.OK, OperationKind.POLL, List.of(new MicroOp.Poll(logs)))));
    }

    private Row finalRow(Row row) {
        if (row instanceof Row.EndOffsets question) {
            Map<String, Long> ends = new LinkedHashMap<>(question.offsets());
            if (question.type() == EventType.OK) {
                logs.forEach((key, log) -> ends.put(key, log.get(log.size() - 1).offset() + 1));
            }
            return new Row.EndOffsets(
                    question.time(), question.process(), question.type(), withScene(question.keys()), ends);
        } else if (row instanceof Row.Assignment place) {
            return new Row.Assignment(
                    place.time(),
                    place.process(),
                    place.type(),
                    place.kind(),
                    withScene(place.keys()),
                    place.toBeginning());
        }
        return row;
    }

    private List<String> withScene(List<String> keys) {
        List<String> all = new ArrayList<>(keys);
        all.addAll(logs.keySet());
        return all;
    }
}
