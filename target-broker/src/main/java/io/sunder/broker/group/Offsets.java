package io.sunder.broker.group;

import io.sunder.broker.group.GroupCoordinator.CommitCall;
import io.sunder.broker.group.GroupCoordinator.CommittedOffset;
import io.sunder.broker.group.GroupCoordinator.GroupClock;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.ClassicGroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Commits and deletes offsets. An offset becomes visible once its record is committed in the log. */
record Offsets(GroupSettings settings, GroupClock clock, GroupLog log) {
    CompletableFuture<Map<TopicPartition, Errors>> commit(Group group, CommitCall call) {
        Errors validationError = validateCommit(group, call);
        Map<TopicPartition, Errors> results = new HashMap<>();
        Map<TopicPartition, CommittedOffset> accepted = new HashMap<>();
        call.offsets().forEach((id, offset) -> {
            boolean tooLong = offset.metadata().length() > settings.metadataMaxBytes();
            if (validationError == Errors.NONE && !tooLong) {
                accepted.put(id, offset);
            }
            results.put(
                    id, validationError == Errors.NONE && tooLong ? Errors.OFFSET_METADATA_TOO_LARGE : validationError);
        });
        if (validationError == Errors.NONE) {
            group.member(call.memberId()).ifPresent(member -> member.resetSession(clock.nowMs()));
        }
        if (accepted.isEmpty()) {
            return CompletableFuture.completedFuture(results);
        }

        // Commits complete in log order, so an earlier one never overwrites a later one.
        group.commitStarted(accepted.keySet());
        long position = group.transactionalOffsets.position();
        boolean transactional = call.producer().isValid();
        CompletableFuture<Errors> saved =
                log.save(group, accepted, call.producer()).toCompletableFuture();
        // Unless the append was rejected immediately, the offsets are in the log. Their marker commits them regardless
        // of the response that the producer receives.
        if (transactional && saved.getNow(Errors.NONE) == Errors.NONE) {
            group.transactionalOffsets.add(call.producer().producerId, accepted);
        }
        return saved.thenApply(error -> {
            group.commitCompleted(accepted.keySet());
            if (error == Errors.NONE && !transactional) {
                group.offsets.putAll(accepted);
                group.transactionalOffsets.supersede(accepted.keySet(), position);
            }
            accepted.keySet().forEach(id -> results.put(id, error));
            return results;
        });
    }

    private static Errors validateCommit(Group group, CommitCall call) {
        if (group.is(ClassicGroupState.DEAD)) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        boolean transactional = call.producer().isValid();
        // A transactional producer does not have to specify a member.
        if (call.generation() < 0
                && (group.isEmpty() || (transactional && call.memberId().isEmpty()))) {
            return Errors.NONE;
        }
        if (group.consumers().isPresent()) {
            return group.consumers().get().check(call);
        }
        Errors memberError = group.check(call.memberId(), call.instanceId(), call.generation());
        if (memberError != Errors.NONE) {
            return memberError;
        }
        return group.is(ClassicGroupState.COMPLETING_REBALANCE) && !transactional
                ? Errors.REBALANCE_IN_PROGRESS
                : Errors.NONE;
    }

    /** Deletes the offsets of deleted topics. */
    void deleteTopicOffsets(Group group, Set<String> topics) {
        Set<TopicPartition> deleted = group.partitionsInLog().stream()
                .filter(id -> topics.contains(id.topic()))
                .collect(Collectors.toSet());
        if (!deleted.isEmpty()) {
            log.deleteOffsets(group, deleted);
            group.offsets.keySet().removeAll(deleted);
            group.transactionalOffsets.supersede(deleted, Long.MAX_VALUE);
        }
    }

    /** Deletes expired offsets once their tombstones are committed. If the write fails, a later check retries. */
    void expire(Group group, Set<TopicPartition> expired) {
        if (expired.isEmpty()) {
            return;
        }
        group.writeStarted();
        log.deleteOffsets(group, expired).thenAccept(error -> {
            group.writeCompleted();
            if (error == Errors.NONE) {
                group.offsets.keySet().removeAll(expired);
            }
        });
    }

    /**
     * Determines which offsets have expired, by Kafka's rules (KIP-211). All offsets of a group expire when it has been
     * empty for the retention time. In a stable group, offsets of unsubscribed topics expire the retention time after
     * their commit, as do the offsets of manually assigned consumers.
     */
    record Retention(long retentionMs) {
        /** Returns the partitions whose offsets have expired at the given wall-clock time. */
        Set<TopicPartition> expired(Group group, long wallMs) {
            if (group.consumers().isPresent()) {
                Set<String> used = group.offsets.keySet().stream()
                        .map(TopicPartition::topic)
                        .filter(group.consumers().get()::subscribesTo)
                        .collect(Collectors.toSet());
                return expired(group, used, CommittedOffset::commitTimestampMs, wallMs);
            }
            if (group.protocolType().isEmpty()) {
                return expired(group, Set.of(), CommittedOffset::commitTimestampMs, wallMs);
            }
            return switch (group.state()) {
                // Old record versions have no state timestamp.
                case EMPTY ->
                    expired(
                            group,
                            Set.of(),
                            offset -> group.stateSinceMs() < 0 ? offset.commitTimestampMs() : group.stateSinceMs(),
                            wallMs);
                case STABLE ->
                    Subscriptions.topics(group)
                            .map(topics -> expired(group, topics, CommittedOffset::commitTimestampMs, wallMs))
                            .orElse(Set.of());
                case PREPARING_REBALANCE, COMPLETING_REBALANCE, DEAD, UNKNOWN -> Set.of();
            };
        }

        private Set<TopicPartition> expired(
                Group group, Set<String> used, ToLongFunction<CommittedOffset> unusedSinceMs, long wallMs) {
            return group.offsets.entrySet().stream()
                    .filter(entry -> !used.contains(entry.getKey().topic())
                            && wallMs - unusedSinceMs.applyAsLong(entry.getValue()) >= retentionMs)
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        }
    }
}
