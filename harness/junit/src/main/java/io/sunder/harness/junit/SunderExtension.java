package io.sunder.harness.junit;

import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.histories.verdict.Printable;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.VerdictText;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.commons.support.AnnotationSupport;

/** Starts a run before each test, resolves the test's parameters, and checks and stops the run afterwards. */
final class SunderExtension
        implements ExecutionCondition,
                AfterAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                ParameterResolver,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {
    private static final Namespace NAMESPACE = Namespace.create(SunderExtension.class);
    private static final Map<Class<?>, Function<TestRun, Object>> PARAMETERS = Map.of(
            Cluster.class, Cluster::new, Links.class, Links::new, Nemesis.class, Nemesis::new, Run.class, Run::new);

    private static final String HAS_BEGUN = "a test has begun";

    /** The classes that JUnit is running. */
    private static final Map<Class<?>, ExtensionContext> CLASSES = new ConcurrentHashMap<>();

    /** Notes the class. Only a condition is evaluated before an instance of it is created, whatever its lifecycle. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getElement().equals(context.getTestClass())) {
            CLASSES.put(context.getRequiredTestClass(), context);
        }
        return ConditionEvaluationResult.enabled("Sunder disables no test");
    }

    /** Returns the cluster of a class, or of its only running subclass. */
    static Cluster sharedBy(Class<?> testClass) {
        List<ExtensionContext> running = CLASSES.entrySet().stream()
                .filter(one -> CLASSES.containsKey(testClass)
                        ? one.getKey() == testClass
                        : testClass.isAssignableFrom(one.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        if (running.size() != 1) {
            throw new IllegalStateException("JUnit must be running one class with @SunderTest that is or extends "
                    + testClass.getName() + ", but is running " + running.size());
        }
        return share(running.get(0));
    }

    private static Cluster share(ExtensionContext ofClass) {
        SunderTest annotation =
                onClass(ofClass).orElseThrow(() -> new ExtensionConfigurationException("@SunderTest is missing"));
        if (shared(ofClass).filter(cluster -> cluster.isFor(annotation)).isEmpty()) {
            if (ofClass.getStore(NAMESPACE).get(List.of(HAS_BEGUN, ofClass.getRequiredTestClass())) != null) {
                throw new ExtensionConfigurationException(
                        "a test of this class has begun with a cluster of its own; request the"
                                + " shared one before the first test, or take Cluster as a parameter of the test");
            }
            String name = TestSettings.name(ofClass.getRequiredTestClass(), "all");
            RunSettings settings = RelocatingClassLoader.during(
                    () -> TestSettings.of(annotation, name, ofClass.getUniqueId(), ofClass::getConfigurationParameter));
            try (Console console =
                    TestConsole.open(ofClass.getRequiredTestClass().getSimpleName())) {
                console.progress("starting the cluster of the class");
                ClassCluster cluster = RelocatingClassLoader.during(() -> new ClassCluster(annotation, settings));
                ofClass.getStore(NAMESPACE).put(ClassCluster.class, cluster);
            }
        }
        return shared(ofClass).orElseThrow().view();
    }

    /** Returns the cluster of the test's class, or of an enclosing class. */
    private static Optional<ClassCluster> shared(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(ClassCluster.class, ClassCluster.class));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        CLASSES.remove(context.getRequiredTestClass());
        Optional.ofNullable(context.getStore(NAMESPACE).remove(ClassCluster.class, ClassCluster.class))
                .ifPresent(cluster -> {
                    cluster.close();
                    cluster.requireClientWrites();
                });
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        context.getStore(NAMESPACE)
                .put(TestRun.class, RelocatingClassLoader.during(() -> begin(annotation(context), context)));
    }

    private static SunderTest annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), SunderTest.class)
                .or(() -> onClass(context))
                .orElseThrow(() -> new ExtensionConfigurationException("@SunderTest is missing"));
    }

    private static TestRun begin(SunderTest annotation, ExtensionContext context) throws InterruptedException {
        String test = TestSettings.name(
                context.getRequiredTestClass(), context.getRequiredTestMethod().getName());
        RunSettings settings =
                TestSettings.of(annotation, test, context.getUniqueId(), context::getConfigurationParameter);
        long invocation = TestSettings.invocation(context.getUniqueId());
        String label = invocation == 1 ? test : test + " #" + invocation;
        if (settings.runtime().runsInWorker()) {
            requireNoLiveParameters(test, context.getRequiredTestMethod());
            try (Console console = TestConsole.open(label)) {
                return TestRun.simulate(settings, console);
            }
        }
        Optional<ClassCluster> shared = shared(context);
        if (shared.isPresent() && !shared.get().isFor(annotation)) {
            throw new ExtensionConfigurationException(
                    test + " has a @SunderTest of its own, but its class shares a cluster, which its"
                            + " faults would miss; move it to another class");
        }
        CLASSES.getOrDefault(context.getRequiredTestClass(), context)
                .getStore(NAMESPACE)
                .put(List.of(HAS_BEGUN, context.getRequiredTestClass()), true);
        Console console = TestConsole.open(label);
        return shared.isPresent()
                ? shared.get().begin(settings, console)
                : TestRun.begin(
                        settings, !annotation.scenario().isEmpty(), console, List.of(annotation.clientTopics()));
    }

    private static void requireNoLiveParameters(String test, Method method) {
        List<String> live = Stream.of(method.getParameterTypes())
                .filter(type -> PARAMETERS.containsKey(type) && type != Run.class)
                .map(Class::getSimpleName)
                .toList();
        if (!live.isEmpty()) {
            throw new ExtensionConfigurationException(
                    test + " cannot have parameters of type " + String.join(", ", live)
                            + " in simulation, because neither a test's code nor its own clients can reach a simulated cluster;"
                            + " write the faults into the scenario, or use another runtime");
        }
    }

    /** Finds the annotation on the test class or on an enclosing class. */
    private static Optional<SunderTest> onClass(ExtensionContext context) {
        for (Class<?> one = context.getRequiredTestClass(); one != null; one = one.getEnclosingClass()) {
            Optional<SunderTest> found = AnnotationSupport.findAnnotation(one, SunderTest.class);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Optional<TestRun> run(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(TestRun.class, TestRun.class));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return PARAMETERS.containsKey(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (parameter.getParameter().getType() == Cluster.class && run(context).isEmpty()) {
            return sharedBy(context.getRequiredTestClass());
        }
        TestRun run = run(context)
                .orElseThrow(() -> new ParameterResolutionException("a run exists only during a test: "
                        + parameter.getParameter().getType().getSimpleName()
                        + " is available in test methods, @BeforeEach and @AfterEach"));
        return Objects.requireNonNull(PARAMETERS.get(parameter.getParameter().getType()))
                .apply(run);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withRunDirectory(context, failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withRunDirectory(context, failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withRunDirectory(context, failure);
    }

    private static Throwable withRunDirectory(ExtensionContext context, Throwable failure) {
        return run(context)
                .flatMap(TestRun::directory)
                .map(kept -> FailureNote.on(failure, kept.path()))
                .orElse(failure);
    }

    /**
     * Decides what the test has asked for. The run directory is kept only if the test failed.
     */
    @Override
    public void afterEach(ExtensionContext context) throws InterruptedException {
        Optional<TestRun> found = run(context);
        if (found.isEmpty()) {
            return;
        }
        try (TestRun run = found.get()) {
            if (context.getExecutionException().isPresent()) {
                run.directory()
                        .ifPresent(kept -> context.publishReportEntry(
                                "sunder.run.directory", kept.path().toString()));
                return;
            }
            History history = run.finish();
            HistoryAssert check = new HistoryAssert(history);
            List<Criterion> criteria = new ArrayList<>(run.unfinishedAssertions());
            criteria.add(history.criterion(run.expected()));
            if (annotation(context).clientTopics().length > 0) {
                Criterion writes = check.clientWrites();
                shared(context).ifPresentOrElse(cluster -> cluster.add(writes), () -> criteria.add(writes));
            }
            publish(check.require(criteria), history.verdict(), context);
            run.directory().ifPresent(passed -> passed.delete());
        } finally {
            shared(context).ifPresent(cluster -> cluster.end(found.get()));
        }
    }

    /** Few tools show entries, so warnings are also printed. */
    private static void publish(Decision decision, Verdict verdict, ExtensionContext context) {
        String summary = Printable.line(decision.firstLine()) + "\n" + VerdictText.overview(verdict)
                + verdict.warnings().stream()
                        .map(warning -> "warning: " + Printable.line(warning) + "\n")
                        .collect(Collectors.joining());
        context.publishReportEntry("sunder.result", summary);
        if (decision.damaged() || !verdict.warnings().isEmpty()) {
            System.err.print("sunder: warning: " + context.getDisplayName() + ": " + summary);
        }
    }
}
