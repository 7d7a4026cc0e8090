package io.sunder.broker.server;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.replica.BrokerNode;
import io.sunder.broker.replica.BrokerState;
import io.sunder.broker.replica.Partition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToLongFunction;

/**
 * A broker's metrics, served in Prometheus text format at {@code /metrics}: fetch counters, and gauges that are read on
 * the core thread at each scrape. If that thread does not respond, {@code sunder_broker_up} is the only gauge.
 */
final class BrokerMetrics implements MultiCollector, AutoCloseable {
    private static final String PREFIX = "sunder_broker_";
    private static final int SCRAPE_TIMEOUT_SECONDS = 5;

    private final BrokerCore core;
    private final Counter fetches = counter("fetch_requests", "Completed fetch requests");
    private final Counter fetchedBytes = counter("fetched_bytes", "Bytes of records in fetch responses");
    private Optional<HTTPServer> server = Optional.empty();

    /** Creates the metrics without starting the HTTP server. */
    BrokerMetrics(BrokerCore core) {
        this.core = core;
    }

    private static Counter counter(String name, String help) {
        return Counter.builder()
                .name(PREFIX + name)
                .help(help)
                .labelNames("from")
                .build();
    }

    /**
     * Starts the HTTP server.
     *
     * @param port the port, or 0 for any free port
     * @return the bound port
     * @throws UncheckedIOException if the port cannot be bound
     */
    int serve(InetAddress address, int port) {
        PrometheusRegistry registry = new PrometheusRegistry();
        registry.register(this);
        registry.register(fetches);
        registry.register(fetchedBytes);
        try {
            HTTPServer started = HTTPServer.builder()
                    .inetAddress(address)
                    .port(port)
                    .registry(registry)
                    .buildAndStart();
            server = Optional.of(started);
            return started.getPort();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot serve metrics at " + address + ":" + port, e);
        }
    }

    /** Returns the bound port, if the HTTP server is running. */
    OptionalInt port() {
        return server.map(s -> OptionalInt.of(s.getPort())).orElse(OptionalInt.empty());
    }

    /** Records a completed fetch. */
    void recordFetch(boolean follower, long sizeInBytes) {
        String from = follower ? "follower" : "consumer";
        fetches.labelValues(from).inc();
        fetchedBytes.labelValues(from).inc(sizeInBytes);
    }

    @Override
    public MetricSnapshots collect() {
        List<MetricSnapshot> state = new ArrayList<>();
        try {
            state.addAll(core.thread()
                    .submit(this::state)
                    .toCompletableFuture()
                    .get(SCRAPE_TIMEOUT_SECONDS, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The "up" gauge reports the failure.
        }
        state.add(gauge("up", "Whether the broker's state machine is responsive", state.isEmpty() ? 0 : 1));
        return MetricSnapshots.of(state.toArray(MetricSnapshot[]::new));
    }

    /** Reads the gauges. Must run on the core thread. */
    private List<MetricSnapshot> state() {
        BrokerNode node = core.node();
        Collection<Partition> replicas = node.replicas().partitions();
        long fencedBrokers = node.image().brokers().values().stream()
                .filter(BrokerState::fenced)
                .count();
        long leads = replicas.stream().filter(Partition::isLeader).count();
        long under = replicas.stream()
                .filter(r -> r.isLeader()
                        && r.state().isr().size() < r.state().replicas().size())
                .count();
        return List.of(
                gauge("fenced", "Whether the broker has no session with the controller", node.fenced() ? 1 : 0),
                gauge(
                        "metadata_records",
                        "Metadata records applied by the broker",
                        node.image().endOffset()),
                gauge("fenced_brokers", "Registered brokers without a session", fencedBrokers),
                gauge("leaders", "Partitions that the broker leads", leads),
                gauge("under_replicated_partitions", "Partitions led by the broker that are under-replicated", under),
                perReplica(
                        replicas,
                        "high_watermark",
                        "Offset below which all records are committed",
                        Partition::highWatermark),
                perReplica(
                        replicas,
                        "log_end_offset",
                        "Offset of the next record",
                        r -> r.log().endOffset()),
                perReplica(
                        replicas,
                        "log_start_offset",
                        "Offset of the first record",
                        r -> r.log().startOffset()),
                perReplica(
                        replicas,
                        "leader_epoch",
                        "Current leader epoch of the replica",
                        r -> r.state().leaderEpoch()),
                perReplica(
                        replicas,
                        "isr_size",
                        "Replicas in the ISR",
                        r -> r.state().isr().size()),
                lags(replicas, "follower_lag_records", "Records by which a follower lags", Partition.Lag::records),
                lags(
                        replicas,
                        "follower_lag_milliseconds",
                        "Time since a follower was last caught up",
                        Partition.Lag::ms),
                throttled(node.replicas().throttledMs()));
    }

    private static GaugeSnapshot lags(
            Collection<Partition> replicas, String name, String help, ToLongFunction<Partition.Lag> value) {
        GaugeSnapshot.Builder gauge = named(name, help);
        for (Partition replica : replicas) {
            for (Partition.Lag lag : replica.lags()) {
                Labels labels = labels(replica)
                        .merge(Labels.of(
                                "follower",
                                Integer.toString(lag.replica()),
                                "seen_by",
                                replica.isLeader() ? "leader" : "follower"));
                gauge.dataPoint(new GaugeDataPointSnapshot((double) value.applyAsLong(lag), labels, null));
            }
        }
        return gauge.build();
    }

    private static CounterSnapshot throttled(Map<String, Long> throttledMs) {
        CounterSnapshot.Builder counter = CounterSnapshot.builder()
                .name(PREFIX + "replication_throttled_milliseconds")
                .help("Time for which a replication throttle limited followers outside the ISR");
        throttledMs.forEach((side, ms) ->
                counter.dataPoint(new CounterDataPointSnapshot((double) ms, Labels.of("side", side), null, 0)));
        return counter.build();
    }

    private static GaugeSnapshot perReplica(
            Collection<Partition> replicas, String name, String help, ToLongFunction<Partition> value) {
        GaugeSnapshot.Builder gauge = named(name, help);
        replicas.forEach(replica -> gauge.dataPoint(
                new GaugeDataPointSnapshot((double) value.applyAsLong(replica), labels(replica), null)));
        return gauge.build();
    }

    private static Labels labels(Partition replica) {
        return Labels.of(
                "topic",
                replica.id().topic(),
                "partition",
                Integer.toString(replica.id().partition()));
    }

    private static GaugeSnapshot gauge(String name, String help, long value) {
        return named(name, help)
                .dataPoint(new GaugeDataPointSnapshot((double) value, Labels.EMPTY, null))
                .build();
    }

    private static GaugeSnapshot.Builder named(String name, String help) {
        return GaugeSnapshot.builder().name(PREFIX + name).help(help);
    }

    @Override
    public void close() {
        server.ifPresent(HTTPServer::close);
    }
}
