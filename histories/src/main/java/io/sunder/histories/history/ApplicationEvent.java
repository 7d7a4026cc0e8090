package io.sunder.histories.history;

import static io.sunder.histories.history.ApplicationContract.jsonName;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The value of an observer event about the application under test. The events are specified in
 * {@code docs/reference/history-format.md}. Instances are numbered from 1.
 */
public sealed interface ApplicationEvent {
    /** The {@code f} of the events. */
    String F = "application";

    /** Returns the value of the event. */
    Map<String, Object> json();

    /** Returns a description for a timeline. */
    String describe();

    /** A step in the life cycle of an instance. */
    enum InstanceState {
        /** Recorded before the launch. */
        STARTED("started"),
        /** Recorded after the process has ended, as are {@link #STOPPED} and {@link #EXITED}. */
        KILLED("was killed"),
        STOPPED("was stopped"),
        PAUSED("was paused"),
        RESUMED("was resumed"),
        /** The process ended although Sunder did not terminate it. */
        EXITED("exited");

        private final String verb;

        InstanceState(String verb) {
            this.verb = verb;
        }

        /** Returns the predicate of a sentence about the instance, such as {@code was killed}. */
        public String verb() {
            return verb;
        }

        /** Returns whether the instance's process no longer exists. */
        public boolean isTerminal() {
            return this == KILLED || this == STOPPED || this == EXITED;
        }
    }

    /** Distinguishes the results that the application produced from those that it should have produced. */
    enum ResultSet {
        ACTUAL,
        EXPECTED
    }

    /** A change in the state of an instance, with the exit status if it exited by itself. */
    record InstanceChanged(int instance, InstanceState state, OptionalInt status) implements ApplicationEvent {
        public InstanceChanged(int instance, InstanceState state) {
            this(instance, state, OptionalInt.empty());
        }

        @Override
        public Map<String, Object> json() {
            Map<String, Object> json = fields("instance", Map.of("instance", instance, "state", jsonName(state)));
            status.ifPresent(code -> json.put("status", code));
            return json;
        }

        @Override
        public String describe() {
            return "instance " + instance + " " + state.verb()
                    + (status.isPresent() ? " with status " + status.getAsInt() : "");
        }
    }

    /**
     * The end of the wait for the application to process its input. It precedes the read of the actual results.
     *
     * @param offsets for each input partition, the offset below which the application has finished all input
     * @param problem why the application did not catch up; empty if it did
     */
    record CatchUp(Map<String, Long> offsets, Optional<String> problem) implements ApplicationEvent {
        public CatchUp {
            offsets = Collections.unmodifiableMap(new TreeMap<>(offsets));
        }

        /** Returns the event for an application that has finished all of its input. */
        public static CatchUp reached(Map<String, Long> offsets) {
            return new CatchUp(offsets, Optional.empty());
        }

        /** Returns the event for an application that has finished only the input below the offsets. */
        public static CatchUp failed(Map<String, Long> offsets, String problem) {
            return new CatchUp(offsets, Optional.of(problem));
        }

        @Override
        public Map<String, Object> json() {
            Map<String, Object> json = fields("catch-up", Map.of("offsets", offsets));
            problem.ifPresent(text -> json.put("problem", text));
            return json;
        }

        @Override
        public String describe() {
            return "the application " + (problem.isEmpty() ? "caught up, at " : "did not catch up, and is at ")
                    + offsets;
        }
    }

    /**
     * A chunk of results. The results of one output partition are in offset order, and those of a sink in the order in
     * which they were listed.
     *
     * @param last whether this chunk completes the set
     */
    record Results(ResultSet set, List<ApplicationResult> results, boolean last) implements ApplicationEvent {
        private static final int CHUNK_SIZE = 500;

        public Results {
            results = List.copyOf(results);
        }

        /** Splits a complete set of results, which may be empty, into the events to record. */
        public static List<Results> chunks(ResultSet set, List<ApplicationResult> all) {
            List<Results> chunks = new ArrayList<>();
            for (int from = 0; from == 0 || from < all.size(); from += CHUNK_SIZE) {
                int to = Math.min(all.size(), from + CHUNK_SIZE);
                chunks.add(new Results(set, all.subList(from, to), to == all.size()));
            }
            return chunks;
        }

        @Override
        public Map<String, Object> json() {
            List<Map<String, Object>> listed =
                    results.stream().map(ApplicationResult::json).toList();
            return fields("results", Map.of("of", jsonName(set), "last", last, "results", listed));
        }

        @Override
        public String describe() {
            return results.size() + " " + jsonName(set) + " result(s) are recorded";
        }
    }

    /** The failure to obtain a complete set of results. */
    record ResultsUnavailable(ResultSet set, String problem) implements ApplicationEvent {
        @Override
        public Map<String, Object> json() {
            return fields("results-unavailable", Map.of("of", jsonName(set), "problem", problem));
        }

        @Override
        public String describe() {
            return "the " + jsonName(set) + " results are unavailable: " + problem;
        }
    }

    /** Reads an observer event. Returns empty for another {@code f}, and for a kind that this version does not know. */
    static Optional<ApplicationEvent> of(Event event) {
        return event.f().equals(F) ? event.value().flatMap(ApplicationEvent::read) : Optional.empty();
    }

    /** Reads the value of an event. Returns empty for a kind that this version does not know. */
    static Optional<ApplicationEvent> read(JsonNode json) {
        Optional<ResultSet> set = constant(ResultSet.values(), json.path("of"));
        Optional<String> problem =
                json.hasNonNull("problem") ? Optional.of(json.get("problem").asString("")) : Optional.empty();
        return switch (json.path("kind").asString("")) {
            case "instance" ->
                constant(InstanceState.values(), json.path("state"))
                        .map(state -> new InstanceChanged(
                                json.path("instance").asInt(-1),
                                state,
                                json.path("status").asIntOpt()));
            case "catch-up" -> Optional.of(new CatchUp(offsets(json.path("offsets")), problem));
            case "results" ->
                set.map(of -> new Results(
                        of,
                        json.path("results")
                                .valueStream()
                                .map(ApplicationResult::read)
                                .toList(),
                        json.path("last").asBoolean(false)));
            case "results-unavailable" -> set.map(of -> new ResultsUnavailable(of, problem.orElse("")));
            default -> Optional.empty();
        };
    }

    private static Map<String, Long> offsets(JsonNode json) {
        Map<String, Long> offsets = new TreeMap<>();
        json.properties()
                .forEach(field -> offsets.put(field.getKey(), field.getValue().asLong(0)));
        return offsets;
    }

    private static <E extends Enum<E>> Optional<E> constant(E[] all, JsonNode name) {
        return Stream.of(all)
                .filter(one -> jsonName(one).equals(name.asString("")))
                .findFirst();
    }

    private static Map<String, Object> fields(String kind, Map<String, Object> others) {
        Map<String, Object> json = new LinkedHashMap<>(Map.of("kind", kind));
        json.putAll(new TreeMap<>(others));
        return json;
    }
}
