package io.sunder.testkit.oracle;

import com.github.luben.zstd.ZstdInputStream;
import io.sunder.simulator.kernel.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the clients were told and which faults were injected, from the JSON of a history. */
final class ClientOperations {
    /** An acknowledged send. Its offset is -1 if it is unknown. */
    record Ack(String partition, long offset, long value, String acks, long nanos) {}

    /** A record that the poll with an event index returned. */
    record Receipt(String partition, long offset, long value, long event, long nanos) {}

    /**
     * What a consumer got next, without a seek or a rebalance in between.
     *
     * @param from empty if the consumer had moved to the beginning
     * @param to empty if it found that the log no longer has its position
     * @param assignedNanos when it last got its partitions
     */
    record Succession(
            String partition,
            Optional<Receipt> from,
            Optional<Receipt> to,
            long event,
            long assignedNanos,
            long nanos) {}

    /**
     * An injected fault, with the value of its first event. Without a witness, it may have failed before it took
     * effect. {@code doneNanos} is the time of its first witness, or else of its end.
     */
    record InjectedFault(
            String kind, JsonNode value, long beginNanos, long doneNanos, long endNanos, boolean witnessed) {
        JsonNode effect(String name) {
            return value.path("effects").path(name);
        }

        boolean crashes(int node) {
            return effect("crash").valueStream().anyMatch(crashed -> crashed.asInt() == node);
        }
    }

    private static final long START_NANOS = 50_000_000;

    final List<Ack> acks = new ArrayList<>();
    final List<Receipt> receipts = new ArrayList<>();
    final List<Succession> successions = new ArrayList<>();

    private final Map<String, InjectedFault> faults = new LinkedHashMap<>();
    private final Map<Integer, String> requestedAcks = new HashMap<>();

    /** The last record of each process and partition, or empty at the beginning. An unknown position has no entry. */
    private final Map<Integer, Map<String, Optional<Receipt>>> positions = new HashMap<>();

    private final Map<Integer, Long> assignedNanos = new HashMap<>();
    private final Map<Integer, NavigableMap<Long, Boolean>> running = new HashMap<>();
    private final long endNanos;
    private final long originNanos;
    private final String defaultAcks;
    private boolean hasGroups;

    ClientOperations(Path history) throws IOException {
        List<JsonNode> lines;
        try (InputStream in = new ZstdInputStream(Files.newInputStream(history))) {
            lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(JsonMapper.shared()::readTree)
                    .toList();
        }
        JsonNode header = lines.get(0);
        originNanos = Duration.between(
                        Simulation.START, Instant.parse(header.get("started").asString()))
                .toNanos();
        defaultAcks = header.get("contract").get("acks").asString();
        for (JsonNode event : lines.subList(1, lines.size())) {
            if (event.path("process").isInt()) {
                operation(event);
            } else if (event.path("process").asString("").equals("nemesis")) {
                fault(event);
            } else if (event.path("f").asString("").equals("node")) {
                node(event);
            }
        }
        endNanos = nanos(lines.getLast());
    }

    private void node(JsonNode event) {
        String state = event.get("value").path("state").asString("");
        if (state.equals("started") || state.equals("exited")) {
            running.computeIfAbsent(event.get("value").get("node").asInt(), _ -> new TreeMap<>())
                    .put(nanos(event), state.equals("started"));
        }
    }

    /** Returns whether a node's process exists at a time, and has had the time to start. */
    boolean runs(int node, long nanos) {
        Map.Entry<Long, Boolean> last = running.get(node).floorEntry(nanos);
        return last != null && last.getValue() && nanos - last.getKey() > START_NANOS;
    }

    /** Returns the times at which a process started or exited, or a fault took effect. */
    List<Long> changes() {
        return Stream.concat(
                        running.values().stream().flatMap(times -> times.keySet().stream()),
                        faults.values().stream().map(InjectedFault::doneNanos))
                .toList();
    }

    long endNanos() {
        return endNanos;
    }

    Collection<InjectedFault> faults() {
        return faults.values();
    }

    boolean hasGroups() {
        return hasGroups;
    }

    private long nanos(JsonNode event) {
        return originNanos + event.get("time").asLong();
    }

    private void fault(JsonNode event) {
        JsonNode value = event.get("value");
        String id = value.path("id").asString("");
        String phase = value.path("phase").asString("");
        if (phase.equals("begin")) {
            faults.put(
                    id,
                    new InjectedFault(
                            event.get("f").asString(), value, nanos(event), LogEntry.NEVER, LogEntry.NEVER, false));
        } else if (phase.equals("witness") || phase.equals("end")) {
            boolean ends = phase.equals("end");
            faults.computeIfPresent(
                    id,
                    (_, begun) -> new InjectedFault(
                            begun.kind,
                            begun.value,
                            begun.beginNanos,
                            Math.min(begun.doneNanos, nanos(event)),
                            ends ? nanos(event) : begun.endNanos,
                            ends && value.has("witness")));
        }
    }

    private void operation(JsonNode event) {
        int process = event.get("process").asInt();
        Map<String, Optional<Receipt>> position = positions.computeIfAbsent(process, _ -> new HashMap<>());
        switch (event.get("f").asString() + " " + event.get("type").asString()) {
            case "send invoke" -> requestedAcks.put(process, event.path("acks").asString(defaultAcks));
            case "send ok" -> acknowledged(event, requestedAcks.get(process));
            case "poll ok" -> polled(event, position);
            case "poll fail" -> truncated(event, position);
            case "txn ok" -> {
                acknowledged(event, "all");
                polled(event, new HashMap<>());
            }
            case "txn fail", "txn info" -> polled(event, new HashMap<>());
            case "assign ok" -> {
                assignedNanos.put(process, nanos(event));
                position.clear();
                if (event.path("seek-to-beginning?").asBoolean(false)) {
                    event.get("value").forEach(partition -> position.put(partition.asString(), Optional.empty()));
                }
            }
            case "subscribe ok", "rebalance info" -> {
                hasGroups = true;
                position.clear();
            }
            default -> {}
        }
    }

    private void acknowledged(JsonNode event, String requested) {
        for (JsonNode step : event.get("value")) {
            if (step.get(0).asString().equals("send")) {
                JsonNode record = step.get(2);
                acks.add(new Ack(
                        step.get(1).asString(),
                        record.get(0).asLong(-1),
                        record.get(1).asLong(),
                        requested,
                        nanos(event)));
            }
        }
    }

    private void polled(JsonNode event, Map<String, Optional<Receipt>> position) {
        long index = event.get("index").asLong();
        for (JsonNode step : event.path("value")) {
            for (Map.Entry<String, JsonNode> polled : step.path(1).properties()) {
                String partition = polled.getKey();
                for (JsonNode record : polled.getValue()) {
                    Receipt receipt = new Receipt(
                            partition, record.get(0).asLong(), record.get(1).asLong(), index, nanos(event));
                    receipts.add(receipt);
                    if (position.containsKey(partition)) {
                        successions.add(succession(event, partition, position.get(partition), Optional.of(receipt)));
                    }
                    position.put(partition, Optional.of(receipt));
                }
            }
        }
    }

    private void truncated(JsonNode event, Map<String, Optional<Receipt>> position) {
        for (String partition : event.path("truncated").propertyNames()) {
            Optional<Receipt> last = position.getOrDefault(partition, Optional.empty());
            if (last.isPresent()) {
                successions.add(succession(event, partition, last, Optional.empty()));
            }
        }
    }

    private Succession succession(JsonNode event, String partition, Optional<Receipt> from, Optional<Receipt> to) {
        long assigned = assignedNanos.getOrDefault(event.get("process").asInt(), 0L);
        return new Succession(partition, from, to, event.get("index").asLong(), assigned, nanos(event));
    }
}
