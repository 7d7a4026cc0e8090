package io.sunder.harness.diagnosis.evidence;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes the entries of a trace to an object that searches them, and pairs each response with its request. */
public final class TraceSearch {
    private TraceSearch() {}

    /** The current entry of a trace, and what the earlier entries say about it. */
    public static final class Cursor {
        private final Map<Long, MessageBody> unanswered = new HashMap<>();
        private final Map<String, Integer> deletions = new HashMap<>();
        private final Map<Long, TraceMessage> held = new HashMap<>();
        private @Nullable TraceMessage arrived;
        private @Nullable TraceEntry entry;
        private @Nullable MessageBody request;

        private void advance(TraceEntry next) {
            entry = next;
            request = null;
            arrived = arrival(next);
            if (next instanceof TraceMessage message && message.request() >= 0) {
                request = unanswered.remove(message.request());
            } else if (next instanceof TraceMessage message) {
                unanswered.put(message.sequence(), message.body());
            } else if (next instanceof MetadataChange change
                    && change.state() instanceof MetadataChange.DeletedTopic deleted) {
                deletions.merge(deleted.topic(), 1, Integer::sum);
            }
        }

        private @Nullable TraceMessage arrival(TraceEntry next) {
            if (next instanceof MessageDelivery delivery) {
                TraceMessage message = held.remove(delivery.message());
                return delivery.delivered() ? message : null;
            }
            if (next instanceof TraceMessage message && message.handling() == Handling.HELD) {
                held.put(message.sequence(), message);
            }
            return next instanceof TraceMessage message && message.handling() == Handling.FORWARDED ? message : null;
        }

        /**
         * Returns the message that reaches its recipient with this entry: it is forwarded, or released after a hold.
         */
        public Optional<TraceMessage> arrived() {
            return Optional.ofNullable(arrived);
        }

        public TraceEntry entry() {
            return Objects.requireNonNull(entry);
        }

        /** Returns the request that the entry responds to, if the trace has it and it is of this type. */
        public <T extends MessageBody> Optional<T> request(Class<T> type) {
            return Optional.ofNullable(request).filter(type::isInstance).map(type::cast);
        }

        /**
         * Translates Kafka's name of a partition to that of the history, which distinguishes the incarnations of a
         * topic.
         */
        public String historyName(String partition) {
            return deletions.isEmpty()
                    ? partition
                    : TopicIncarnations.partition(
                            partition, 1 + deletions.getOrDefault(HeaderTopic.nameOf(partition), 0));
        }
    }

    /** Returns a search that has seen all entries, or a new one if the trace is damaged, since that proves nothing. */
    public static <T> T run(TraceFile trace, Supplier<T> create, BiConsumer<T, Cursor> accept) {
        T search = create.get();
        Cursor cursor = new Cursor();
        try {
            trace.read(entry -> {
                cursor.advance(entry);
                accept.accept(search, cursor);
            });
            return search;
        } catch (HistoryException damaged) {
            return create.get();
        }
    }

    /**
     * Reads the trace once, and returns for each partition of the history a search that has seen the messages about it.
     *
     * @param create receives Kafka's name of the partition
     */
    static <T> Function<String, T> runByPartition(
            TraceFile trace, Function<String, T> create, BiConsumer<T, Cursor> accept) {
        Map<String, T> searches = run(trace, HashMap::new, (byPartition, cursor) -> {
            if (cursor.entry() instanceof TraceMessage message) {
                message.body().partitions().stream()
                        .map(MessageBody.Part::partition)
                        .distinct()
                        .forEach(name -> accept.accept(
                                byPartition.computeIfAbsent(cursor.historyName(name), _ -> create.apply(name)),
                                cursor));
            }
        });
        return partition -> searches.computeIfAbsent(partition, create);
    }
}
