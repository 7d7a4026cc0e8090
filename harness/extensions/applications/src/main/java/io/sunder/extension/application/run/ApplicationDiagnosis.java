package io.sunder.extension.application.run;

import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.application.workload.Output;
import io.sunder.harness.link.trace.InstanceActivity.Snapshot;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.PartitionName;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;

/**
 * Explains from the activity of its instances why an application does not work as its scenario says. The first line of
 * a text is the finding, and the second is advice.
 *
 * @param existingTopics returns the topics of the cluster
 */
record ApplicationDiagnosis(Scenario scenario, ApplicationSpec application, Supplier<Set<String>> existingTopics) {
    /** Returns why the application is not ready for input, or empty if it is. */
    Optional<String> notReading(Snapshot activity) {
        if (activity.connected().isEmpty() && !application.reads().isEmpty()) {
            return Optional.of(
                    "the application has not connected\nIt must take its bootstrap servers from $SUNDER_BOOTSTRAP; 'env' can pass"
                            + " them under another name. For an address in its source code, set 'bootstrap: localhost:9092'");
        }
        List<String> unread = inputPartitions()
                .filter(partition -> !activity.fetchOffsets().containsKey(partition))
                .toList();
        if (!unread.isEmpty()) {
            List<String> fetched = activity.fetchOffsets().keySet().stream()
                    .map(PartitionName::topicOf)
                    .toList();
            return Optional.of("the application is connected, but does not read " + String.join(", ", unread)
                    + otherTopics("reads", fetched, activity) + "\n'reads' must name the topics that it consumes");
        }
        return Optional.empty();
    }

    /** Returns why an instance may still be starting. It may also be a standby, or never use Kafka. */
    Optional<String> mayBeStarting(Snapshot activity) {
        boolean allConsume =
                application.programs().size() == 1 && !application.reads().isEmpty();
        return IntStream.rangeClosed(1, application.instances().size())
                .filter(number -> allConsume
                        || application
                                .instances()
                                .get(number - 1)
                                .launch()
                                .ready()
                                .isEmpty())
                .mapToObj(InstanceNames::name)
                .filter(name -> !(allConsume ? activity.consuming() : activity.connected()).contains(name))
                .map(name -> name + (allConsume ? " neither fetches nor is in a group" : " has not connected"))
                .findFirst()
                .or(() -> activity.consuming().stream()
                        .filter(name -> !allConsume && !activity.fetching().contains(name))
                        .map(name -> name + " is in a group, but does not fetch")
                        .sorted()
                        .findFirst());
    }

    /** Returns why the application has not consumed any input, or empty if it has. */
    Optional<String> notConsuming(Snapshot activity) {
        return application.reads().isEmpty()
                        || inputPartitions()
                                .anyMatch(partition -> activity.fetchOffsets().getOrDefault(partition, 0L) > 0)
                ? Optional.empty()
                : Optional.of("the application has not consumed any input\nIt may be unable to parse the 'input'");
    }

    /** Returns what the application does instead, if an output has topics and it has not written any of them. */
    Optional<String> notWriting(Output output, Snapshot activity) {
        Set<String> written = activity.writtenTopics();
        if (output.topics().isEmpty()
                || !Collections.disjoint(output.topics(), written)
                || !Collections.disjoint(output.deadLetters(), written)) {
            return Optional.empty();
        }
        return Optional.of("the application " + (activity.groups().isEmpty() ? "consumes its input" : "commits offsets")
                + ", but has not written " + String.join(" or ", output.topics())
                + otherTopics("writes", activity.writtenTopics(), activity)
                + "\n'writes' must name the topics with its results, and it must be able to parse the 'input'");
    }

    private String otherTopics(String verb, Collection<String> used, Snapshot activity) {
        String others =
                listed(used.stream().filter(topic -> !application.reads().contains(topic)));
        return (others.isEmpty() ? "" : "; it " + verb + " " + others) + missingTopics(activity);
    }

    /**
     * Returns a clause with the topics that the application asks for and that do not exist; empty if there are none.
     */
    String missingTopics(Snapshot activity) {
        Set<String> existing = existingTopics.get();
        String missing = listed(
                activity.namedTopics().stream().filter(topic -> !existing.contains(topic) && !Topic.isInternal(topic)));
        return missing.isEmpty() ? "" : "; it looks for " + missing + ", which is not among the 'topics'";
    }

    private static String listed(Stream<String> topics) {
        return topics.distinct().sorted().collect(Collectors.joining(", "));
    }

    private Stream<String> inputPartitions() {
        return scenario.partitions().stream().filter(application.contract()::isInput);
    }
}
