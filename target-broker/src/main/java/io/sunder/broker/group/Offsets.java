package io.sunder.broker.group;

import io.sunder.broker.group.Group.GroupState;
import io.sunder.broker.group.GroupCoordinator.CommitCall;
import io.sunder.broker.group.GroupCoordinator.CommittedOffset;
import io.sunder.broker.group.GroupCoordinator.GroupClock;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;

/** Commits offsets: visible once they are committed in the log. */
final class Offsets {
    private final GroupSettings settings;
    private final GroupClock clock;
    private final GroupLog log;

    Offsets(GroupSettings settings, GroupClock clock, GroupLog log) {
        this.settings = settings;
        this.clock = clock;
        this.log = log;
    }

    CompletableFuture<Map<TopicPartition, Errors>> commit(Group group, CommitCall call) {
        Errors refusal = refusal(group, call);
        Map<TopicPartition, Errors> results = new HashMap<>();
        Map<TopicPartition, CommittedOffset> taken = new HashMap<>();
        call.offsets().forEach((id, offset) -> {
            boolean tooLong = offset.metadata().length() > settings.metadataMaxBytes();
            if (refusal == Errors.NONE && !tooLong) {
                taken.put(id, offset);
            }
            results.put(id, refusal == Errors.NONE && tooLong ? Errors.OFFSET_METADATA_TOO_LARGE : refusal);
        });
        if (refusal == Errors.NONE) {
            group.member(call.memberId()).ifPresent(member -> member.heard(clock.nowMs()));
        }
        if (taken.isEmpty()) {
            return CompletableFuture.completedFuture(results);
        }

        // commits succeed in the order of the log, so a later one never gives way to an earlier one
        group.commitBegins(taken.keySet());
        long place = group.undecided().place();
        boolean transactional = call.producer().isValid();
        CompletableFuture<Errors> saved =
                log.save(group, taken, call.producer()).toCompletableFuture();
        // Unless they were refused at once they are in the log, and count with their marker whatever the producer
        // hears.
        if (transactional && saved.getNow(Errors.NONE) == Errors.NONE) {
            group.undecided().add(call.producer().producerId, taken);
        }
        return saved.thenApply(error -> {
            group.commitEnds(taken.keySet());
            if (error == Errors.NONE && !transactional) {
                group.offsets().putAll(taken);
                group.undecided().supersede(taken.keySet(), place);
            }
            taken.keySet().forEach(id -> results.put(id, error));
            return results;
        });
    }

    private static Errors refusal(Group group, CommitCall call) {
        if (group.is(GroupState.DEAD)) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        boolean transactional = call.producer().isValid();
        // A producer need not say for which member it commits.
        if (call.generation() < 0
                && (group.isEmpty() || (transactional && call.memberId().isEmpty()))) {
            return Errors.NONE;
        }
        if (group.consumers().isPresent()) {
            return group.consumers().get().check(call);
        }
        Errors stranger = group.check(call.memberId(), call.instanceId(), call.generation());
        if (stranger != Errors.NONE) {
            return stranger;
        }
        return group.is(GroupState.COMPLETING_REBALANCE) && !transactional ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE;
    }

    /** Forgets the offsets of topics that are gone. */
    void forget(Group group, Set<String> topics) {
        Set<TopicPartition> gone = group.partitionsInLog().stream()
                .filter(id -> topics.contains(id.topic()))
                .collect(Collectors.toSet());
        if (!gone.isEmpty()) {
            log.forget(group, gone);
            group.offsets().keySet().removeAll(gone);
            group.undecided().supersede(gone, Long.MAX_VALUE);
        }
    }

    /** Forgets offsets that have expired, once that is committed; if it can't be written, a later check tries again. */
    void expire(Group group, Set<TopicPartition> expired) {
        if (expired.isEmpty()) {
            return;
        }
        group.writeBegins();
        log.forget(group, expired).thenAccept(error -> {
            group.writeEnds();
            if (error == Errors.NONE) {
                group.offsets().keySet().removeAll(expired);
            }
        });
    }

    /**
     * Tells which of a group's offsets nobody needs any more, by Kafka's rules (KIP-211): those of a group without members when
     * it has had none for the retention time; in a stable group those of topics that no member subscribes to, the retention
     * time after their commit; and of consumers that assign themselves those that were not committed again for that time.
     */
    static final class Retention {
        /** The protocol type of consumers, whose members tell what they subscribe to. */
        private static final String CONSUMER = "consumer";

        private final long retentionMs;

        Retention(long retentionMs) {
            this.retentionMs = retentionMs;
        }

        /** The partitions whose offsets have expired at a time, in ms since 1970. */
        Set<TopicPartition> expired(Group group, long wallMs) {
            if (group.consumers().isPresent()) {
                Set<String> used = group.offsets().keySet().stream()
                        .map(TopicPartition::topic)
                        .filter(group.consumers().get()::subscribesTo)
                        .collect(Collectors.toSet());
                return expired(group, used, CommittedOffset::commitTimestampMs, wallMs);
            }
            if (group.protocolType().isEmpty()) {
                return expired(group, Set.of(), CommittedOffset::commitTimestampMs, wallMs);
            }
            return switch (group.state()) {
                // a record of an old version doesn't tell since when
                case EMPTY ->
                    expired(
                            group,
                            Set.of(),
                            offset -> group.stateSinceMs() < 0 ? offset.commitTimestampMs() : group.stateSinceMs(),
                            wallMs);
                case STABLE ->
                    subscribed(group)
                            .map(topics -> expired(group, topics, CommittedOffset::commitTimestampMs, wallMs))
                            .orElse(Set.of());
                case PREPARING_REBALANCE, COMPLETING_REBALANCE, DEAD -> Set.of();
            };
        }

        private Set<TopicPartition> expired(
                Group group, Set<String> used, ToLongFunction<CommittedOffset> unusedSinceMs, long wallMs) {
            return group.offsets().entrySet().stream()
                    .filter(entry -> !used.contains(entry.getKey().topic())
                            && wallMs - unusedSinceMs.applyAsLong(entry.getValue()) >= retentionMs)
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        }

        /** The topics that members subscribe to; empty if that is not known of all of them. */
        private static Optional<Set<String>> subscribed(Group group) {
            if (!group.protocolType().equals(Optional.of(CONSUMER))) {
                return Optional.empty();
            }
            Set<String> topics = new HashSet<>();
            for (Member member : group.members()) {
                ByteBuffer told =
                        ByteBuffer.wrap(member.metadata(group.protocolName().orElse("")));
                try {
                    told.getShort(); // the version: all begin as the first one does
                    topics.addAll(new ConsumerProtocolSubscription(new ByteBufferAccessor(told), (short) 0).topics());
                } catch (RuntimeException e) {
                    return Optional.empty(); // an assignor may tell what it likes
                }
            }
            return Optional.of(topics);
        }
    }
}
