package io.sunder.harness.proxy.flow;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A snapshot of an engine's metrics: the standard Toxiproxy counters, and the embedded engine's {@code sunder_}
 * metrics. The mesh reads them directly from an in-process engine, and in Prometheus text format from any other.
 */
public record EngineMetrics(List<Sample> samples) {
    private static final Pattern LINE = Pattern.compile("([A-Za-z_:][A-Za-z0-9_:]*)\\{(.*)\\} (\\S+)");
    private static final Pattern LABEL = Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)=\"((?:[^\"\\\\]|\\\\.)*)\"");

    /** An empty snapshot. */
    public static final EngineMetrics NONE = new EngineMetrics(List.of());

    /** A counter, whose name ends in {@code _total}, or a gauge. */
    public record Sample(String name, Map<String, String> labels, long value) {
        boolean has(String label, String value) {
            return value.equals(labels.get(label));
        }

        /** Returns the sample as a line in Prometheus text format. */
        @Override
        public String toString() {
            return new TreeMap<>(labels)
                    .entrySet().stream()
                            .map(label -> label.getKey() + "=\"" + escaped(label.getValue()) + "\"")
                            .collect(Collectors.joining(",", name + "{", "} " + value));
        }

        private static String escaped(String text) {
            return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        }
    }

    public EngineMetrics {
        samples = List.copyOf(samples);
    }

    /** Parses Prometheus text format, skipping lines without labels. */
    public static EngineMetrics parse(String text) {
        return new EngineMetrics(text.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new Sample(line.group(1), labels(line.group(2)), (long) Double.parseDouble(line.group(3))))
                .toList());
    }

    private static Map<String, String> labels(String text) {
        return LABEL.matcher(text)
                .results()
                .collect(Collectors.toMap(
                        label -> label.group(1), label -> label.group(2).replaceAll("\\\\(.)", "$1")));
    }

    /** Returns all samples in Prometheus text format. */
    public String toPrometheusText() {
        StringBuilder text = new StringBuilder();
        samples.stream()
                .collect(Collectors.groupingBy(Sample::name, TreeMap::new, Collectors.toList()))
                .forEach((name, all) -> {
                    text.append("# TYPE ").append(name).append(name.endsWith("_total") ? " counter\n" : " gauge\n");
                    all.stream()
                            .map(Sample::toString)
                            .sorted()
                            .forEach(line -> text.append(line).append('\n'));
                });
        return text.toString();
    }

    /**
     * Returns the bytes received.
     *
     * @param direction {@code upstream} or {@code downstream}
     */
    public long received(String proxy, String direction) {
        return sum("toxiproxy_proxy_received_bytes_total", proxy, "direction", direction);
    }

    /** Returns the bytes forwarded; see {@link #received}. */
    public long sent(String proxy, String direction) {
        return sum("toxiproxy_proxy_sent_bytes_total", proxy, "direction", direction);
    }

    /** Returns a connection counter of a proxy by its name suffix; see {@link TrafficCounters}. */
    public long connections(String proxy, String suffix) {
        return sum("sunder_proxy_connections_" + suffix, proxy, "proxy", proxy);
    }

    /** Returns a counter of a toxic by its name suffix; see {@link ToxicMeter}. */
    public long toxic(String proxy, String toxic, String suffix) {
        return sum("sunder_toxic_" + suffix, proxy, "toxic", toxic);
    }

    private long sum(String name, String proxy, String label, String value) {
        long sum = 0;
        for (Sample sample : samples) {
            if (sample.name().equals(name) && sample.has("proxy", proxy) && sample.has(label, value)) {
                sum += sample.value();
            }
        }
        return sum;
    }
}
