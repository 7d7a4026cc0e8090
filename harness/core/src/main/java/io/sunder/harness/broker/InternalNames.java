package io.sunder.harness.broker;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.extension.Extension;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.io.LinePattern;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the names of Kafka's internals that Sunder relies on, and that a build no longer has. Nothing fails if Kafka
 * renames a thread or rewords a log message, but a fault or a piece of evidence is lost.
 */
public final class InternalNames {

    /** An extension that relies on names of Kafka's internals. */
    public interface Provider extends Extension {
        List<Group> internalNames();
    }

    /**
     * Names of one kind.
     *
     * @param consequence completes "the build lacks ...", as in "these thread names, so faults on them have no effect"
     * @param names for each name, whether a class with these constants has it
     */
    public record Group(String consequence, Map<String, Predicate<List<String>>> names) {
        /** Returns a group of texts that each occur in some string of Kafka's code. */
        public static Group ofTexts(String consequence, Stream<String> texts) {
            return new Group(
                    consequence,
                    texts.distinct()
                            .collect(Collectors.toMap(
                                    text -> text,
                                    text -> constants ->
                                            constants.stream().anyMatch(constant -> constant.contains(text)))));
        }
    }

    private InternalNames() {}

    /**
     * Returns a line for each kind of name of which some are missing. Nothing is missing in the releases that Sunder
     * knows.
     */
    public static List<String> missingIn(Target target) {
        try {
            return target instanceof ApacheKafka kafka && !kafka.isDescribed()
                    ? missingIn(kafka.jars(CacheDirectory.find(), ClusterProgress.silent()))
                    : List.of();
        } catch (ClusterException e) {
            return List.of("the internal names of " + target + " were not checked: " + e.getMessage());
        }
    }

    static List<String> missingIn(List<Path> jars) {
        List<Group> groups = new ArrayList<>();
        groups.add(Group.ofTexts(
                "these log messages, so evidence is lost and known bugs may count as new",
                LogPatterns.evidence().stream().map(InternalNames::longestPhrase)));
        Extensions.of(Provider.class).forEach(provider -> groups.addAll(provider.internalNames()));
        List<Group> missing = groups.stream()
                .map(group -> new Group(group.consequence, new TreeMap<>(group.names)))
                .toList();
        for (Path jar : jars) {
            if (jar.getFileName().toString().startsWith("kafka")) {
                ClassConstants.forEach(
                        jar,
                        (file, constants) ->
                                missing.forEach(group -> group.names.values().removeIf(isIn -> isIn.test(constants))));
            }
        }
        return missing.stream()
                .filter(group -> !group.names.isEmpty())
                .map(group -> "the build lacks " + group.consequence + ": " + String.join("; ", group.names.keySet()))
                .toList();
    }

    /** Returns the longest run of plain words in a pattern, which is part of one string in Kafka's code. */
    private static String longestPhrase(LinePattern pattern) {
        return Stream.of(pattern.toString()
                        .replaceAll("\\\\[QE]", "")
                        .replaceAll("\\\\.", ".")
                        .split("[^A-Za-z -]", -1))
                .map(String::strip)
                .reduce("", BinaryOperator.maxBy(Comparator.comparingInt(String::length)));
    }
}
