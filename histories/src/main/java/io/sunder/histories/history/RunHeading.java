package io.sunder.histories.history;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The line that says what a run has tested. */
public final class RunHeading {
    private RunHeading() {}

    /**
     * Returns a text such as {@code stale-az on Kafka 4.4.0: 3 brokers, min.insync.replicas=2, acks=all}.
     *
     * @param brokers the number of brokers; 0 if it is unknown
     */
    public static String of(HistoryHeader header, Provenance tested, int brokers) {
        List<String> parts = new ArrayList<>();
        if (brokers > 0) {
            parts.add(brokers + (brokers == 1 ? " broker" : " brokers"));
        }
        parts.add(header.topics().stream()
                .filter(topic -> !topic.name().startsWith("__"))
                .map(topic -> header.topicContracts().getOrDefault(topic.name(), header.contract()))
                .map(contract -> String.valueOf(contract.minInsyncReplicas()))
                .distinct()
                .collect(Collectors.joining(" or ", "min.insync.replicas=", "")));
        if (header.application().isEmpty()) {
            parts.add("acks=" + header.contract().acks().json());
        }
        if (!tested.builtInClient()) {
            parts.add("client " + name(tested.client()));
        }
        return header.run().split("/", 2)[0] + " on " + (tested.simulated() ? "simulated " : "") + name(tested.broker())
                + ": " + String.join(", ", parts);
    }

    private static String name(Provenance.Software program) {
        return (program.name().equals("kafka") ? "Kafka" : program.name())
                + program.version().map(version -> " " + version).orElse("");
    }
}
