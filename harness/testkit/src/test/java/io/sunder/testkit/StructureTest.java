package io.sunder.testkit;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.sunder.extension.kafka.disk.TornFileRules;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.run.phase.RunPartProvider;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runtime.ClusterRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the directions of dependencies in all modules, the size of cycles, and that libraries can be shaded. These
 * rules are in one class because each of the test JVMs would otherwise import all classes.
 */
@Tag("ci")
class StructureTest {
    private static final int MAX_CLASSES_IN_CYCLE = 12;
    private static final JavaClasses OURS = MainClasses.ALL;

    private static final JavaClasses HARNESS =
            OURS.that(resideInAnyPackage("io.sunder.harness..", "io.sunder.extension.."));

    /** Each package, with those that it may use. Maven enforces the directions between modules. */
    private static final String CORE = """
            error:
            extension: error
            io: error extension
            broker: error extension io
            link: error io broker
            cluster: error io broker link
            runtime: error extension io broker link cluster
            fault: error extension io broker link cluster
            scenario: error extension io broker link cluster fault
            run: error extension io broker link cluster runtime fault scenario
            """;

    @Test
    void thePackagesOfTheCoreDependOnlyOnLowerLayers() {
        checkLayers("core", "io.sunder.harness", CORE);
    }

    /** A POM could add such a dependency, which only a build without the extensions would then notice. */
    @Test
    void onlyExtensionsAndTheTestKitUseExtensions() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.sunder.extension..", "io.sunder.simulator..", "io.sunder.testkit..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.sunder.extension..", "io.sunder.simulator..")
                .check(OURS);
    }

    /** They are compiled for an older Java than the others, and are copied into containers. */
    @ParameterizedTest
    @ValueSource(strings = {"harness/proxy", "harness/node", "target-broker"})
    void codeThatRunsInAKafkaImageUsesNoOtherModule(String module) {
        noClasses()
                .that(MainClasses.inModule(module))
                .should()
                .dependOnClassesThat(resideInAPackage("io.sunder..").and(not(MainClasses.inModule(module))))
                .check(OURS);
    }

    /** The Spark job has this checker without the harness and without a Kafka client. */
    @Test
    void theCheckerOfApplicationsUsesOnlyHistories() {
        String check = "io.sunder.extension.application.check";
        String event = "io.sunder.extension.application.event";
        classes()
                .that()
                .resideInAnyPackage(check, event)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        check,
                        event,
                        "io.sunder.histories..",
                        "java..",
                        "..jackson..",
                        "..fastutil..",
                        "org.jspecify..")
                .check(OURS);
    }

    /** JUnit tests and simulation workers load extensions without the command line. */
    @Test
    void onlyCommandsUseTheCommandLine() {
        noClasses()
                .that()
                .resideInAPackage("io.sunder.extension..")
                .and()
                .haveNameNotMatching(".*(Command|\\.AssessExtension)(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.sunder.harness.cli..", "picocli..")
                .check(OURS);
    }

    /** Also fails if a package is missing from the table, or is empty. No layer may use the parent package. */
    private static void checkLayers(String module, String parent, String table) {
        var layers = layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .ensureAllClassesAreContainedInArchitecture()
                .optionalLayer("parent")
                .definedBy(parent);
        for (String row : table.lines().toList()) {
            String[] sides = row.split(": ?", -1);
            var rule = layers.layer(sides[0])
                    .definedBy(parent + "." + sides[0] + "..")
                    .whereLayer(sides[0]);
            layers = sides[1].isEmpty()
                    ? rule.mayNotAccessAnyLayer()
                    : rule.mayOnlyAccessLayers(sides[1].split(" ", -1));
        }
        layers.check(HARNESS.that(resideInAPackage(parent + "..")).that(MainClasses.inModule("harness/" + module)));
    }

    /** The steps of a run are in {@code run.phase}, and only the registry knows the parts. */
    @Test
    void onlyTheRegistryNamesThePartsOfARun() {
        String[] parts = {
            "io.sunder.harness.run.part", "io.sunder.extension.kafka.part", "io.sunder.extension.application.run"
        };
        noClasses()
                .that()
                .resideOutsideOfPackages(parts)
                .and()
                .doNotHaveSimpleName("RunParts")
                .and()
                .areNotAssignableTo(RunPartProvider.class)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(parts)
                .check(HARNESS);
    }

    @Test
    void onlyTheRegistryNamesTheRuntimes() {
        classes()
                .that()
                .implement(ClusterRuntime.class)
                .should()
                .onlyHaveDependentClassesThat()
                .haveNameMatching(".*\\.(Runtimes|\\w+Extension|\\w+Runtime)(\\$.*)?")
                .check(OURS);
    }

    /**
     * Central code reads a runtime's properties. ArchUnit cannot see the operands of a comparison, so this reads the
     * sources.
     */
    @Test
    void nobodyAsksWhichRuntimeThisIs() throws IOException {
        String names = "\"(" + String.join("|", Runtimes.names()) + ")\"";
        Pattern comparison = Pattern.compile(String.join(
                "|",
                "([=!]=|equals\\()\\s*Runtimes\\.",
                "Runtimes\\.\\w+\\([^()]*\\)\\s*([=!]=|\\.equals)",
                "[rR]untime(\\(\\))?\\s*([=!]=|(\\.name\\(\\))?\\s*\\.equals\\(" + names + ")",
                "(switch |equals)\\([\\w.()]*[rR]untime(\\(\\))?\\.name\\(\\)"));
        for (String module : MainClasses.MODULES) {
            try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String source = Files.readString(file);
                    assertFalse(
                            source.contains("untime")
                                    && comparison.matcher(source).find(),
                            file + " compares runtimes");
                }
            }
        }
    }

    /** Central code reads a fault's declaration. */
    @Test
    void onlyTheRulesOfAFaultTestForItsType() {
        assertEquals(
                List.of(LinkFault.class.getName(), TornFileRules.class.getName()),
                HARNESS.stream()
                        .flatMap(type -> type.getInstanceofChecks().stream())
                        .filter(check -> check.getRawType().isAssignableTo(Fault.class))
                        .map(check -> check.getOwner().getOwner().getName())
                        .sorted(Comparator.reverseOrder())
                        .toList());
    }

    /** Top-level type names are unique, so that a name identifies one file. */
    @Test
    void topLevelTypeNamesAreUniqueAcrossModules() throws IOException {
        Map<String, List<Path>> types = new TreeMap<>();
        for (String module : MainClasses.MODULES) {
            try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main/java"))) {
                files.filter(file -> file.toString().endsWith(".java"))
                        .filter(file -> !file.endsWith("package-info.java"))
                        .forEach(
                                file -> types.computeIfAbsent(file.getFileName().toString(), name -> new ArrayList<>())
                                        .add(file));
            }
        }
        assertTrue(types.size() > 400, "only " + types.size() + " files were seen");
        types.values().removeIf(files -> files.size() == 1);
        assertEquals(Map.of(), types);
    }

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
        String notRelocated = "(java|org\\.testcontainers|com\\.github\\.dockerjava)\\..*|[a-z]+|[A-Z]";
        assertThat(OURS.stream()
                        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                        .map(access -> access.getTarget())
                        .filter(target ->
                                target.getOwner().getName().matches("(org.testcontainers|com.github.dockerjava).*")))
                .isNotEmpty()
                .allSatisfy(target -> assertThat(Stream.concat(
                                target.getRawParameterTypes().stream(), Stream.of(target.getRawReturnType())))
                        .as(target.getFullName())
                        .allMatch(type ->
                                type.getName().replaceAll("^\\[+L?|;$", "").matches(notRelocated)));
    }

    /** Returns the groups of units that all depend on each other, directly or not. */
    private static Set<Set<String>> cycles(Function<JavaClass, String> unit) {
        Map<String, Set<String>> uses = new HashMap<>();
        for (JavaClass type : OURS) {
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
