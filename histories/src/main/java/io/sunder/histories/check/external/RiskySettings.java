package io.sunder.histories.check.external;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.ApplicationContract.ProcessingGuarantee;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.verdict.RiskySetting;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Collects the settings that the requests of the user's own clients reveal, and that can lose or duplicate records. */
public final class RiskySettings {
    private record Users(SortedSet<String> clients, SortedSet<String> topics) {}

    private final Optional<ApplicationContract> application;
    private final Predicate<TraceMessage> isUsers;
    private final Map<RiskySetting.Kind, Users> found = new EnumMap<>(RiskySetting.Kind.class);
    private final Map<Long, TraceMessage> uncommittedFetches = new HashMap<>();

    /** {@code isUsers} returns whether a request of a client is not one of Sunder's. */
    private RiskySettings(Optional<ApplicationContract> application, Predicate<TraceMessage> isUsers) {
        this.application = application;
        this.isUsers = isUsers;
    }

    /** Returns a collector for the instances of an application. */
    public static RiskySettings ofApplication(ApplicationContract contract) {
        return new RiskySettings(Optional.of(contract), RiskySettings::isOfInstance);
    }

    /** Checks a run without an application. The trace is read only if the user has clients in it. */
    public static void check(RunEvidence run, Report report) {
        run.history().externalLogs().start().ifPresent(start -> {
            String own = start.read().ownClientPrefix();
            Predicate<TraceMessage> isUsers =
                    request -> isOfInstance(request) || !request.clientId().startsWith(own);
            new RiskySettings(Optional.empty(), isUsers).read(run.trace(), _ -> {}, report);
        });
    }

    private static boolean isOfInstance(TraceMessage request) {
        return InstanceNames.number(request.from()).isPresent();
    }

    /**
     * Reads a trace, and reports the settings. The check of the invariants reports a damaged trace.
     *
     * @param other also gets each entry, so that the trace is read once
     */
    public TraceSummary read(TraceFile trace, Consumer<TraceEntry> other, Report report) {
        TraceSummary summary;
        try {
            summary = trace.read(other.andThen(this::accept));
        } catch (HistoryException damaged) {
            summary = TraceSummary.absent("it is damaged");
        }
        found.forEach((kind, users) ->
                report.add(new RiskySetting(kind, List.copyOf(users.clients), List.copyOf(users.topics))));
        return summary;
    }

    private void accept(TraceEntry entry) {
        if (!(entry instanceof TraceMessage message)) {
            return;
        }
        if (message.body() instanceof FetchApi.Response response) {
            Optional.ofNullable(uncommittedFetches.remove(message.request()))
                    .ifPresent(request -> onFetched(request, response));
        } else if (message.fromNode() < 0 && isUsers.test(message)) {
            onRequest(message);
        }
    }

    private void onRequest(TraceMessage message) {
        if (message.body() instanceof ProduceApi.Request request) {
            request.partitions()
                    .forEach(part ->
                            part.batches().forEach(batch -> onBatch(message, request.acks(), part.partition(), batch)));
        } else if (message.body() instanceof FetchApi.Request request && !request.readCommitted()) {
            uncommittedFetches.put(message.sequence(), message);
        } else if (message.body() instanceof GroupApi.Request request
                && request.commitsOffsets()
                && !request.belongsToTransaction()) {
            request.partitions().stream()
                    .filter(part -> application
                                    .filter(contract -> contract.isInput(part.partition()))
                                    .isPresent()
                            && needsTransactions(output -> true))
                    .forEach(part -> add(RiskySetting.Kind.OFFSETS_OUTSIDE_TRANSACTIONS, message, part.partition()));
        }
    }

    private void onBatch(TraceMessage message, int acks, String partition, TracedBatch batch) {
        if (acks == 0 || acks == 1) {
            add(acks == 0 ? RiskySetting.Kind.ACKS_0 : RiskySetting.Kind.ACKS_1, message, partition);
        }
        if (batch.producerId() < 0) {
            add(RiskySetting.Kind.NO_IDEMPOTENCE, message, partition);
        }
        if (batch.kind() != TracedBatch.Kind.TRANSACTIONAL && needsTransactions(output -> output.contains(partition))) {
            add(RiskySetting.Kind.RESULTS_OUTSIDE_TRANSACTIONS, message, partition);
        }
    }

    /** A sink cannot use Kafka's transactions for its results. */
    private boolean needsTransactions(Predicate<ApplicationContract.Output> concerned) {
        return application.stream()
                .flatMap(contract -> contract.outputs().stream())
                .filter(output -> output.guarantee() == ProcessingGuarantee.EXACTLY_ONCE && !output.isSink())
                .anyMatch(concerned);
    }

    private void onFetched(TraceMessage request, FetchApi.Response response) {
        response.partitions().stream()
                .filter(part ->
                        part.batches().stream().anyMatch(batch -> batch.kind() == TracedBatch.Kind.TRANSACTIONAL))
                .forEach(part -> add(RiskySetting.Kind.READ_UNCOMMITTED, request, part.partition()));
    }

    private void add(RiskySetting.Kind kind, TraceMessage request, String partition) {
        Users users = found.computeIfAbsent(kind, any -> new Users(new TreeSet<>(), new TreeSet<>()));
        boolean named = TraceMessage.isSharedByClients(request.from())
                && !request.clientId().isEmpty();
        users.clients.add(named ? request.clientId() : request.from());
        users.topics.add(HeaderTopic.nameOf(partition));
    }
}
