package io.sunder.histories.verdict;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;

/** What stood in the way at one moment of an {@link Outage}. The names and components are those in a verdict's JSON. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
public sealed interface OutageCause {

    /** The evidence shows no obstacle. */
    @JsonTypeName("not-known")
    record NotKnown() implements OutageCause {}

    /** The controller has no leader for the partition. */
    @JsonTypeName("no-leader")
    record NoLeader() implements OutageCause {}

    /** The leader is dead or paused, and has not been replaced. */
    @JsonTypeName("leader-stopped")
    record LeaderStopped(int broker, boolean paused) implements OutageCause {}

    /** The ISR has fewer members than {@code min.insync.replicas}. */
    @JsonTypeName("below-min-isr")
    record BelowMinIsr(int minimum) implements OutageCause {}

    /** The high watermark waits for followers that the leader treats as members of the ISR. */
    @JsonTypeName("follower")
    record FollowerWait(List<Integer> brokers, Standing standing) implements OutageCause {}

    /** The state of a follower for which the high watermark waits. */
    enum Standing {
        /** It is in the ISR, and has not fetched up to the end of the log. */
        BEHIND,
        /** It is in the ISR, and is dead or paused. */
        STOPPED,
        /** It is in the ISR, and a fault blocks its link to the leader. */
        CUT_OFF,
        /** Its removal from the ISR was requested or committed, but the leader has not learned of the result. */
        LEAVING,
        /** The leader has proposed it for the ISR, and has not learned of the result. */
        JOINING
    }

    /**
     * The high watermark waits for a follower outside the ISR. Kafka does so if the broker is not fenced, and was
     * caught up within {@code replica.lag.time.max.ms} ({@code Partition.maybeIncrementLeaderHW}).
     *
     * @param caughtUpMs when it was last caught up, to a tenth of a second
     */
    @JsonTypeName("follower-outside-isr")
    record OutsiderWait(int broker, long caughtUpMs, long lagTimeMs) implements OutageCause {}

    /** The link between the client and the leader is blocked, or holds or has lost a request or its response. */
    @JsonTypeName("leader-unreachable")
    record Unreachable(int broker) implements OutageCause {}

    /** The client's last request for the partition went to another broker than its leader. */
    @JsonTypeName("wrong-leader")
    record WrongLeader(int asked, int leader) implements OutageCause {}

    /**
     * The client's last request got an error, from the broker that serves it or, if it is {@code injected}, from a
     * fault.
     */
    @JsonTypeName("error")
    record ErrorResponse(int broker, String error, boolean injected) implements OutageCause {}

    /** The leader has the client's request, and does not answer it. */
    @JsonTypeName("no-answer")
    record NoAnswer(int broker) implements OutageCause {}

    /** A broker answers the requests on a connection in order, and the first one waits for another partition. */
    @JsonTypeName("other-partition")
    record OtherPartition(String partition, OutageCause cause) implements OutageCause {}

    /** The client sends no request for the partition, and its last coordinator is stopped, silent or returns errors. */
    @JsonTypeName("coordinator")
    record CoordinatorWait(int broker) implements OutageCause {}

    /** The record lies above the last stable offset, which an open transaction holds back. */
    @JsonTypeName("open-transaction")
    record OpenTransaction() implements OutageCause {}

    /** These controllers are dead or paused. If the others are no {@code majority}, every election fails. */
    @JsonTypeName("controllers-stopped")
    record ControllersStopped(List<Integer> controllers, boolean majority) implements OutageCause {}

    /** The quorum went through this many epochs in which no leader appeared. */
    @JsonTypeName("failed-elections")
    record FailedElections(int epochs) implements OutageCause {}
}
