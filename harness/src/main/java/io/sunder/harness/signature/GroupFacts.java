package io.sunder.harness.signature;

import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.Provenance.ChangedSetting;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;

/** Derives why a group lost a commit or stalled, from its rebalances and its partition of the offsets topic. */
final class GroupFacts {
    private final ViolatedPartition partition;
    private final HistoryIndex history;
    private final TraceFacts trace;

    GroupFacts(ViolatedPartition partition, TraceFacts trace) {
        this.partition = partition;
        this.history = partition.history();
        this.trace = trace;
    }

    /** Returns the facts of a violation, if the state of the group explains it. */
    Optional<Set<Fact>> of(Violation violation) {
        String name = partition.index().name();
        Optional<String> blocked = history.progress().stableOffsets().orphanedOffsetsPartition();
        return switch (violation.kind()) {
            case HANGING_TRANSACTION -> blocked.filter(name::equals).map(this::ofMissingMarker);
            case NO_PROGRESS ->
                isStallOfGroup(violation)
                        ? blocked.map(this::ofMissingMarker)
                                .or(() -> trace.ofObsoleteEpoch(name, violation, epochAt(violation.lastEvent())))
                                .or(this::ofEmptyUpgrade)
                                .or(this::ofMissingOwner)
                        : Optional.empty();
            case LOST_COMMIT -> ofLostCommit(name, violation);
            case TWICE_PROCESSED ->
                trace.skippedOffsetMarkers()
                        .ofTwiceProcessed(name, violation)
                        .or(() -> new StaleAssignments(partition, trace).ofTwiceProcessed(violation));
            case GROUP_SKIP ->
                trace.ofObsoleteOffset(name, violation)
                        .or(() -> Optional.of(Set.of(Fact.COMMITTED_BEFORE_RETURNED))
                                .filter(any -> wasInOpenPoll(violation)))
                        .or(() -> Optional.of(Set.of(Fact.ADDED_PARTITION_STARTED_LATE))
                                .filter(any -> wasAdded() && precedesStartOfShareGroup(violation)));
            case NONMONOTONIC_POLL -> trace.ofObsoleteOffset(name, violation);
            case LOST_PROCESSING -> trace.ofObsoleteOffset(name, violation).or(() -> ofSkippedAbort(name, violation));
            default -> Optional.empty();
        };
    }

    /** The group must have continued exactly where an aborted transaction that consumed the record had stopped. */
    private Optional<Set<Fact>> ofSkippedAbort(String name, Violation violation) {
        return partition.index().groups().stream()
                .flatMap(group -> group.consumptions().stream()
                        .filter(next -> history.transactions().completed(next.transaction()) == violation.lastEvent())
                        .filter(next -> group.consumptions().stream()
                                .anyMatch(skipped ->
                                        skipped.from() <= violation.offset() && skipped.to() == next.from())))
                .flatMap(next -> trace.skippedOffsetMarkers().ofLostProcessing(name, next.from(), violation).stream())
                .findFirst();
    }

    private Optional<Set<Fact>> ofLostCommit(String name, Violation violation) {
        if (trace.hasOvertakenCommit(name, violation)) {
            return Optional.of(Set.of(Fact.REPLACED_BY_DELAYED_COMMIT));
        }
        return trace.hasTruncatedCommit(name, violation)
                ? Optional.of(Set.of(Fact.ACKNOWLEDGED_AS_FOLLOWER))
                : trace.ofObsoleteOffset(name, violation)
                        .or(() -> trace.skippedOffsetMarkers().ofLostCommit(name, violation))
                        .or(() -> Optional.of(Set.of(Fact.FIRST_OFFSETS_IN_TRANSACTION))
                                .filter(any -> lostOnlyCommit(violation)));
    }

    /** Returns whether a group without members has no offset, although its only commit was that of a transaction. */
    private boolean lostOnlyCommit(Violation violation) {
        return partition.index().groups().stream()
                .filter(group -> group.lastAssignedEvent() == Records.NONE
                        && group.maxNonTransactionalCommit() == Records.NONE
                        && group.consumptions().size() == 1)
                .flatMap(group -> group.lowFetches().stream())
                .anyMatch(fetch -> fetch.offset() < 0 && fetch.event() == violation.lastEvent());
    }

    /** Returns the highest leader epoch that the partition was observed to have by an event. */
    private int epochAt(long event) {
        return partition.timeline().phases().stream()
                .filter(phase -> phase.observedEvent() <= event)
                .mapToInt(phase -> phase.state().epoch())
                .max()
                .orElse(Integer.MAX_VALUE);
    }

    private boolean wasInOpenPoll(Violation violation) {
        return partition.index().groups().stream()
                .filter(group -> group.receivedDuringHighFetch().has(violation.offset()))
                .flatMap(group -> group.highFetches().stream())
                .anyMatch(fetch -> fetch.receivedEnd() <= violation.offset()
                        && violation.offset() < fetch.offset()
                        && fetch.event() <= violation.lastEvent());
    }

    /** Returns whether the first partition of the topic was observed before this one. */
    private boolean wasAdded() {
        String name = partition.index().name();
        List<Phase> own = partition.timeline().phases();
        List<Phase> first = history.cluster()
                .partition(PartitionName.of(PartitionName.topicOf(name), 0).text())
                .phases();
        return !own.isEmpty()
                && !first.isEmpty()
                && first.get(0).observedEvent() < own.get(0).observedEvent();
    }

    private boolean precedesStartOfShareGroup(Violation violation) {
        return history.contract(partition.index().name()).assignment() == Assignment.SHARE
                && partition.index().groups().stream()
                        .allMatch(group ->
                                LongStream.rangeClosed(0, violation.offset()).noneMatch(group.received()::has));
    }

    private boolean isStallOfGroup(Violation violation) {
        return history.stalls(history.partitionIds().id(partition.index().name())).stream()
                .anyMatch(stall -> stall.ofGroup() && stall.lastEvent() == violation.lastEvent());
    }

    /** Returns the facts of a partition that a group left without an owner, while it went on assigning others. */
    private Optional<Set<Fact>> ofMissingOwner() {
        if (wasNeverAssigned()) {
            return Optional.of(
                    hasStaticClassicMembers()
                            ? Set.of(Fact.PARTITION_NEVER_ASSIGNED, Fact.STATIC_CLASSIC_MEMBERS)
                            : Set.of(Fact.PARTITION_NEVER_ASSIGNED));
        }
        if (partition.index().groups().stream().noneMatch(this::wasNotReassigned)) {
            return Optional.empty();
        }
        boolean cooperative = consumerSetting(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG)
                .equals(Optional.of(CooperativeStickyAssignor.class.getName()));
        return Optional.of(
                cooperative && hasStaticClassicMembers()
                        ? Set.of(Fact.PARTITION_NOT_REASSIGNED, Fact.STATIC_COOPERATIVE_MEMBERS)
                        : Set.of(Fact.PARTITION_NOT_REASSIGNED));
    }

    /** Returns the facts of a group that has assigned nothing since its conversion to the consumer protocol. */
    private Optional<Set<Fact>> ofEmptyUpgrade() {
        return partition.index().groups().stream()
                .filter(group -> group.lastRevokedEvent() > group.lastAssignedEvent())
                .map(GroupProgress::group)
                .filter(group -> groupsOfAllPartitions()
                        .filter(other -> other.group().equals(group))
                        .allMatch(other ->
                                trace.groupUpgrades().keptEpochOfUpgradeAfter(group.name(), other.lastAssignedEvent())))
                .findFirst()
                .map(group -> hasStaticClassicMembers()
                        ? Set.of(Fact.NOTHING_ASSIGNED_SINCE_UPGRADE, Fact.STATIC_CLASSIC_MEMBERS)
                        : Set.of(Fact.NOTHING_ASSIGNED_SINCE_UPGRADE));
    }

    private boolean hasStaticClassicMembers() {
        return consumerSetting(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG).isPresent() && trace.hasClassicMember();
    }

    private boolean wasNeverAssigned() {
        return partition.index().groups().stream().allMatch(group -> group.lastAssignedEvent() == Records.NONE)
                && partition.timeline().phases().stream()
                        .findFirst()
                        .filter(first -> groupsOfAllPartitions()
                                .anyMatch(other -> other.lastAssignedEvent() > first.earliestEvent()))
                        .isPresent();
    }

    private boolean wasNotReassigned(GroupProgress progress) {
        return progress.lastRevokedEvent() > progress.lastAssignedEvent()
                && groupsOfAllPartitions()
                        .anyMatch(other -> other.group().equals(progress.group())
                                && other.lastAssignedEvent() > progress.lastRevokedEvent());
    }

    private Stream<GroupProgress> groupsOfAllPartitions() {
        return IntStream.range(0, history.partitionCount())
                .boxed()
                .flatMap(id -> history.partition(id).groups().stream());
    }

    private Optional<String> consumerSetting(String name) {
        return history.header().flatMap(HistoryHeader::provenance).stream()
                .flatMap(tested -> tested.settings().stream())
                .filter(setting ->
                        setting.scope().equals("consumer") && setting.name().equals(name))
                .map(ChangedSetting::value)
                .findFirst();
    }

    /** The history does not show which of its transactions hangs, so any time without a leader counts. */
    private Set<Fact> ofMissingMarker(String offsetsPartition) {
        Set<Fact> facts = EnumSet.of(Fact.MARKER_MISSING);
        if (history.cluster().partition(offsetsPartition).phases().stream()
                .anyMatch(phase -> !phase.state().hasLeader())) {
            facts.add(Fact.PARTITION_WITHOUT_LEADER);
        }
        return facts;
    }
}
