package io.sunder.workloads.client;

import io.sunder.histories.history.EventType;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.WakeupException;

/** A consumer that assigns itself all keys, asks for their ends, or is a member of a group. */
public final class RecordedConsumer extends RecordedReader {

    private static final Duration COMMIT_LIMIT = Duration.ofSeconds(4);

    private final ConsumerClient consumer;
    private final GroupMembership membership;

    /**
     * A mistake that clients make on purpose, so that a run on a healthy cluster shows what the checkers say of it. Members of a
     * group make the first two, transactors the others.
     */
    public enum Mistake {
        /** Commits say more than was handed out. */
        COMMIT_AHEAD("commit-ahead"),
        /** A member starts its partitions from the beginning, whatever the group has committed. */
        FORGET_COMMIT("forget-commit"),
        /** Now and then a transaction consumes once more what the one before it has consumed and committed. */
        PROCESS_TWICE("process-twice"),
        /** After an abort the transactor goes on behind what the aborted transaction was handed out. */
        SKIP_PROCESSING("skip-processing");

        private final String word;

        Mistake(String word) {
            this.word = word;
        }

        /** Whether it makes a run invalid; commits that say too much are merely noted. */
        public boolean makesRunsInvalid() {
            return this != COMMIT_AHEAD;
        }

        /** As scenarios write it. */
        @Override
        public String toString() {
            return word;
        }
    }

    /**
     * A consumer that reads nothing yet.
     *
     * @param consumer a fresh consumer, owned from here on
     * @param records of the keys that it reads
     */
    public RecordedConsumer(ConsumerClient consumer, Recording recording, WorkloadRecords records) {
        super(recording, records);
        this.consumer = consumer;
        this.membership = new GroupMembership(consumer, process, history, records);
    }

    /** Assigns all keys, from their beginning. */
    public void assignFromBeginning() {
        recorded(
                (type, error) -> history.assign(type, process, records.names(), true, error),
                () -> consumer.assignFromBeginning(records.partitions()));
    }

    /**
     * Subscribes to the topics of all keys, as a member of the group that the consumer's properties name.
     *
     * @param mistake what the member does wrong on purpose from now on
     */
    public void subscribe(Optional<Mistake> mistake) {
        subscribe(consumer.group(), () -> membership.subscribe(records.topics(), mistake));
    }

    /** Whether its group has ever told it what it gets, be it nothing. */
    public boolean hasJoined() {
        return membership.hasJoined();
    }

    /** What it has of its group. */
    GroupMembership membership() {
        return membership;
    }

    /**
     * Commits what was polled of the partitions that the consumer still has. After a commit of unknown outcome the process
     * is over, and the exception says so by being fatal.
     */
    public void commit() {
        Map<TopicPartition, GroupMembership.Delivered> uncommitted = membership.uncommitted();
        if (uncommitted.isEmpty()) {
            return;
        }
        Map<String, Long> offsets = new TreeMap<>();
        uncommitted.forEach((partition, part) -> offsets.put(records.name(partition), part.next()));
        String group = membership.group();
        history.commit(EventType.INVOKE, process, group, offsets, null);
        try {
            consumer.commitSync(GroupMembership.offsets(uncommitted), COMMIT_LIMIT);
        } catch (CommitFailedException | RebalanceInProgressException | ProgramException.Refused e) {
            history.commit(EventType.FAIL, process, group, offsets, ClientErrors.text(e));
            return;
        } catch (RuntimeException e) {
            history.commit(EventType.INFO, process, group, offsets, ClientErrors.text(e));
            end();
            throw e instanceof WakeupException || e instanceof InterruptException
                    ? e
                    : new KafkaException("a commit of unknown outcome", e);
        }
        history.commit(EventType.OK, process, group, offsets, null);
        membership.committed();
    }

    @Override
    ConsumerRecords<byte[], byte[]> receive(Duration timeout) {
        ConsumerRecords<byte[], byte[]> received = consumer.poll(timeout);
        membership.handedOut(received);
        return received;
    }

    /** Asks for the end offsets of all keys; the answer is in the order of keys. */
    public Map<String, Long> endOffsets(Duration timeout) {
        history.invokeEndOffsets(process, records.names());
        Map<String, Long> byKey = new LinkedHashMap<>();
        try {
            Map<TopicPartition, Long> answer = consumer.endOffsets(records.partitions(), timeout);
            for (TopicPartition partition : records.partitions()) {
                Long offset = answer.get(partition);
                if (offset != null) {
                    byKey.put(records.name(partition), offset);
                }
            }
        } catch (RuntimeException e) {
            history.completeEndOffsets(EventType.FAIL, process, records.names(), ClientErrors.text(e));
            throw e;
        }
        history.okEndOffsets(process, byKey);
        return byKey;
    }

    /** The offset of a key that the next poll starts at, or 0 while the client can't learn where the beginning is. */
    public long position(int key, Duration timeout) {
        return consumer.position(records.partition(key), timeout).orElse(0);
    }

    @Override
    void end() {
        super.end();
        membership.end();
    }

    @Override
    public void wakeup() {
        consumer.wakeup();
    }

    @Override
    void close(Duration limit) {
        consumer.close(limit);
    }
}
