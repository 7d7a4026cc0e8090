package io.sunder.histories.check;

import io.sunder.histories.history.Event;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.histories.verdict.Verdict.FaultSummary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/**
 * The faults of a run, from the nemesis rows:
 * {@code {"id":"f1","targets":["2>1"],"phase":"begin|witness|end", "witness":"81234 bytes swallowed"}}. A witness
 * counts if it came before the fault's end or with it; the last one counts, since it has seen most. An id that begins
 * again after its end is another fault. An {@code error} on a begin or end row says that the fault could not strike
 * wholly or could not be healed. Rows without an id and a phase, as other tools write them, tell of no fault that could
 * be paired or that shows its effect: they are counted, and neither prove nor excuse anything.
 *
 * <p>A row {@code recovery} with {@code {"phase":"note","problems":["broker-2 ended by itself"]}} is no fault: it tells
 * what was still wrong before the final read. A row {@code stopped} of the same form tells that somebody ended the run
 * early, and {@code never-ready} that the cluster did not start to serve.
 * A row {@code harness} with {@code from} and {@code to} tells that the harness itself stood still.
 */
public final class Faults {
    /**
     * A fault as the nemesis told it.
     *
     * @param beginIndex index of the event that began it
     * @param beginTime nanoseconds since start
     * @param endIndex index of the event that healed it, if it was healed
     * @param endTime nanoseconds since start, if it was healed
     * @param optional whether the run may do without it
     * @param witness proof that it took effect
     * @param witnessTime when that was first written, nanoseconds since start; if it was before the end
     * @param effects what it does to whom
     * @param problem why it could not strike wholly or could not be healed, if so
     */
    public record RecordedFault(
            String id,
            String kind,
            List<String> targets,
            long beginIndex,
            long beginTime,
            OptionalLong endIndex,
            OptionalLong endTime,
            boolean optional,
            Optional<String> witness,
            OptionalLong witnessTime,
            FaultEffects effects,
            Optional<String> problem) {
        public RecordedFault {
            targets = List.copyOf(targets);
        }

        /** Its id, kind and targets: {@code f1 (kill broker-2)}. */
        public String words() {
            return id + " (" + FaultSummary.what(kind, targets) + ")";
        }

        RecordedFault withWitness(String proof, long time) {
            return new RecordedFault(
                    id,
                    kind,
                    targets,
                    beginIndex,
                    beginTime,
                    endIndex,
                    endTime,
                    optional,
                    Optional.of(proof),
                    witnessTime.isPresent() ? witnessTime : OptionalLong.of(time),
                    effects,
                    problem);
        }

        FaultSummary summary() {
            return new FaultSummary(id, kind, targets, beginTime, endTime, optional, witness);
        }

        /** Whether it surely took effect: one that the run can do without, and that nothing shows to have struck, did nothing. */
        public boolean struck() {
            return witness.isPresent() || !optional;
        }

        /** Whether it was active at some time between two times, nanoseconds since start. */
        public boolean activeBetween(long from, long to) {
            return beginTime <= to && endTime.orElse(Long.MAX_VALUE) >= from;
        }
    }

    /** Kind of the row that tells how the cluster recovered. */
    private static final String RECOVERY = "recovery";

    private static final String STOPPED = "stopped";
    private static final String CLIENT = "client";

    private static final String NEVER_READY = "never-ready";
    /** Kind of the row that tells that the harness itself stood still. */
    private static final String HARNESS = "harness";
    /** So long after the heal a client may learn that it was taken for dead. */
    public static final long LEARNS_NANOS = 10_000_000_000L;

    private final List<RecordedFault> ended = new ArrayList<>();
    private final Map<String, RecordedFault> active = new LinkedHashMap<>();
    private final List<String> strayProblems = new ArrayList<>();
    private final Map<String, Integer> unpaired = new LinkedHashMap<>();
    private final List<String> recoveryProblems = new ArrayList<>();
    private final List<String> stopped = new ArrayList<>();
    private final List<String> clientProblems = new ArrayList<>();
    private final List<String> neverReady = new ArrayList<>();
    private final List<Standstill> standstills = new ArrayList<>();

    /**
     * A time in which the harness did nothing, so that nothing that is missing from it is the cluster's doing.
     *
     * @param from nanoseconds since start
     * @param by in words, what stopped it
     */
    public record Standstill(long from, long to, String by) {}

    /** Takes a row; returns whether a fault began or ended with it. */
    boolean row(Event event) {
        JsonNode value = event.value().orElse(null);
        if (value == null || !value.isObject()) {
            return unpaired(event);
        }
        if (event.f().equals(RECOVERY) || event.f().equals(STOPPED)) {
            words(value.path("problems")).stream()
                    .filter(problem -> !problem.isBlank())
                    .forEach((event.f().equals(STOPPED) ? stopped : recoveryProblems)::add);
            return false;
        }
        if (event.f().equals(CLIENT) && value.has("problems")) {
            clientProblems.addAll(words(value.path("problems")));
            return false;
        }
        if (event.f().equals(NEVER_READY)) {
            neverReady.addAll(words(value.path("problems")));
            return false;
        }
        if (event.f().equals(HARNESS) && value.path("from").isIntegralNumber()) {
            standstills.add(new Standstill(
                    value.path("from").asLong(0),
                    value.path("to").asLong(event.time()),
                    value.path("by").asString("the harness stood still")));
            return false;
        }
        if (!value.hasNonNull("id") || !value.hasNonNull("phase")) {
            return unpaired(event);
        }
        String id = value.get("id").asString("");
        switch (value.path("phase").asString("")) {
            case "begin" -> begin(id, event, value);
            case "witness" -> {
                active.computeIfPresent(id, (i, fault) -> fault.withWitness(proof(value), event.time()));
                return false;
            }
            case "end" -> end(id, event, value);
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean unpaired(Event event) {
        unpaired.merge(event.f(), 1, Integer::sum);
        return false;
    }

    private void begin(String id, Event event, JsonNode value) {
        RecordedFault before = active.remove(id);
        if (before != null) {
            ended.add(before); // it was never healed; it stays in the record as such
        }
        RecordedFault begun = new RecordedFault(
                id,
                event.f(),
                words(value.path("targets")),
                event.index(),
                event.time(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                value.path("optional").asBoolean(false),
                given(value.path("witness")),
                OptionalLong.empty(),
                FaultEffects.of(event.f(), words(value.path("targets")), value.path("does")),
                given(value.path("error")));
        active.put(id, begun);
    }

    private void end(String id, Event event, JsonNode value) {
        RecordedFault begun = active.remove(id);
        Optional<String> error = given(value.path("error"));
        if (begun == null) {
            error.ifPresent(
                    text -> strayProblems.add(id + " (" + event.f() + "), which never began, went wrong: " + text));
            return;
        }
        ended.add(new RecordedFault(
                id,
                begun.kind(),
                begun.targets().isEmpty() ? words(value.path("targets")) : begun.targets(),
                begun.beginIndex(),
                begun.beginTime(),
                OptionalLong.of(event.index()),
                OptionalLong.of(event.time()),
                begun.optional(),
                given(value.path("witness")).or(begun::witness),
                begun.witnessTime(),
                begun.effects(),
                both(begun.problem(), error)));
    }

    /** What both rows of a fault complain of, said once. */
    private static Optional<String> both(Optional<String> first, Optional<String> second) {
        if (first.isEmpty() || second.isEmpty() || first.equals(second)) {
            return first.or(() -> second);
        }
        return Optional.of(first.get() + "; " + second.get());
    }

    /** The text of a field that a row may bring along. */
    private static Optional<String> given(JsonNode field) {
        boolean blank = field.isString() && field.asString().isBlank();
        if (field.isMissingNode() || field.isNull() || blank) {
            return Optional.empty();
        }
        return Optional.of(field.isString() ? field.asString() : field.toString());
    }

    /** What a row of phase witness says: its witness field, else all that it holds beyond id, phase and targets. */
    private static String proof(JsonNode value) {
        Optional<String> given = given(value.path("witness"));
        if (given.isPresent()) {
            return given.get();
        }
        List<String> rest = new ArrayList<>();
        value.properties().forEach(field -> {
            if (!List.of("id", "phase", "targets", "witness").contains(field.getKey())) {
                JsonNode content = field.getValue();
                rest.add(field.getKey() + " " + (content.isString() ? content.asString() : content.toString()));
            }
        });
        return rest.isEmpty() ? "seen" : String.join(", ", rest);
    }

    /** A list of words, or the one word that stands in its place. */
    private static List<String> words(JsonNode found) {
        List<String> words = new ArrayList<>();
        if (found.isArray()) {
            found.forEach(word -> words.add(word.isString() ? word.asString() : word.toString()));
        } else if (found.isValueNode() && !found.isNull()) {
            words.add(found.asString());
        }
        return words;
    }

    /** What went wrong with ends that no begin belongs to: {@code f1 (kill), which never began, went wrong: no shell}. */
    public List<String> strayProblems() {
        return List.copyOf(strayProblems);
    }

    /** How many rows of the nemesis there are that tell of no fault, by their {@code f}. */
    public Map<String, Integer> unpaired() {
        return Collections.unmodifiableMap(unpaired);
    }

    /** What was still wrong with the cluster before the final read. */
    public List<String> recoveryProblems() {
        return List.copyOf(recoveryProblems);
    }

    /** What went wrong with the user's programs: rows {@code client}, in the form of {@code recovery}. */
    List<String> clientProblems() {
        return List.copyOf(clientProblems);
    }

    /** What was missing of a cluster that never got ready. */
    List<String> neverReady() {
        return List.copyOf(neverReady);
    }

    /** When the harness itself stood still. */
    public List<Standstill> standstills() {
        return List.copyOf(standstills);
    }

    /** That somebody ended the run early, and what had not begun. */
    public List<String> stopped() {
        return List.copyOf(stopped);
    }

    /**
     * Whether since a time a client may have been out of touch with a node, or have stood still itself. A group puts
     * such members out and gives their keys away, even the only member's, who gets them back at what was committed.
     */
    boolean silencedSince(long time) {
        return active.values().stream().anyMatch(Faults::silences)
                || ended.stream()
                        .filter(Faults::silences)
                        .anyMatch(fault -> time <= fault.endTime().orElse(fault.beginTime()) + LEARNS_NANOS)
                || standstills.stream().anyMatch(still -> time <= still.to() + LEARNS_NANOS);
    }

    /** Whether somebody who talks to any node may get no answer for a while. */
    private static boolean silences(RecordedFault fault) {
        return fault.effects().any(Effect.PARTS, Effect.DEAFENS, Effect.ENDS, Effect.SHUTS_DOWN, Effect.STILLS);
    }

    /** All faults in the order in which they began. */
    public List<RecordedFault> all() {
        List<RecordedFault> all = new ArrayList<>(ended);
        all.addAll(active.values());
        all.sort((a, b) -> Long.compare(a.beginIndex(), b.beginIndex()));
        return all;
    }
}
