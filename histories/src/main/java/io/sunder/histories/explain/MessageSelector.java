package io.sunder.histories.explain;

import io.sunder.histories.explain.MessageList.Role;
import io.sunder.histories.explain.MessageList.Row;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.trace.EntryText;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;

/** Selects the entries of a trace that explain an anomaly or a record, in one pass and with bounded memory. */
final class MessageSelector {
    private static final int MAX_RECORD_MESSAGES = 24;
    private static final int MAX_STATES = 12;
    private static final int MAX_IN_FLIGHT = 10_000;

    /**
     * What to show.
     *
     * @param partition only entries about this partition are shown; empty for all entries
     * @param step the sequence number of the entry whose neighbours are shown
     * @param evidence the sequence numbers of further entries to show
     * @param events the history events whose neighbours in the trace are shown
     * @param offsets the offsets of the record, ascending
     * @param context the number of entries to show before the step; all events together get as many
     */
    record Focus(
            Optional<String> partition,
            OptionalLong step,
            List<Long> evidence,
            List<Long> events,
            List<Long> offsets,
            int context) {
        public Focus {
            partition = partition.map(TopicIncarnations::kafkaName);
        }
    }

    /** An entry about the partition. {@code position} counts those entries. */
    private static final class Candidate {
        private final TraceEntry entry;
        private final long position;
        private Role role = Role.CONTEXT;
        private Optional<MessageDelivery> delivery = Optional.empty();

        Candidate(TraceEntry entry, long position) {
            this.entry = entry;
            this.position = position;
        }
    }

    private final Focus focus;
    private final RecordMessages record;
    private final TreeSet<Long> comingEvents;
    private final int window;
    private final TreeMap<Long, Candidate> selected = new TreeMap<>();
    private final ArrayDeque<Candidate> recent = new ArrayDeque<>();
    private final Map<Long, Candidate> requests = new LinkedHashMap<>();
    private final Map<Long, Candidate> held = new HashMap<>();
    private final List<Candidate> states = new ArrayList<>();
    private long positions;
    private int following;
    private int recordMessages;

    private MessageSelector(Focus focus) {
        this.focus = focus;
        this.record = new RecordMessages(focus.partition().orElse(""), focus.offsets());
        this.comingEvents = new TreeSet<>(focus.events());
        this.window = focus.context() / Math.max(1, comingEvents.size());
    }

    static MessageList select(TraceFile trace, Focus focus) {
        MessageSelector selector = new MessageSelector(focus);
        TraceSummary summary = trace.read(selector::accept);
        return new MessageList(summary, selector.rows());
    }

    private void accept(TraceEntry entry) {
        if (entry instanceof MessageDelivery delivery && held.containsKey(delivery.message())) {
            held.remove(delivery.message()).delivery = Optional.of(delivery);
        }
        boolean step = focus.step().equals(OptionalLong.of(entry.sequence()));
        boolean evidence = focus.evidence().contains(entry.sequence());
        if (!step && !evidence && !isRelevant(entry)) {
            return;
        }
        Candidate candidate = new Candidate(entry, positions++);
        if (entry instanceof TraceMessage message) {
            follow(candidate, message);
        }
        if (step || passesEvent(entry)) {
            recent.forEach(earlier -> select(earlier, Role.CONTEXT));
            following = 1 + window / 4;
        }
        if (following > 0 || evidence) {
            following = Math.max(0, following - 1);
            select(candidate, step ? Role.STEP : evidence ? Role.EVIDENCE : Role.CONTEXT);
        }
        if (entry instanceof MetadataChange change && change.state() instanceof MetadataChange.Partition) {
            keepState(candidate);
        }
        recent.add(candidate);
        if (recent.size() > window) {
            recent.remove();
        }
    }

    /** A delivery is shown with its message. A gap may hide a message about any partition. */
    private boolean isRelevant(TraceEntry entry) {
        return switch (entry) {
            case TraceMessage message -> focus.partition().stream().allMatch(message.body()::concerns);
            case MetadataChange change ->
                change.state() instanceof MetadataChange.Partition state
                        ? focus.partition().stream().allMatch(state.partition()::equals)
                        : !change.initial();
            case TraceGap _ -> true;
            case MessageDelivery _ -> false;
        };
    }

    private boolean passesEvent(TraceEntry entry) {
        var passed = comingEvents.headSet(entry.eventsBefore());
        boolean any = !passed.isEmpty();
        passed.clear();
        return any;
    }

    private void follow(Candidate candidate, TraceMessage message) {
        if (message.handling() == TraceMessage.Handling.HELD && held.size() < MAX_IN_FLIGHT) {
            held.put(message.sequence(), candidate);
        }
        Optional<Candidate> request = Optional.ofNullable(requests.remove(message.request()));
        if (message.request() < 0) {
            requests.put(message.sequence(), candidate);
            if (requests.size() > MAX_IN_FLIGHT) {
                requests.remove(requests.keySet().iterator().next());
            }
        }
        if (record.matches(message, request.map(found -> (TraceMessage) found.entry))
                && recordMessages++ < MAX_RECORD_MESSAGES) {
            request.ifPresent(found -> select(found, Role.CONTEXT));
            select(candidate, Role.EVIDENCE);
        }
    }

    /** Keeps the state that applies at the first selected entry, and the first changes after it. */
    private void keepState(Candidate state) {
        if (selected.isEmpty()) {
            states.clear();
        }
        if (states.size() < MAX_STATES && focus.partition().isPresent()) {
            states.add(state);
        }
    }

    private void select(Candidate candidate, Role role) {
        candidate.role = role.compareTo(candidate.role) > 0 ? role : candidate.role;
        selected.put(candidate.entry.sequence(), candidate);
    }

    private List<Row> rows() {
        long lastSequence = selected.isEmpty() ? -1 : selected.lastKey();
        states.stream()
                .filter(state -> state.entry.sequence() < lastSequence)
                .forEach(state -> select(state, Role.CONTEXT));
        List<Row> rows = new ArrayList<>();
        long nextPosition = 0;
        for (Candidate candidate : selected.values()) {
            rows.add(row(candidate, rows.isEmpty() ? 0 : candidate.position - nextPosition));
            nextPosition = candidate.position + 1;
        }
        return rows;
    }

    private Row row(Candidate candidate, long omittedBefore) {
        TraceEntry entry = candidate.entry;
        String text = EntryText.of(entry, focus.partition().filter(partition -> concerns(entry, partition)));
        String from = "";
        String to = "";
        switch (entry) {
            case TraceMessage message -> {
                from = name(message.from(), message);
                to = name(message.to(), message);
                text += handling(message, candidate.delivery);
            }
            case TraceGap gap -> {
                from = gap.from();
                to = gap.to();
            }
            case MessageDelivery _ -> {
                from = "link";
                to = "receiver";
            }
            case MetadataChange _ -> {}
        }
        return new Row(entry.sequence(), entry.timeNanos(), candidate.role, from, to, text, omittedBefore);
    }

    private static boolean concerns(TraceEntry entry, String partition) {
        return entry instanceof TraceMessage message && message.body().concerns(partition);
    }

    private static String name(String side, TraceMessage message) {
        return TraceMessage.isSharedByClients(side) && !message.clientId().isEmpty()
                ? ClientNames.ofClientId(message.clientId())
                : side;
    }

    private static String handling(TraceMessage message, Optional<MessageDelivery> delivery) {
        String parts = message.injected().isEmpty()
                ? ""
                : " [the link answered for " + String.join(", ", message.injected()) + "]";
        return parts
                + switch (message.handling()) {
                    case FORWARDED -> "";
                    case DROPPED -> " [dropped]";
                    case INTERCEPTED -> " [answered by the link]";
                    case INJECTED -> " [injected by the link]";
                    case HELD ->
                        delivery.map(end -> String.format(
                                        Locale.ROOT,
                                        " [held, %s at %.3f s]",
                                        end.delivered() ? "delivered" : "dropped",
                                        end.timeNanos() / 1e9))
                                .orElse(" [held]");
                };
    }
}
