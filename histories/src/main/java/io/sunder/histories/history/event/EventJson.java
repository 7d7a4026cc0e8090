package io.sunder.histories.history.event;

import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.FieldNames;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.StrictJson;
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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts a {@link RunEvent} to the value in a history, and back. Only this class tells the type of an event from its
 * {@code f} and its keys, and accepts the free-form nemesis values of other tools. Its readers throw a {@link
 * MalformedEventException} that names the invalid field.
 */
public final class EventJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Other tools may have faults of these names, so an event is such a note only if it lists problems. */
    private static final Set<NoteKind> AMBIGUOUS_NOTES = EnumSet.of(NoteKind.CLIENT, NoteKind.ALARM, NoteKind.WARNING);

    private static final Set<String> FAULT_PHASES = Set.of("begin", "witness", "end");

    /** The fields that identify a fault or a node, and precede the name of the event's type. */
    private static final List<String> LEADING_FIELDS = List.of("id", "targets", "node", "incarnation");

    private static final String VALUE = "value";

    private static final Map<Class<?>, FieldNames> FIELDS = new ConcurrentHashMap<>();

    private EventJson() {}

    /** Returns a whole row with an index, for a copy of a history. It has the time of the previous row. */
    public static JsonNode row(MissingEvidence event, long index) {
        return NODES.objectNode()
                .put("index", index)
                .put("process", "nemesis")
                .put("type", "info")
                .put("f", event.f())
                .set(VALUE, write(event));
    }

    /** Returns the field {@code value} of an event in a history. */
    public static JsonNode write(RunEvent event) {
        ObjectNode json = NODES.objectNode();
        if (event instanceof PartitionReports all) {
            all.reports()
                    .forEach((partition, report) -> json.set(partition.text(), StrictJson.MAPPER.valueToTree(report)));
            return json;
        } else if (event instanceof LocalStartOffsets starts) {
            starts.offsets().forEach((partition, offset) -> json.put(partition.text(), offset));
            return json;
        }
        ObjectNode fields = StrictJson.MAPPER.valueToTree(event);
        fields.remove("f");
        if (event instanceof Note
                || event instanceof MissingEvidence
                || event instanceof StepEvent
                || event instanceof ClientsAwaited
                || event instanceof HarnessPause
                || event instanceof TraceCompleted) {
            json.put("id", event.f()).put("phase", "note").putArray("targets");
            fields.remove("kind");
        } else if (event instanceof QuorumEvent || event instanceof ApplicationObservation) {
            // The fields of the quorum's and the application's events follow their kind in alphabetical order.
            json.set("kind", fields.get("kind"));
            fields.propertyNames().stream().sorted().forEach(name -> json.set(name, fields.get(name)));
        } else {
            LEADING_FIELDS.stream().filter(fields::has).forEach(name -> json.set(name, fields.get(name)));
        }
        return json.setAll(fields);
    }

    /** Returns a record that users also write by hand, unless the JSON from which it was read has a misspelt field. */
    private static <T> T spelt(T read, JsonNode value) {
        FIELDS.computeIfAbsent(read.getClass(), EventJson::fieldsOf).rejectMisspelt(value.propertyNames());
        return read;
    }

    private static FieldNames fieldsOf(Class<?> type) {
        return new FieldNames(Stream.of(type.getRecordComponents())
                .map(field -> field.getName().replaceAll("(?=\\p{Lu})", "-").toLowerCase(Locale.ROOT))
                .toList());
    }

    /** Reads an observer event, which occurred at {@code timeNanos}. */
    public static ObserverEvent observer(String f, JsonNode value, long timeNanos) {
        return switch (f) {
            case NodeEvent.F -> spelt(StrictJson.read(value, VALUE, NodeEvent.class), value);
            case ClientError.F -> StrictJson.read(value, VALUE, ClientError.class);
            case RecoveryReport.F -> StrictJson.read(value, VALUE, RecoveryReport.class);
            case QuorumEvent.F -> StrictJson.read(value, VALUE, QuorumEvent.class);
            case ContractEvent.F -> StrictJson.read(value, VALUE, ContractEvent.class);
            case ApplicationObservation.F ->
                StrictJson.read(value, VALUE, ApplicationFormat.required().eventType());
            case LocalStartOffsets.F -> {
                Map<PartitionName, Long> offsets = new LinkedHashMap<>();
                StrictJson.read(value, VALUE, ObjectNode.class)
                        .forEachEntry((name, offset) ->
                                offsets.put(new PartitionName(name), StrictJson.read(offset, name, Long.class)));
                yield new LocalStartOffsets(offsets);
            }
            default -> reports(named(Source.values(), f), value, timeNanos);
        };
    }

    /** An event with an unknown {@code f} has no source, and may have any content besides reports. */
    private static PartitionReports reports(Optional<Source> source, JsonNode value, long timeNanos) {
        if (source.isPresent() && !value.isObject()) {
            throw StrictJson.invalid(VALUE, "an object", value);
        } else if (value.path("partitions").isObject()) {
            throw new MalformedEventException(
                    "the partitions must be the keys of the observer's value, found them inside \"partitions\"");
        }
        Map<PartitionName, PartitionReport> reports = new LinkedHashMap<>();
        value.forEachEntry((name, row) -> {
            if (source.isPresent() || row.has("exists") || row.has("leader") || row.has("replica")) {
                report(name, row, timeNanos).ifPresent(report -> reports.put(new PartitionName(name), report));
            }
        });
        return new PartitionReports(source.orElse(Source.CLUSTER), reports);
    }

    private static Optional<PartitionReport> report(String name, JsonNode row, long timeNanos) {
        if (!StrictJson.field(row, "exists", Boolean.class).orElse(true)) {
            return Optional.of(new PartitionReport.Gone());
        } else if (row.has("leader") || !row.has("replica")) {
            return Optional.of(spelt(StrictJson.read(row, name, PartitionReport.Leadership.class), row));
        }
        Optional<Class<? extends LoggedChange>> logged = loggedChange(row);
        if (logged.isEmpty() && (row.has("leo") || !row.has("at"))) {
            return Optional.of(StrictJson.read(row, name, PartitionReport.Polled.class));
        }
        // Only a logged change has a time. One of an unknown kind is no response to the observer.
        JsonNode timed = NODES.objectNode().put("at", timeNanos).setAll((ObjectNode) row);
        return logged.map(type -> StrictJson.read(timed, name, type));
    }

    private static Optional<Class<? extends LoggedChange>> loggedChange(JsonNode row) {
        if (row.has("role")) {
            return Optional.of(LoggedChange.RoleChange.class);
        } else if (row.has("truncated-to")) {
            return Optional.of(LoggedChange.Truncated.class);
        } else if (StrictJson.field(row, "move-begun", Boolean.class).orElse(false)) {
            return Optional.of(LoggedChange.BegunMove.class);
        } else if (StrictJson.field(row, "moved", Boolean.class).orElse(false)) {
            return Optional.of(LoggedChange.CompletedMove.class);
        } else if (row.has("applied")) {
            return Optional.of(LoggedChange.AppliedState.class);
        }
        return row.has("resigned-in") ? Optional.of(LoggedChange.Resignation.class) : Optional.empty();
    }

    /** Reads a nemesis event, which occurred at {@code timeNanos}. A note of an unknown kind is missing evidence. */
    public static Optional<NemesisEvent> nemesis(String f, JsonNode value, long timeNanos) {
        String phase = value.path("phase").asString("");
        boolean isNote = phase.equals("note");
        if (!(value instanceof ObjectNode fields)) {
            return Optional.of(new NemesisEvent.Unpaired(f));
        } else if (f.equals(MissingEvidence.F)) {
            return Optional.of(StrictJson.read(value, VALUE, MissingEvidence.class));
        } else if (f.equals("evidence-lost")) { // as earlier runs have recorded it
            return Optional.of(
                    MissingEvidence.ofObserver(String.join("; ", StrictJson.list(value, "problems", String.class))));
        } else if (f.equals(HarnessPause.F) && (isNote || value.has("from"))) {
            JsonNode timed = NODES.objectNode().put("to", timeNanos).setAll(fields);
            return Optional.of(StrictJson.read(timed, VALUE, HarnessPause.class));
        } else if (f.equals(TraceCompleted.F) && (isNote || value.has("checksum"))) {
            return Optional.of(StrictJson.read(value, VALUE, TraceCompleted.class));
        } else if (f.equals(StepEvent.NameBound.F) && (isNote || value.has("role"))) {
            return Optional.of(StrictJson.read(value, VALUE, StepEvent.NameBound.class));
        } else if (f.equals(StepEvent.Waited.F) && (isNote || value.has("reached"))) {
            return Optional.of(StrictJson.read(value, VALUE, StepEvent.Waited.class));
        } else if (f.equals(ClientsAwaited.F) && (value.has("pending") || value.has("problems"))) {
            if (!StrictJson.list(value, "problems", String.class).isEmpty()) {
                throw new MalformedEventException(
                        "a progress note must list its clients as objects in \"pending\", found \"problems\"");
            }
            return Optional.of(new ClientsAwaited(StrictJson.list(value, "pending", NemesisEvent.PendingClient.class)));
        }
        Optional<NoteKind> note =
                named(NoteKind.values(), f).filter(kind -> value.has("problems") || !AMBIGUOUS_NOTES.contains(kind));
        if (note.isPresent()) {
            return Optional.of(new Note(note.get(), StrictJson.list(value, "problems", String.class)));
        } else if (isNote) {
            return Optional.of(MissingEvidence.of("a note on the run", "its kind '" + f + "' is not known"));
        }
        // A value with all three fields is meant as Sunder's, so that an unknown phase is an error.
        boolean isFault =
                value.has("id") && value.has("phase") && (FAULT_PHASES.contains(phase) || value.has("targets"));
        return Optional.of(
                isFault
                        ? spelt(StrictJson.read(completed(f, fields), VALUE, FaultEvent.class), value)
                        : new NemesisEvent.Unpaired(f));
    }

    /** Returns the fields of a fault's event as Sunder writes them. A blank description counts as missing. */
    private static ObjectNode completed(String f, ObjectNode value) {
        ObjectNode fields = value.deepCopy();
        Stream.of("trigger", "witness", "note", "error")
                .filter(name -> value.path(name).isString()
                        && value.get(name).asString().isBlank())
                .forEach(fields::remove);
        if (!fields.hasNonNull("witness") && value.path("phase").asString("").equals("witness")) {
            String others = value.propertyStream()
                    .filter(field ->
                            !List.of("id", "phase", "targets", "witness").contains(field.getKey()))
                    .map(field -> field.getKey() + " " + text(field.getValue()))
                    .collect(Collectors.joining(", "));
            fields.put("witness", others.isEmpty() ? "seen" : others);
        }
        List<String> targets = StrictJson.list(value, "targets", JsonNode.class).stream()
                .map(target -> StrictJson.identifier(target, "each of the targets"))
                .toList();
        targets.forEach(fields.putArray("targets")::add);
        if (!fields.hasNonNull("effects") && value.path("phase").asString("").equals("begin")) {
            fields.set("effects", StrictJson.MAPPER.valueToTree(FaultEffects.implied(f, targets)));
        }
        return fields.put("f", f).put("id", StrictJson.identifier(value.path("id"), "id"));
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
