package io.sunder.histories.verdict;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;

/** The anomalies that the checkers of this module know, in the order in which reports list them. */
public enum AnomalyKind {
    LOST_WRITE("lost-write", "an acknowledged record that no reader saw although readers went past it"),
    VANISHED_READ("vanished-read", "a record that was read and that a later complete read does not have"),
    INCONSISTENT_OFFSETS("inconsistent-offsets", "two values at one offset"),
    DUPLICATE("duplicate", "one value at two offsets"),
    PHANTOM("phantom", "a value that was read and never sent"),
    G1A("G1a", "a value that was read although its send failed or its transaction aborted"),
    PRECOMMITTED_READ("precommitted-read", "a value that was read before its transaction's commit was requested"),
    TORN_TXN("torn-txn", "a transaction of which some writes are visible and others are missing"),
    POLL_SKIP("poll-skip", "a reader passed over a visible record between two polls"),
    INT_POLL_SKIP("int-poll-skip", "a reader passed over a visible record within one poll"),
    NONMONOTONIC_POLL("nonmonotonic-poll", "a reader went back between two polls"),
    INT_NONMONOTONIC_POLL("int-nonmonotonic-poll", "offsets go back within one poll"),
    LOST_COMMIT("lost-commit", "a member of a group started a partition below what the group had committed"),
    GROUP_SKIP("group-skip", "a group went past a visible record that none of its members received"),
    TWICE_PROCESSED("twice-processed", "a record that two committed transactions of a group consumed"),
    LOST_PROCESSING("lost-processing", "a group's transactions went past a record that none of them consumed"),
    COMMIT_AHEAD("commit-ahead", "a commit beyond what the group had been given"),
    NONMONOTONIC_SEND("nonmonotonic-send", "acknowledged offsets of one client go back"),
    INT_NONMONOTONIC_SEND("int-nonmonotonic-send", "offsets go back within one operation that sent several records"),
    INT_SEND_SKIP("int-send-skip", "another client's record lies between two of one transaction"),
    REALTIME_REORDER("realtime-reorder", "a later send got a smaller offset than one acknowledged before it began"),
    END_OFFSET_REGRESSION("end-offset-regression", "end offsets seen by one client go back"),
    STALE_END_OFFSET("stale-end-offset", "an end offset that does not cover a record acknowledged before"),
    G0("G0", "a dependency cycle of transactions, through writes only"),
    G0_PROCESS("G0-process", "a G0 cycle that needs the order within one client"),
    G0_REALTIME("G0-realtime", "a G0 cycle that needs the order in real time"),
    G1C("G1c", "a dependency cycle of transactions, through reads and possibly writes"),
    G1C_PROCESS("G1c-process", "a G1c cycle that needs the order within one client"),
    G1C_REALTIME("G1c-realtime", "a G1c cycle that needs the order in real time"),
    G_SINGLE("G-single", "a cycle of transactions in which one read missed a later write"),
    G_SINGLE_PROCESS("G-single-process", "a G-single cycle that needs the order within one client"),
    G_SINGLE_REALTIME("G-single-realtime", "a G-single cycle that needs the order in real time"),
    G2("G2", "a cycle of transactions in which several reads missed later writes"),
    G2_PROCESS("G2-process", "a G2 cycle that needs the order within one client"),
    G2_REALTIME("G2-realtime", "a G2 cycle that needs the order in real time"),
    HIGH_WATERMARK_REGRESSION("high-watermark-regression", "a replica's high watermark goes back without its restart"),
    COMMITTED_TRUNCATION("committed-truncation", "a replica no longer has what it had shown below its high watermark"),
    REPLICA_DIVERGENCE("replica-divergence", "two replicas differ at an offset below both high watermarks"),
    EPOCH_REGRESSION("epoch-regression", "leader epochs in a replica's log go back"),
    EPOCH_FORK("epoch-fork", "one leader epoch with two leaders"),
    UNSEEN("unseen", "an acknowledged record that nobody read, and no reader went past it"),
    LEGAL_LOSS("legal-loss", "an acknowledged record that was lost as the contract allows"),
    REDELIVERY("redelivery", "a record delivered again as the contract allows");

    private final String json;
    private final String meaning;

    AnomalyKind(String json, String meaning) {
        this.json = json;
        this.meaning = meaning;
    }

    /** The name used in files, for instance {@code lost-write}. */
    public String json() {
        return json;
    }

    /** The kind with that name in files, if there is one. */
    public static Optional<AnomalyKind> named(String json) {
        return Arrays.stream(values()).filter(kind -> kind.json.equals(json)).findFirst();
    }

    /** One phrase for people. */
    public String meaning() {
        return meaning;
    }

    /** Whether it is about a record that was acknowledged and never read. */
    public boolean losesAcknowledged() {
        return this == LOST_WRITE || this == LEGAL_LOSS || this == UNSEEN;
    }

    /** Whether a log that got shorter can bring it about. */
    public boolean followsTruncation() {
        return losesAcknowledged()
                || EnumSet.of(
                                VANISHED_READ,
                                INCONSISTENT_OFFSETS,
                                TORN_TXN,
                                END_OFFSET_REGRESSION,
                                HIGH_WATERMARK_REGRESSION,
                                COMMITTED_TRUNCATION,
                                REPLICA_DIVERGENCE)
                        .contains(this);
    }

    /** What an anomaly means under the contract, the gravest last. */
    public enum AnomalyClass {
        /** Worth knowing, never wrong. */
        NOTE,
        /** Would be wrong under a stricter contract; a clause of this one allows it. */
        ALLOWED,
        /** Breaks a promise. */
        VIOLATION;

        /** The word used in files. */
        public String json() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
