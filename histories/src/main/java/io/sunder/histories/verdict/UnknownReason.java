package io.sunder.histories.verdict;

import static io.sunder.histories.history.Guarantee.AVAILABILITY;
import static io.sunder.histories.history.Guarantee.DURABILITY;
import static io.sunder.histories.history.Guarantee.NO_DUPLICATES;
import static io.sunder.histories.history.Guarantee.PROCESSING;

import io.sunder.histories.history.Guarantee;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/**
 * One reason why a history cannot be reported as valid even if it contains no violation.
 *
 * <p>Base decisions on {@link #kind()} or {@link #category()}. The message is for people, and its wording may change.
 *
 * @param kind the type of the reason
 * @param message a one-line description, for example {@code final read incomplete: orders-0 reached 40 of 64}
 * @param guarantees the guarantees that it leaves undecided; none if they held in what little the run has tested
 * @param unreadPartitions the partitions that were not read to their end, if that is the reason; otherwise none
 */
public record UnknownReason(Kind kind, String message, List<Guarantee> guarantees, List<String> unreadPartitions) {
    public UnknownReason {
        guarantees = List.copyOf(guarantees);
        unreadPartitions = List.copyOf(unreadPartitions);
    }

    /** Creates a reason that is not about the read of certain partitions. */
    public UnknownReason(Kind kind, String message, List<Guarantee> guarantees) {
        this(kind, message, guarantees, List.of());
    }

    /** Returns the reason that some partitions were not read to their end. */
    public static UnknownReason unread(Kind kind, String message, Collection<String> partitions) {
        return new UnknownReason(kind, message, kind.guarantees, List.copyOf(partitions));
    }

    /** Creates a reason that leaves the usual guarantees of its kind undecided. */
    public UnknownReason(Kind kind, String message) {
        this(kind, message, kind.guarantees);
    }

    /** A group of kinds that call for the same response. */
    public enum Category {
        /** The run tested too little. This does not indicate a problem in the cluster or in Sunder. */
        VACUOUS,
        /** The cluster did not start, did not recover, or could not be written to or read. It may have a bug. */
        CLUSTER,
        /** The machine may have been too slow, or may have terminated a node. */
        MACHINE,
        /** The history lacks evidence that a verdict requires, and does not show why. */
        MISSING_EVIDENCE,
        /** Sunder, or a program that it ran, failed. This says nothing about the cluster. */
        HARNESS
    }

    /** The type of a reason. Each kind belongs to one {@link Category}. */
    public enum Kind {
        /** A required fault has no witness, that is, no evidence that it took effect. */
        FAULT_WITHOUT_EFFECT(Category.VACUOUS),
        /** Fewer than half of the optional faults have a witness. */
        TOO_FEW_EFFECTIVE_FAULTS(Category.VACUOUS),
        /** No send was acknowledged before the last fault ended, so the faults had no record to act on. */
        NOTHING_ACKNOWLEDGED_BEFORE_HEAL(Category.VACUOUS),
        /** Too little of a rate that the user wrote was offered, and no outage explains that. */
        RATE_NOT_OFFERED(Category.VACUOUS),
        /** A setting of the scenario is unknown to its target or client, or another value is in force. */
        SETTING_NOT_IN_EFFECT(Category.VACUOUS),
        /** The scenario asks for compaction or a short retention, which removed no record. */
        NOTHING_CLEANED(Category.VACUOUS),
        /** The workload has no witness, such as a read that a follower served. */
        WORKLOAD_NOT_EXERCISED(Category.VACUOUS),
        /** No record of a tiered topic was read from the remote store. */
        NO_REMOTE_READ(Category.VACUOUS),
        /** The run did not reach a state that its scenario is about, such as the last epoch of a producer. */
        STATE_NOT_REACHED(Category.VACUOUS),
        /** No result was expected of the application, or it received no input before the last fault ended. */
        APPLICATION_NOT_TESTED(Category.VACUOUS, PROCESSING),
        /** The application did not finish its input after the last heal. */
        APPLICATION_NOT_CAUGHT_UP(Category.CLUSTER, PROCESSING),
        /** The actual or the expected results of the application could not be obtained. */
        RESULTS_UNAVAILABLE(Category.HARNESS, NO_DUPLICATES, PROCESSING),
        /** Nothing is wrong with the history, but no guarantee has held in it, because nothing could be compared. */
        NOTHING_COMPARED(Category.VACUOUS),
        /** The run was stopped before the end of its schedule. */
        STOPPED_EARLY(Category.VACUOUS),
        /** The cluster did not become ready, so no workload ran. */
        CLUSTER_NOT_READY(Category.CLUSTER, AVAILABILITY),
        /** The cluster had not recovered when the final read started, or failed the requests that heal a fault. */
        NOT_RECOVERED(Category.CLUSTER, AVAILABILITY),
        /** Fewer sends were acknowledged than the history's header requires (by default, one). */
        TOO_FEW_ACKNOWLEDGED(Category.CLUSTER, AVAILABILITY),
        /** No poll succeeded or, if producers were not recorded, none returned a record. */
        NO_SUCCESSFUL_POLL(Category.CLUSTER),
        /** No client fetched the end offsets after the last heal and then read from the beginning. */
        NO_FINAL_READ(Category.CLUSTER, DURABILITY),
        /** The final read omitted a partition, or did not reach its end offset. */
        INCOMPLETE_FINAL_READ(Category.CLUSTER, DURABILITY),
        /** A client read a partition again from the beginning, and did not reach records that were read earlier. */
        INCOMPLETE_REREAD(Category.CLUSTER, DURABILITY),
        /** A client or partition stalled after the last heal, but a timeout or the machine may explain that. */
        STALLED(Category.CLUSTER, AVAILABILITY),
        /** A node was still starting, or a replica still advanced, when the wait for recovery reached its limit. */
        STILL_RECOVERING(Category.MACHINE, AVAILABILITY),
        /** The cluster recovered and was read, but clients stalled while leaders missed their heartbeats. */
        MISSED_HEARTBEATS(Category.MACHINE, AVAILABILITY),
        /** A node exited, and the machine or an earlier fault may be the cause. */
        NODE_EXITED(Category.MACHINE, AVAILABILITY),
        /**
         * Evidence that the history declares is absent or damaged, a run has lost some, or a reader has skipped, cut or
         * guessed some. The requirements can waive this reason, and no other.
         */
        EVIDENCE_MISSING(Category.MISSING_EVIDENCE),
        /** The tool that wrote an imported log reported a problem itself. */
        VERIFIER_ALARM(Category.CLUSTER, Guarantee.values()),
        /** Records were sent and read, but no value is on both sides. They are probably written in different forms. */
        NO_COMMON_VALUE(Category.MISSING_EVIDENCE, DURABILITY),
        /** Acknowledged records were never consumed, and no consumer read past them. */
        UNREAD_RECORDS(Category.MISSING_EVIDENCE, DURABILITY),
        /** Acknowledged records were read, but not after the last fault that could have lost them. */
        NOT_READ_AFTER_FAULT(Category.MISSING_EVIDENCE, DURABILITY),
        /** An anomaly is legal only if something happened, such as an election, that the history does not record. */
        UNDECIDED_ANOMALY(Category.MISSING_EVIDENCE),
        /** The writes of the user's own clients could not be checked, met no fault, or never came. */
        CLIENTS_NOT_CHECKED(Category.MISSING_EVIDENCE, DURABILITY, NO_DUPLICATES),
        /**
         * A guarantee is written in the requirements, but the run has no evidence on which all of it could be checked.
         */
        REQUIREMENT_NOT_CHECKED(Category.MISSING_EVIDENCE),
        /** The evidence does not show whether a follower stayed within a limit of the scenario. */
        LIMIT_NOT_MEASURED(Category.MISSING_EVIDENCE, AVAILABILITY),
        /** The history does not record the heal of a fault. */
        FAULT_NOT_HEALED(Category.HARNESS),
        /** Injecting or healing a fault failed, or took so long that the fault lasted much longer than asked. */
        FAULT_FAILED(Category.HARNESS),
        /** A client of the workload or an external client program failed, or its output was invalid. */
        CLIENT_FAILED(Category.HARNESS, Guarantee.values()),
        /** A checker threw an exception. This is a bug in Sunder. */
        CHECKER_CRASHED(Category.HARNESS);

        private final Category category;

        @SuppressWarnings("ImmutableEnumChecker") // the list is immutable
        private final List<Guarantee> guarantees;

        Kind(Category category, Guarantee... guarantees) {
            this.guarantees = List.of(guarantees);
            this.category = category;
        }

        /** Returns the category of this kind. */
        public Category category() {
            return category;
        }

        /** Returns the name used in {@code verdict.json}, for example {@code checker-crashed}. */
        public String json() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the category of this reason's kind. */
    public Category category() {
        return kind.category();
    }

    /** Returns the message. */
    @Override
    public String toString() {
        return message;
    }
}
