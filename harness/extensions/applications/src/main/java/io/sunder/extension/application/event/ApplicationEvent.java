package io.sunder.extension.application.event;

import static io.sunder.histories.history.ContractJson.jsonName;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.sunder.histories.history.StrictJson.Minimum;
import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import io.sunder.histories.history.event.ApplicationObservation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The value of an observer event about the application under test. The events are listed in
 * {@code docs/contributing/contract/events.md}. Instances are numbered from 1.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
public sealed interface ApplicationEvent extends ApplicationObservation {
    @Override
    default boolean isFrequent() {
        return this instanceof Results || this instanceof InputSent || this instanceof InputRepeated;
    }

    /** A kind of results. */
    enum ResultSet {
        /** The results that the application produced for an output. */
        ACTUAL,
        /** The results that it should have produced for an output. */
        EXPECTED,
        /** The inputs that it rejected, and wrote to an output's dead-letter topics instead. */
        DEAD_LETTERS,
        /** The dead letters of the same input without faults. */
        FAULT_FREE_DEAD_LETTERS,
        /** The records with the id of an input in its other topics. They only explain where a result went. */
        ELSEWHERE
    }

    /** What the sender of an input learned. */
    enum SendState {
        /** Recorded before the input is sent. */
        INVOKED,
        ACKNOWLEDGED,
        /** The application certainly did not accept the input. */
        FAILED,
        UNKNOWN
    }

    /** How an application failed to finish although the cluster served Sunder's own requests. */
    enum Stall {
        /** It had unprocessed input, or was not ready, and did not advance within the time limit. */
        NO_ADVANCE,
        /** An instance exited again and again. */
        KEEPS_EXITING
    }

    /**
     * A change in the state of an instance.
     *
     * @param program the name of its program, if the application has several
     * @param status the exit status, if it exited by itself
     * @param log the last lines of its log, if it exited by itself
     */
    @JsonTypeName("instance")
    record InstanceChanged(
            int instance,
            InstanceState state,
            OptionalInt status,
            Optional<String> program,
            @OmittedIfEmpty List<String> log)
            implements ApplicationEvent, OfInstance {
        public InstanceChanged {
            log = List.copyOf(log);
        }

        public InstanceChanged(int instance, InstanceState state) {
            this(instance, state, OptionalInt.empty(), Optional.empty(), List.of());
        }

        /** Returns a name such as {@code instance 2} or {@code instance 2 (relay)}. */
        public String subject() {
            return "instance " + instance
                    + program.map(name -> " (" + name + ")").orElse("");
        }

        @Override
        public String describe() {
            return subject() + " " + state.verb()
                    + (status.isPresent() ? " with status " + status.getAsInt() : "")
                    + (log.isEmpty() ? "" : "; its log ends with: " + log.get(log.size() - 1));
        }
    }

    /**
     * A step in sending an input by a command or over HTTP. Inputs are sent one at a time, in the order of their
     * numbers.
     *
     * @param key the key by which results are ordered
     * @param detail why the input was not acknowledged
     */
    @JsonTypeName("input")
    record InputSent(long input, SendState state, Optional<String> key, Optional<String> detail)
            implements ApplicationEvent {
        @Override
        public String describe() {
            return "the send of input " + input + " is " + jsonName(state)
                    + detail.map(": "::concat).orElse("");
        }
    }

    /** Announces that an input has the content and the id of an earlier one, so that both have one result. */
    @JsonTypeName("repeat")
    record InputRepeated(long input, long original) implements ApplicationEvent {
        @Override
        public String describe() {
            return "input " + input + " repeats input " + original;
        }
    }

    /**
     * The end of the wait for the application to process its input. It precedes the read of the actual results.
     *
     * @param offsets for each input partition, the offset below which the application has finished all input
     * @param problem why the application did not catch up; empty if it did
     * @param stall present if the problem lies in the application
     * @param settledMs for how long the results were awaited after that; a later one counts as missing
     * @param uncommitted the partitions whose last records the application has fetched, but has not committed
     */
    @JsonTypeName("catch-up")
    record CatchUp(
            Map<String, Long> offsets,
            Optional<String> problem,
            Optional<Stall> stall,
            OptionalLong settledMs,
            @OmittedIfEmpty List<String> uncommitted)
            implements ApplicationEvent {
        public CatchUp {
            offsets = Collections.unmodifiableMap(new TreeMap<>(offsets));
            uncommitted = List.copyOf(uncommitted);
        }

        /** Returns the event for an application that has finished all of its input. */
        public static CatchUp reached(Map<String, Long> offsets) {
            return new CatchUp(offsets, Optional.empty(), Optional.empty(), OptionalLong.empty(), List.of());
        }

        /** Returns the event for an application that has finished only the input below the offsets. */
        public static CatchUp failed(Map<String, Long> offsets, String problem) {
            return new CatchUp(offsets, Optional.of(problem), Optional.empty(), OptionalLong.empty(), List.of());
        }

        /** Returns the event for an application that does not finish on a cluster that responds. */
        public static CatchUp stalled(Stall stall, String problem) {
            return new CatchUp(Map.of(), Optional.of(problem), Optional.of(stall), OptionalLong.empty(), List.of());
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
     * @param output the position of the output in the contract, from 0
     * @param last whether this chunk completes the set
     */
    @JsonTypeName("results")
    record Results(
            @JsonProperty("of") ResultSet set,
            @JsonProperty(defaultValue = "0") @Minimum(0) int output,
            List<ApplicationResult> results,
            @JsonProperty(defaultValue = "false") boolean last)
            implements ApplicationEvent {
        private static final int CHUNK_SIZE = 500;

        public Results {
            results = List.copyOf(results);
        }

        /** Splits a complete set of results, which may be empty, into the events to record. */
        public static List<Results> chunks(ResultSet set, int output, List<ApplicationResult> all) {
            List<Results> chunks = new ArrayList<>();
            for (int from = 0; from == 0 || from < all.size(); from += CHUNK_SIZE) {
                int to = Math.min(all.size(), from + CHUNK_SIZE);
                chunks.add(new Results(set, output, all.subList(from, to), to == all.size()));
            }
            return chunks;
        }

        @Override
        public String describe() {
            return results.size() + " " + jsonName(set) + " result(s) are recorded";
        }
    }

    /** The failure to obtain a complete set of results. */
    @JsonTypeName("results-unavailable")
    record ResultsUnavailable(
            @JsonProperty("of") ResultSet set,
            @JsonProperty(defaultValue = "0") @Minimum(0) int output,
            String problem) implements ApplicationEvent {

        @Override
        public String describe() {
            return "the " + jsonName(set) + " results are unavailable: " + problem;
        }
    }
}
