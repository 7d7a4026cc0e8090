package io.sunder.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies that every test in the repository belongs to exactly one tier. A unit test ({@code *Test}) without a tag is
 * in the first tier. Every other test needs one tag that {@code pom.xml}, {@code .ci/run} or {@code .ci/nightly}
 * selects. The sources are parsed, since not all modules have been compiled when this test runs.
 */
class TestTiersTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final Pattern SELECTION =
            Pattern.compile("(?:<groups>|-Dgroups='?)(?:none\\(\\) \\| )?([a-z]+(?: \\| [a-z]+)*)");
    private static final Set<String> TEST_ANNOTATIONS =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate");

    /**
     * The short simulated test of each extension, which runs on every change. It is in another module if the extension
     * cannot depend on the simulation.
     */
    private static final Map<String, String> SIMULATED_TESTS = Map.of(
            "applications", "SimulatedLedgerIT.aFaultFreeRunOnASecondClusterShowsALoss",
            "assess", "AssessmentIT.aLossFailsTheAssessmentInAllItsSummaries",
            "hunt", "SimulatedHuntIT.theShrunkScenarioIsSmallerAndStillShowsTheFinding",
            "kafka-faults", "LibraryScenariosIT.shuffledLeadersLoseNothing",
            "known-bugs", "LibraryScenariosIT.aPowerFailureShowsAKnownBugOfKafka",
            "simulation", "ExactReplayIT.eachSeedGivesTheSameTraceAndHistoryInAnotherJvm");

    private final Map<String, List<String>> tagsByTest = new HashMap<>();
    private final Set<String> unitTestTags = new TreeSet<>();
    private final Set<String> integrationTestTags = new TreeSet<>();
    private final Set<String> tagsOfAllModules = new TreeSet<>();
    private final Set<String> usedTags = new TreeSet<>();

    TestTiersTest() throws IOException {
        for (String file : List.of("pom.xml", ".ci/run", ".ci/nightly")) {
            for (String line : Files.readAllLines(ROOT.resolve(file))) {
                Matcher selection = SELECTION.matcher(line);
                if (selection.find()) {
                    List<String> tags = List.of(selection.group(1).split(" \\| ", -1));
                    unitTestTags.addAll(tags);
                    if (!line.contains(" -pl ")) {
                        tagsOfAllModules.addAll(tags);
                    }
                    if (!line.contains("-DskipITs")) {
                        integrationTestTags.addAll(tags);
                    }
                }
            }
        }
    }

    @Test
    void everyTestBelongsToOneTierAndNoTierIsEmpty() throws IOException {
        List<Path> sources = testSources(ROOT);

        assertThat(problems(sources)).isEmpty();
        assertThat(usedTags).isEqualTo(unitTestTags);
        Pattern.compile("-Dit.test=(\\w+)")
                .matcher(Files.readString(ROOT.resolve(".ci/nightly")))
                .results()
                .forEach(named -> assertThat(sources)
                        .map(file -> file.getFileName().toString())
                        .contains(named.group(1) + ".java"));
    }

    @Test
    void eachExtensionHasASimulatedTestInTheSecondTier() throws IOException {
        try (Stream<Path> files = Files.list(ROOT.resolve("harness/extensions"))) {
            assertThat(files.filter(module -> Files.exists(module.resolve("pom.xml"))))
                    .map(module -> module.getFileName().toString())
                    .containsExactlyInAnyOrderElementsOf(SIMULATED_TESTS.keySet());
        }

        problems(testSources(ROOT).stream()
                .filter(file -> file.toString().endsWith("IT.java"))
                .toList());

        SIMULATED_TESTS.forEach((extension, test) -> assertThat(tagsByTest.get(test))
                .as("the tags of %s, for %s", test, extension)
                .containsExactly("ci"));
    }

    /** Returns the tests of a module and of those that its POM lists. */
    private static List<Path> testSources(Path directory) throws IOException {
        List<Path> sources = new ArrayList<>();
        Path tests = directory.resolve("src/test");
        if (Files.isDirectory(tests)) {
            try (Stream<Path> files = Files.walk(tests)) {
                files.filter(file -> file.toString().endsWith(".java") && !file.startsWith(tests.resolve("resources")))
                        .forEach(sources::add);
            }
        }
        Matcher module = MODULE.matcher(Files.readString(directory.resolve("pom.xml")));
        while (module.find()) {
            sources.addAll(testSources(directory.resolve(module.group(1))));
        }
        return sources;
    }

    /** The parent POM skips the integration tests of all other modules unless tags are selected. */
    @Test
    void theIntegrationTestsOfTheFirstTierAreInTheDistribution() throws IOException {
        Path distribution = ROOT.resolve("harness/distribution");

        problems(testSources(ROOT).stream()
                .filter(file -> !file.startsWith(distribution))
                .toList());

        assertThat(usedTags).doesNotContain("verify");
    }

    /** No module depends on these, so a build with {@code -pl} would leave their tests out. */
    @ParameterizedTest
    @CsvSource({"harness/junit-shaded", "harness/distribution"})
    void aLeafModuleUsesOnlyTagsThatRunInAllModules(String module) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/test/java"))) {
            List<Path> sources =
                    files.filter(file -> file.toString().endsWith(".java")).toList();
            assertThat(problems(sources)).isEmpty();
        }
        assertThat(usedTags).isNotEmpty().isSubsetOf(tagsOfAllModules);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            class AIT { @Test void a() {} }                              | AIT.a has no tier
            class AIT { @Tag("ci") @Test void a() {} @Test void b() {} } | AIT.b has no tier
            class AIT extends Base {}                                    | AIT has no tier
            class AIT { @Nested class B { @Test void a() {} } }          | AIT.B.a has no tier
            @Tag("slow") class ATest { @Test void a() {} }               | no tier runs ATest.a with the tag slow
            @Tag("timing") class AIT { @Test void a() {} }               | no tier runs AIT.a with the tag timing
            @Tag("ci") class AIT { @Tag("docker") @Test void a() {} }    | AIT.a is in several tiers
            @Tag("ci") class AChecks { @Test void a() {} }               | Maven does not run AChecks
            """)
    void reportsATestThatWouldBeLost(String source, String problem, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("A.java"), source);

        assertThat(problems(List.of(file))).singleElement().asString().startsWith(problem);
    }

    private List<String> problems(List<Path> sources) throws IOException {
        List<String> problems = new ArrayList<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                for (Object declaration : unit.getTypeDecls()) {
                    if (declaration instanceof ClassTree type) {
                        check(type, problems);
                    }
                }
            }
        }
        return problems;
    }

    private void check(ClassTree type, List<String> problems) {
        String name = type.getSimpleName().toString();
        List<TestCase> tests = testCases(type, name, List.of());
        boolean integration = name.endsWith("IT");
        if (type.getModifiers().getFlags().contains(Modifier.ABSTRACT)) {
            return; // its subclasses are checked
        }
        if (!integration && !name.endsWith("Test")) {
            if (!tests.isEmpty()) {
                problems.add("Maven does not run " + name + ": its name must end with Test or IT");
            }
            return;
        }
        if (tests.isEmpty() || type.getExtendsClause() != null) {
            tests.add(new TestCase(name, tags(type.getModifiers(), List.of())));
        }
        for (TestCase test : tests) {
            usedTags.addAll(test.tags());
            tagsByTest.put(test.name(), test.tags());
            if (test.tags().isEmpty() && integration) {
                problems.add(test.name() + " has no tier; tag it with one of " + integrationTestTags);
            } else if (test.tags().size() > 1) {
                problems.add(test.name() + " is in several tiers: " + test.tags());
            } else if (!(integration ? integrationTestTags : unitTestTags).containsAll(test.tags())) {
                problems.add("no tier runs " + test.name() + " with the tag "
                        + test.tags().get(0));
            }
        }
    }

    private record TestCase(String name, List<String> tags) {}

    private static List<TestCase> testCases(ClassTree type, String name, List<String> enclosingTags) {
        List<String> tags = tags(type.getModifiers(), enclosingTags);
        List<TestCase> tests = new ArrayList<>();
        for (Object member : type.getMembers()) {
            if (member instanceof MethodTree method && isAnnotated(method.getModifiers(), TEST_ANNOTATIONS)) {
                tests.add(new TestCase(name + "." + method.getName(), tags(method.getModifiers(), tags)));
            } else if (member instanceof ClassTree nested && isAnnotated(nested.getModifiers(), Set.of("Nested"))) {
                tests.addAll(testCases(nested, name + "." + nested.getSimpleName(), tags));
            }
        }
        return tests;
    }

    private static boolean isAnnotated(ModifiersTree modifiers, Set<String> annotations) {
        return modifiers.getAnnotations().stream()
                .map(TestTiersTest::simpleName)
                .anyMatch(annotations::contains);
    }

    private static List<String> tags(ModifiersTree modifiers, List<String> inherited) {
        Stream<String> own = modifiers.getAnnotations().stream()
                .filter(annotation -> simpleName(annotation).equals("Tag"))
                .map(annotation -> annotation.getArguments().get(0).toString().replace("\"", ""));
        return Stream.concat(inherited.stream(), own).distinct().toList();
    }

    private static String simpleName(AnnotationTree annotation) {
        return annotation.getAnnotationType().toString().replaceFirst(".*\\.", "");
    }
}
