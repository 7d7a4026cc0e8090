package io.sunder.harness.search.trial;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.ClassConstants;
import io.sunder.harness.broker.LogPatterns;
import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.random.ThreadTemplates;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.io.files.ClusterProgress;
import io.sunder.harness.runtime.simulation.LibraryHooks;
import io.sunder.simulator.hooks.Hook;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * Finds the names of Kafka's internals that Sunder relies on, and that a build no longer has. Nothing fails if Kafka
 * renames a thread or rewords a log message, but a fault or a piece of evidence is lost.
 */
public final class InternalNames {

    private static final Pattern OWN_CODE = Pattern.compile("(kafka|org/apache/kafka)/.*");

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
        Set<String> messages = new TreeSet<>();
        LogPatterns.evidence().forEach(pattern -> messages.add(longestPhrase(pattern)));
        Set<String> threads = new TreeSet<>();
        ThreadTemplates.THREADS.forEach(pattern -> threads.add(pattern.replace("*", "")));
        Map<String, List<String>> hooks = hookedMembers();
        for (Path jar : jars) {
            if (jar.getFileName().toString().startsWith("kafka")) {
                ClassConstants.forEach(jar, (file, constants) -> {
                    messages.removeIf(text -> constants.stream().anyMatch(constant -> constant.contains(text)));
                    threads.removeIf(text -> constants.stream().anyMatch(constant -> constant.contains(text)));
                    hooks.values().removeIf(members -> members.stream().anyMatch(member -> isNamed(member, constants)));
                });
            }
        }
        return Stream.of(
                        line("these log messages, so evidence is lost and known bugs may count as new", messages),
                        line("these thread names, so faults on those threads have no effect", threads),
                        line("these members, so simulations may be slower or replay inexactly", hooks.keySet()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> line(String what, Set<String> names) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("the build lacks " + what + ": " + String.join("; ", names));
    }

    /** Returns the longest run of plain words in a pattern, which is part of one string in Kafka's code. */
    private static String longestPhrase(Pattern pattern) {
        return Stream.of(pattern.pattern().replaceAll("\\\\.", ".").split("[^A-Za-z -]", -1))
                .map(String::strip)
                .reduce("", BinaryOperator.maxBy(Comparator.comparingInt(String::length)));
    }

    /** Returns the members of Kafka that each hook of the simulator replaces. A hook lists the former names too. */
    private static Map<String, List<String>> hookedMembers() {
        Map<String, List<String>> byHook = new TreeMap<>();
        for (Method method : LibraryHooks.class.getMethods()) {
            Map<String, List<String>> bySimpleName = Stream.ofNullable(method.getAnnotation(Hook.class))
                    .flatMap(hook -> Stream.of(hook.value()))
                    .filter(OWN_CODE.asMatchPredicate())
                    .map(member -> StringUtils.substringBefore(member, "("))
                    .collect(Collectors.groupingBy(member ->
                            StringUtils.substringAfterLast(member, "/").replace("Metrics$", "")));
            byHook.putAll(bySimpleName);
        }
        return byHook;
    }

    /** Returns whether a class declares or uses a member. One that is inherited appears only where it is used. */
    private static boolean isNamed(String member, List<String> constants) {
        return constants.contains(StringUtils.substringBeforeLast(member, "."))
                && constants.contains(StringUtils.substringAfterLast(member, "."));
    }
}
