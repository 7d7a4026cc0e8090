package io.sunder.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the cycles of all modules small enough to read, and their use of libraries fit for shading. */
@Tag("ci")
class StructureTest {
    private static final int MAX_CLASSES_IN_CYCLE = 12;

    private static final JavaClasses CLASSES = MainClasses.ALL;

    private static String topLevel(JavaClass type) {
        return type.getBaseComponentType().getName().split("\\$", 2)[0];
    }

    @Test
    void packagesHaveNoCycles() {
        assertThat(cycles(JavaClass::getPackageName)).isEmpty();
    }

    @Test
    void cyclesBetweenClassesAreSmall() {
        assertThat(cycles(StructureTest::topLevel))
                .isNotEmpty()
                .allSatisfy(cycle -> assertThat(cycle).hasSizeLessThanOrEqualTo(MAX_CLASSES_IN_CYCLE));
    }

    /** {@code sunder-junit} relocates our other libraries, but uses the user's Testcontainers. */
    @Test
    void noRelocatedTypeIsExchangedWithTestcontainers() {
        String notRelocated = "(java|org\\.testcontainers|com\\.github\\.dockerjava)\\..*|[a-z]+";
        assertThat(CLASSES.stream()
                        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                        .map(access -> access.getTarget())
                        .filter(target ->
                                target.getOwner().getName().matches("(org.testcontainers|com.github.dockerjava).*")))
                .isNotEmpty()
                .allSatisfy(target -> assertThat(Stream.concat(
                                target.getRawParameterTypes().stream(), Stream.of(target.getRawReturnType())))
                        .as(target.getFullName())
                        .allMatch(type -> type.getBaseComponentType().getName().matches(notRelocated)));
    }

    /** Returns the groups of units that all depend on each other, directly or not. */
    private static Set<Set<String>> cycles(Function<JavaClass, String> unit) {
        Map<String, Set<String>> uses = new HashMap<>();
        for (JavaClass type : CLASSES) {
            Set<String> used = uses.computeIfAbsent(unit.apply(type), any -> new HashSet<>());
            type.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .filter(target -> target.getName().startsWith("io.sunder."))
                    .map(unit)
                    .forEach(used::add);
        }
        Map<String, Set<String>> reach = new HashMap<>();
        uses.keySet().forEach(start -> reach.put(start, reachable(start, uses)));
        return reach.keySet().stream()
                .map(one -> reach.get(one).stream()
                        .filter(other -> reach.getOrDefault(other, Set.of()).contains(one))
                        .collect(Collectors.toSet()))
                .filter(group -> group.size() > 1)
                .collect(Collectors.toSet());
    }

    private static Set<String> reachable(String start, Map<String, Set<String>> uses) {
        Set<String> seen = new HashSet<>(Set.of(start));
        Deque<String> pending = new ArrayDeque<>(seen);
        while (!pending.isEmpty()) {
            uses.getOrDefault(pending.pop(), Set.of()).stream()
                    .filter(seen::add)
                    .forEach(pending::add);
        }
        return seen;
    }
}
