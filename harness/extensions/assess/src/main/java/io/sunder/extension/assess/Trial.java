package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.Configuration.Property;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One row of an assessment: a failure, and the topic and the zone at which it aims.
 *
 * @param configuration has only that topic, so that the trouble of another cannot hold up its clients
 * @param namesTopic whether the failure has a row for each of several topics
 * @param zone the zone that fails, if one does
 */
record Trial(Failure failure, Configuration configuration, boolean namesTopic, Optional<String> zone) {

    /** Returns a trial for each kind of topic that the failure concerns, and for each zone that differs. */
    static List<Trial> all(Failure failure, Configuration read) {
        Configuration configuration = failure.aimsAt(Weakness.AUTO_COMMIT) ? withAutoCommits(read) : read;
        List<TopicSpec> topics = configuration.scenario().topics();
        List<TopicSpec> subjects = failure.concernsTopics()
                ? topics
                : List.of(Collections.max(topics, Comparator.comparingInt(TopicSpec::replicationFactor)));
        ZoneLayout zones = new ZoneLayout(configuration);
        List<Optional<String>> failed = failure.failsZone() && zones.names().size() > 1
                ? zones.differing().stream().map(Optional::of).toList()
                : List.of(Optional.empty());
        List<Trial> trials = new ArrayList<>();
        for (Optional<String> zone : failed) {
            for (TopicSpec subject : subjects) {
                trials.add(new Trial(failure, only(subject, configuration), subjects.size() > 1, zone));
            }
        }
        return trials;
    }

    private static Configuration withAutoCommits(Configuration configuration) {
        return configuration
                .autoCommitting()
                .map(consumer -> configuration.with(file -> file.with("workload.consumer", consumer)))
                .orElse(configuration);
    }

    static Configuration only(TopicSpec topic, Configuration configuration) {
        Scenario all = configuration.scenario();
        int rate =
                -Math.floorDiv(-all.workload().get(Workload.RATE), all.topics().size());
        return configuration.with(file -> file.withTopics(List.of(topic)).with("workload.rate", rate));
    }

    TopicSpec topic() {
        return configuration.scenario().topics().get(0);
    }

    /** Returns a text such as {@code zone-failure (east, refunds)}. */
    String name() {
        String aims = Stream.concat(zone.stream(), Stream.of(topic().name()).filter(any -> namesTopic))
                .collect(Collectors.joining(", "));
        return failure.name() + (aims.isEmpty() ? "" : " (" + aims + ")");
    }

    /** Returns whether it is tried by default. A failure that aims at a weakness is tried only if that exists. */
    boolean isCalledFor() {
        return failure.aim().map(weakness -> weakness.isIn(configuration)).orElse(true);
    }

    /** Returns whether it must be survived unless the user names the failures. Unused transactions need not be. */
    boolean isRequiredByDefault() {
        return failure.isRequiredByDefault()
                && (!failure.aimsAt(Weakness.TRANSACTIONS) || configuration.has(Property.TRANSACTIONS));
    }

    /** Returns the same trial on a changed configuration. */
    Trial on(Configuration changed) {
        return new Trial(failure, changed, namesTopic, zone);
    }
}
