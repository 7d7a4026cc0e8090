package io.sunder.histories.check.outage;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.sunder.histories.check.finding.CheckResult.PartitionSummary;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.impact.PartitionImpacts;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.SendWindows;
import io.sunder.histories.check.outage.ControllerOutages.Vacancy;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.Outage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Adds the causes to the outages of the partitions, and finds those of the controller quorum. Where the trace is
 * absent, has ended or has had a gap, only the observer's reports and the faults count.
 */
public final class OutageCheck {

    private static final long DEFAULT_LAG_TIME_NANOS = MILLISECONDS.toNanos(30_000);

    private final HistoryIndex history;
    private final long lagTimeNanos;
    private final ObservedCluster cluster;
    private final ControllerOutages quorum;
    private final ClientObstacles obstacles = new ClientObstacles();
    private final List<OutageSamples> outages;
    private final Queue<OutageSamples> waiting =
            new PriorityQueue<>(Comparator.comparingLong(OutageSamples::nextNanos));
    private final Map<Long, TraceMessage> held = new HashMap<>();
    private final Supplier<TraceSummary> reading;

    private LeaderViews leaders = new LeaderViews();
    private OpenExchanges exchanges = new OpenExchanges();
    private boolean traced = true;

    /** Follows the next read of the trace, which another checker may start. */
    public OutageCheck(RunEvidence run) {
        history = run.history();
        lagTimeNanos = history.replicaLagTimeNanos().orElse(DEFAULT_LAG_TIME_NANOS);
        cluster = new ObservedCluster(history);
        quorum = new ControllerOutages(history, cluster);
        List<PartitionSummary> partitions = run.partitions().partitions();
        // The table of the faults' costs also has the causes of shorter outages.
        List<Outage> all = Stream.concat(
                        partitions.stream().flatMap(partition -> partition.outages().stream()),
                        PartitionImpacts.combined(partitions).values().stream()
                                .flatMap(impact ->
                                        Stream.concat(impact.writeOutage().stream(), impact.readOutage().stream())))
                .distinct()
                .toList();
        outages = all.stream()
                .map(outage -> new OutageSamples(outage, all.size()))
                .toList();
        waiting.addAll(outages);
        reading = run.trace().readLater(this::onEntry);
    }

    /** Reports the outages, ordered by their start. */
    public void check(RunEvidence run, Report report) {
        try {
            if (reading.get().status() != TraceSummary.Status.COMPLETE) {
                endTrace();
            }
        } catch (HistoryException e) {
            endTrace(); // the check of the invariants reports that
        }
        sampleUntil(Long.MAX_VALUE);

        List<HarnessPause> pauses = history.faults().notes().harnessPauses();
        List<Vacancy> vacancies = quorum.vacancies();
        List<OutageSamples> all = new ArrayList<>(outages);
        vacancies.forEach(vacancy -> all.add(sampled(vacancy, pauses)));
        all.stream()
                .map(samples -> samples.explained(vacancies, pauses))
                .sorted(Comparator.comparingLong(Outage::fromMs))
                .forEach(report::add);
    }

    private OutageSamples sampled(Vacancy vacancy, List<HarnessPause> pauses) {
        long fromMs = NANOSECONDS.toMillis(vacancy.fromNanos());
        long toMs = NANOSECONDS.toMillis(vacancy.toNanos());
        long pausedMs = NANOSECONDS.toMillis(SendWindows.pausedNanos(vacancy.fromNanos(), vacancy.toNanos(), pauses));
        OutageSamples samples = new OutageSamples(
                new Outage(
                        Outage.Kind.CONTROLLER,
                        "",
                        fromMs,
                        toMs,
                        toMs - fromMs - pausedMs,
                        OptionalLong.empty(),
                        List.of()),
                1);
        while (!samples.isComplete()) {
            samples.add(quorum.cause(vacancy, samples.nextNanos()));
        }
        return samples;
    }

    private void onEntry(TraceEntry entry) {
        if (!traced) {
            return;
        }
        sampleUntil(entry.timeNanos());
        switch (entry) {
            case TraceMessage message -> onMessage(message);
            case MetadataChange change -> leaders.onMetadata(change);
            case TraceGap _ -> endTrace();
            case MessageDelivery delivery -> {
                exchanges.onDelivery(delivery);
                TraceMessage message = held.remove(delivery.message());
                if (message != null && delivery.delivered()) {
                    onDelivered(message);
                }
            }
        }
    }

    private void onMessage(TraceMessage message) {
        if (message.body() instanceof MessageBody.RequestBody && !waiting.isEmpty()) {
            exchanges.onRequest(message);
            leaders.onRequest(message);
        } else {
            exchanges.onResponse(message).ifPresent(exchange -> leaders.onResponse(exchange, message));
        }
        if (message.handling() == Handling.HELD) {
            held.put(message.sequence(), message);
        } else if (message.handling() == Handling.FORWARDED || message.handling() == Handling.INJECTED) {
            onDelivered(message);
        }
    }

    private void onDelivered(TraceMessage message) {
        leaders.onDelivered(message);
        quorum.onDelivered(message);
    }

    private void endTrace() {
        traced = false;
        leaders = new LeaderViews();
        exchanges = new OpenExchanges();
    }

    private void sampleUntil(long limitNanos) {
        while (!waiting.isEmpty() && waiting.element().nextNanos() < limitNanos) {
            OutageSamples samples = waiting.remove();
            long nanos = samples.nextNanos();
            long sinceNanos = MILLISECONDS.toNanos(samples.outage.fromMs());
            samples.add(obstacles.find(
                    samples.outage, new Moment(nanos, sinceNanos, lagTimeNanos, cluster, leaders, exchanges)));
            if (!samples.isComplete()) {
                waiting.add(samples);
            }
        }
    }
}
