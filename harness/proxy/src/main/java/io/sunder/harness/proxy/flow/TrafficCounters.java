package io.sunder.harness.proxy.flow;

import io.sunder.harness.proxy.flow.EngineMetrics.Sample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** The traffic counters of one proxy for one pair of addresses. Thread-safe. */
public final class TrafficCounters {
    /** Connections that reached the upstream server. */
    final LongAdder opened = new LongAdder();

    final LongAdder closed = new LongAdder();
    /** Connections closed because the upstream server could not be reached. */
    final LongAdder refused = new LongAdder();
    /** Connections reset by a toxic. */
    final LongAdder reset = new LongAdder();
    /** Connections closed because the proxy was disabled or removed. */
    final LongAdder cut = new LongAdder();

    private final Map<String, String> labels;
    private final Map<Stream, Bytes> bytes = Map.of(Stream.UPSTREAM, new Bytes(), Stream.DOWNSTREAM, new Bytes());

    /** The byte counters of one direction. */
    static final class Bytes {
        /** Bytes read from the source socket. */
        final LongAdder received = new LongAdder();
        /** Bytes written to the sink socket. */
        final LongAdder sent = new LongAdder();
    }

    public TrafficCounters(Map<String, String> labels) {
        this.labels = Map.copyOf(labels);
    }

    Bytes of(Stream direction) {
        return Objects.requireNonNull(bytes.get(direction));
    }

    /** Returns the samples. Unlike in Toxiproxy, the two byte counters include connections that are still open. */
    public List<Sample> samples() {
        List<Sample> samples = new ArrayList<>();
        bytes.forEach((direction, counted) -> {
            Map<String, String> directionLabels = new HashMap<>(labels);
            directionLabels.put("direction", direction.id());
            samples.add(new Sample("toxiproxy_proxy_received_bytes_total", directionLabels, counted.received.sum()));
            samples.add(new Sample("toxiproxy_proxy_sent_bytes_total", directionLabels, counted.sent.sum()));
        });
        connections(samples, "opened_total", opened.sum());
        connections(samples, "open", Math.max(0, opened.sum() - closed.sum()));
        connections(samples, "refused_total", refused.sum());
        connections(samples, "reset_total", reset.sum());
        connections(samples, "cut_total", cut.sum());
        return samples;
    }

    private void connections(List<Sample> samples, String suffix, long value) {
        samples.add(new Sample("sunder_proxy_connections_" + suffix, labels, value));
    }
}
