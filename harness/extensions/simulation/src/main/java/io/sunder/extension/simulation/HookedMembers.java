package io.sunder.extension.simulation;

import io.sunder.extension.simulation.runtime.LibraryHooks;
import io.sunder.harness.broker.InternalNames;
import io.sunder.simulator.hooks.Hook;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** The members of Kafka that the simulator replaces, which a new build may have renamed. */
final class HookedMembers {
    private static final Pattern OWN_CODE = Pattern.compile("(kafka|org/apache/kafka)/.*");

    private HookedMembers() {}

    static InternalNames.Group names() {
        Map<String, Predicate<List<String>>> names = new HashMap<>();
        hookedMembers()
                .forEach((hook, members) ->
                        names.put(hook, constants -> members.stream().anyMatch(member -> isNamed(member, constants))));
        return new InternalNames.Group("these members, so simulations may be slower or replay inexactly", names);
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
