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
import io.sunder.broker.replica.LocalPartition;
import io.sunder.broker.replica.PartitionRegistration;
import io.sunder.broker.replica.ReplicaLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.TopicPartition;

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

    BrokerMetrics(BrokerCore core) {
        this.core = core;
    }

    private static Counter counter(String name, String help) {
        return Counter.builder()
                .name(PREFIX + name)
                .help(help)
                .labelNames("from")
                .withoutExemplars() // their sampler starts a thread that all brokers of a JVM would share
                .build();
    }

    /** Starts the HTTP server and returns its port. Port 0 selects any free port. */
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
        Gauges liveness = new Gauges();
        liveness.add("up", "Whether the broker's state machine is responsive", state.isEmpty() ? 0 : 1);
        state.addAll(liveness.snapshots());
        return MetricSnapshots.of(state.toArray(MetricSnapshot[]::new));
    }

    /** Reads the gauges. Must run on the core thread. */
    private List<MetricSnapshot> state() {
        BrokerNode node = core.node();
        Collection<LocalPartition> replicas = node.replicas().partitions();
        long fencedBrokers = node.image().brokers().values().stream()
                .filter(BrokerState::fenced)
                .count();
        long leaders = replicas.stream().filter(LocalPartition::isLeader).count();
        long underReplicated = replicas.stream()
                .filter(r -> r.isLeader()
                        && r.state().isr().size() < r.state().replicas().size())
                .count();
        Gauges gauges = new Gauges();
        gauges.add("fenced", "Whether the broker has no session with the controller", node.fenced() ? 1 : 0);
        gauges.add(
                "metadata_records",
                "Metadata records applied by the broker",
                core.image().endOffset());
        gauges.add("fenced_brokers", "Registered brokers without a session", fencedBrokers);
        gauges.add("leaders", "Partitions that the broker leads", leaders);
        gauges.add(
                "under_replicated_partitions",
                "Partitions led by the broker that are under-replicated",
                underReplicated);
        replicas.forEach(replica -> addReplica(gauges, replica));
        List<MetricSnapshot> snapshots = new ArrayList<>(gauges.snapshots());
        snapshots.add(throttled(node.replicas().throttledMs()));
        return snapshots;
    }

    private static void addReplica(Gauges gauges, LocalPartition replica) {
        TopicPartition id = replica.id();
        ReplicaLog log = replica.log();
        PartitionRegistration state = replica.state();
        Labels labels = Labels.of("topic", id.topic(), "partition", Integer.toString(id.partition()));
        gauges.add("high_watermark", "Offset below which all records are committed", labels, replica.highWatermark());
        gauges.add("log_end_offset", "Offset of the next record", labels, log.endOffset());
        gauges.add("log_start_offset", "Offset of the first record", labels, log.startOffset());
        gauges.add("leader_epoch", "Current leader epoch of the replica", labels, state.leaderEpoch());
        gauges.add("isr_size", "Replicas in the ISR", labels, state.isr().size());
        String role = replica.isLeader() ? "leader" : "follower";
        for (LocalPartition.Lag lag : replica.lags()) {
            Labels follower = labels.merge(Labels.of("follower", Integer.toString(lag.replica()), "seen_by", role));
            gauges.add("follower_lag_records", "Records by which a follower lags", follower, lag.records());
            gauges.add("follower_lag_milliseconds", "Time since a follower was last caught up", follower, lag.ms());
        }
    }

    private static CounterSnapshot throttled(Map<String, Long> throttledMs) {
        CounterSnapshot.Builder counter = CounterSnapshot.builder()
                .name(PREFIX + "replication_throttled_milliseconds")
                .help("Time for which a replication throttle limited followers outside the ISR");
        throttledMs.forEach((side, ms) ->
                counter.dataPoint(new CounterDataPointSnapshot((double) ms, Labels.of("side", side), null, 0)));
        return counter.build();
    }

    @Override
    public void close() {
        server.ifPresent(HTTPServer::close);
    }

    /** Collects the data points of one scrape by gauge name. */
    private static final class Gauges {
        private final Map<String, GaugeSnapshot.Builder> byName = new HashMap<>();

        void add(String name, String help, long value) {
            add(name, help, Labels.EMPTY, value);
        }

        void add(String name, String help, Labels labels, long value) {
            byName.computeIfAbsent(PREFIX + name, key -> GaugeSnapshot.builder().name(key))
                    .help(help)
                    .dataPoint(new GaugeDataPointSnapshot((double) value, labels, null));
        }

        List<GaugeSnapshot> snapshots() {
            return byName.values().stream().map(GaugeSnapshot.Builder::build).toList();
        }
    }
}
