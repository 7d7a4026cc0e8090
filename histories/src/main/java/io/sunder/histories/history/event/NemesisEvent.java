package io.sunder.histories.history.event;

import static io.sunder.histories.history.ContractJson.jsonName;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/** An event of the process {@code nemesis}: a phase of a fault, or a note on the run. */
public sealed interface NemesisEvent extends RunEvent
        permits FaultEvent,
                StepEvent,
                MissingEvidence,
                NemesisEvent.Note,
                NemesisEvent.ClientsAwaited,
                NemesisEvent.HarnessPause,
                NemesisEvent.TraceCompleted,
                NemesisEvent.Unpaired {
    /** The last event of a history whose header declares it. */
    Note END = new Note(NoteKind.END_OF_HISTORY, List.of());

    /** The subject of a {@link Note}. */
    enum NoteKind {
        /** The cluster could not be restored before the final read. */
        RECOVERY,
        /** The cluster has recovered, so stalls are measured from here. */
        RECOVERED,

        /** The run was stopped early, perhaps before some faults were injected. */
        STOPPED,
        /** The run did not reach something that its scenario was meant to test. */
        UNTESTED,
        /** Settings of the scenario are not in effect. */
        NOT_IN_EFFECT,
        /** The history is complete. */
        END_OF_HISTORY,
        /** The cluster never became ready. */
        NEVER_READY,
        /** A client of the workload or an external client program has failed. */
        CLIENT,
        /** A tool whose log was imported has itself reported a problem. */
        ALARM,
        /** A caveat about the run that does not affect the verdict. */
        WARNING
    }

    /** A note on the run, with a text for each problem. */
    record Note(NoteKind kind, List<String> problems) implements NemesisEvent {
        public Note {
            problems = List.copyOf(problems);
        }

        @Override
        public String f() {
            return jsonName(kind);
        }
    }

    /** The run has stopped waiting for its clients. The listed ones had not advanced since the cluster recovered. */
    record ClientsAwaited(List<PendingClient> pending) implements NemesisEvent {
        static final String F = "progress";

        public ClientsAwaited {
            pending = List.copyOf(pending);
        }

        @Override
        public String f() {
            return F;
        }
    }

    /**
     * A client that has not advanced.
     *
     * @param reads whether it is a consumer or a group
     * @param steps the partitions in which it has not advanced, or the transactional id under which it has not
     *     committed
     */
    record PendingClient(String name, boolean reads, List<String> steps) {
        private static final int MAX_LISTED_STEPS = 12;

        public PendingClient {
            steps = List.copyOf(steps);
        }

        /** Returns a text such as {@code consumer 2 (orders-1)}. */
        public String describe() {
            int listed = Math.min(steps.size(), MAX_LISTED_STEPS);
            String more = listed < steps.size() ? " and " + (steps.size() - listed) + " more" : "";
            return steps.isEmpty() ? name : name + " (" + String.join(", ", steps.subList(0, listed)) + more + ")";
        }
    }

    /** A pause of the harness, in nanoseconds since start. The cluster is not responsible for inactivity during it. */
    record HarnessPause(
            long from,
            long to,

            @JsonProperty(value = "by", defaultValue = "\"the harness was paused\"")
            String cause) implements NemesisEvent {
        static final String F = "harness";

        @Override
        public String f() {
            return F;
        }
    }

    /** The protocol trace is complete, and its content has this checksum, such as {@code crc32c:0a1b2c3d}. */
    record TraceCompleted(String checksum) implements NemesisEvent {
        public static final String F = "trace";

        @Override
        public String f() {
            return F;
        }
    }

    /** An event of another tool. It has no id or no known phase, so it neither proves nor allows anything. */
    record Unpaired(String f) implements NemesisEvent {}
}
