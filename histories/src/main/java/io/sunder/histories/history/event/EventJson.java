package io.sunder.histories.history.event;

import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.NemesisEvent.ClientsAwaited;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.histories.history.event.NemesisEvent.Note;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.histories.history.event.NemesisEvent.TraceCompleted;
import io.sunder.histories.history.event.ObserverEvent.LocalStartOffsets;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.ObserverEvent.Source;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts a {@link RunEvent} to the value in a history, and back. Only this class tells the type of an event from its
 * {@code f} and its keys, and accepts the forms of other tools.
 */
public final class EventJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Other tools may have faults of these names, so an event is such a note only if it lists problems. */
    private static final Set<NoteKind> AMBIGUOUS_NOTES = EnumSet.of(NoteKind.CLIENT, NoteKind.ALARM, NoteKind.WARNING);

    private EventJson() {}

    static JsonNode write(RunEvent event) {
        ObjectNode json = NODES.objectNode();
        if (event instanceof PartitionReports all) {
            all.reports().forEach((partition, report) -> json.set(partition.text(), RecordJson.write(report)));
            return json;
        } else if (event instanceof LocalStartOffsets starts) {
            starts.offsets().forEach((partition, offset) -> json.put(partition.text(), offset));
            return json;
        }
        ObjectNode fields = RecordJson.write(event).without("f");
        if (event instanceof Note
                || event instanceof ClientsAwaited
                || event instanceof HarnessPause
                || event instanceof TraceCompleted) {
            json.put("id", event.f()).put("phase", "note").putArray("targets");
            fields.remove("kind");
        } else if (fields.has("kind")) {
            // The fields of the quorum's and the application's events follow their kind in alphabetical order.
            json.set("kind", fields.get("kind"));
            fields.propertyNames().stream().sorted().forEach(name -> json.set(name, fields.get(name)));
        }
        return json.setAll(fields);
    }

    /**
     * Rejects the value of a nemesis or observer event if it has evidence in a field that is not read.
     *
     * @throws MalformedEventException with the form that is expected instead
     */
    public static void validate(boolean ofObserver, String f, JsonNode value) {
        if (ofObserver && value.path("partitions").isObject()) {
            throw new MalformedEventException(
                    "the partitions must be the keys of the observer's value, found them inside \"partitions\"");
        } else if (f.equals(ClientsAwaited.F)
                && !strings(value.path("problems")).isEmpty()) {
            throw new MalformedEventException(
                    "a progress note must list its clients as objects in \"pending\", found \"problems\"");
        }
    }

    /** Reads an observer event, which occurred at {@code timeNanos}. Returns empty for an unknown kind. */
    public static Optional<? extends ObserverEvent> observer(String f, JsonNode value, long timeNanos) {
        return switch (f) {
            case NodeEvent.F -> RecordJson.read(NodeEvent.class, value).filter(event -> event.node() >= 0);
            case RecoveryReport.F -> RecordJson.read(RecoveryReport.class, value);
            case QuorumEvent.F -> RecordJson.read(QuorumEvent.class, value);
            case ContractEvent.F -> ContractEvent.read(value);
            case ApplicationEvent.F -> RecordJson.read(ApplicationEvent.class, value);
            case LocalStartOffsets.F -> {
                Map<PartitionName, Long> offsets = new LinkedHashMap<>();
                value.forEachEntry((name, offset) -> offsets.put(new PartitionName(name), offset.asLong(0)));
                yield Optional.of(new LocalStartOffsets(offsets));
            }
            default -> {
                Map<PartitionName, PartitionReport> reports = new LinkedHashMap<>();
                value.forEachEntry((name, row) ->
                        report(row, timeNanos).ifPresent(report -> reports.put(new PartitionName(name), report)));
                yield Optional.of(new PartitionReports(named(Source.values(), f).orElse(Source.CLUSTER), reports));
            }
        };
    }

    private static Optional<? extends PartitionReport> report(JsonNode row, long timeNanos) {
        if (!row.path("exists").booleanValue(true)) {
            return Optional.of(new PartitionReport.Gone());
        } else if (row.has("leader")) {
            return RecordJson.read(PartitionReport.Leadership.class, row);
        } else if (!row.path("replica").canConvertToInt()) {
            return Optional.empty();
        }
        Optional<LoggedChange> logged = RecordJson.read(
                LoggedChange.class, NODES.objectNode().put("at", timeNanos).setAll((ObjectNode) row));
        // Only a logged change has a time. One of an unknown kind is no response to the observer.
        return logged.isPresent() || row.has("at") ? logged : RecordJson.read(PartitionReport.Polled.class, row);
    }

    /** Reads a nemesis event, which occurred at {@code timeNanos}. Returns empty for an unknown kind of note. */
    public static Optional<? extends NemesisEvent> nemesis(String f, JsonNode value, long timeNanos) {
        if (!(value instanceof ObjectNode fields)) {
            return Optional.of(new NemesisEvent.Unpaired(f));
        } else if (f.equals(HarnessPause.F) && value.path("from").isIntegralNumber()) {
            return RecordJson.read(
                    HarnessPause.class, NODES.objectNode().put("to", timeNanos).setAll(fields));
        } else if (f.equals(TraceCompleted.F) && value.has("checksum")) {
            return RecordJson.read(TraceCompleted.class, value);
        } else if (f.equals(ClientsAwaited.F) && (value.has("pending") || value.has("problems"))) {
            return RecordJson.read(ClientsAwaited.class, value);
        }
        Optional<NoteKind> note =
                named(NoteKind.values(), f).filter(kind -> value.has("problems") || !AMBIGUOUS_NOTES.contains(kind));
        if (note.isPresent()) {
            return Optional.of(new Note(note.get(), strings(value.path("problems"))));
        } else if (value.path("phase").asString("").equals("note")) {
            return Optional.empty();
        }
        Optional<FaultEvent> fault =
                value.hasNonNull("id") ? RecordJson.read(FaultEvent.class, completed(f, fields)) : Optional.empty();
        return fault.isPresent() ? fault : Optional.of(new NemesisEvent.Unpaired(f));
    }

    /** Returns the fields of a fault's event as Sunder writes them. A blank text counts as missing. */
    private static ObjectNode completed(String f, ObjectNode value) {
        ObjectNode fields = value.deepCopy()
                .removeIf(field -> field.isString() && field.asString().isBlank());
        if (!fields.hasNonNull("witness") && value.path("phase").asString("").equals("witness")) {
            String others = value.propertyStream()
                    .filter(field ->
                            !List.of("id", "phase", "targets", "witness").contains(field.getKey()))
                    .map(field -> field.getKey() + " " + text(field.getValue()))
                    .collect(Collectors.joining(", "));
            fields.put("witness", others.isEmpty() ? "seen" : others);
        }
        List<String> targets = strings(value.path("targets"));
        return fields.put("f", f)
                .putPOJO("targets", targets)
                .putPOJO("effects", FaultEffects.of(f, targets, value.path("effects")));
    }

    /** Reads a list of strings. A single value is accepted as a list of one. */
    private static List<String> strings(JsonNode found) {
        return found.isValueNode() && !found.isNull()
                ? List.of(text(found))
                : found.valueStream().map(EventJson::text).toList();
    }

    private static String text(JsonNode node) {
        return node.isString() ? node.asString() : node.toString();
    }

    private static <E extends Enum<E>> Optional<E> named(E[] constants, String name) {
        return Stream.of(constants)
                .filter(one -> ContractJson.jsonName(one).equals(name))
                .findAny();
    }
}
