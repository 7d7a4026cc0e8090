package io.sunder.harness.junit;

import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Result;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.ExternalClients;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.ReusableCluster;
import io.sunder.harness.scenario.Scenario;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** The cluster that the tests of one class share. They take turns, and each has a run and a verdict of its own. */
final class ClassCluster implements AutoCloseable {
    private final SunderTest annotation;
    private final OngoingRuns runs = new OngoingRuns(RunReporter::new);
    private final Thread shutdownHook = new Thread(runs::force, "sunder-class-end");
    private final Semaphore turn = new Semaphore(1);
    private final ReusableCluster cluster;
    private volatile Optional<TestRun> current = Optional.empty();
    private final List<Criterion> clientWrites = new CopyOnWriteArrayList<>();

    /** Starts the cluster, and creates its topics. */
    ClassCluster(SunderTest annotation, RunSettings settings) throws InterruptedException {
        Scenario scenario = settings.scenario();
        if (settings.runtime().runsInWorker()
                || !scenario.workload().kind().coordinatorTopics().isEmpty()) {
            throw new ExtensionConfigurationException("the tests of " + scenario.name()
                    + " cannot share a cluster, because "
                    + (settings.runtime().runsInWorker()
                            ? "it is simulated"
                            : "the workload " + scenario.workload().kind().name() + " needs empty topics")
                    + "; use Cluster only in test methods, @BeforeEach and @AfterEach");
        }
        Validation.require(settings);
        this.annotation = annotation;
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        RunDirectory failedStart = RunDirectory.create(settings.store(), scenario.name(), Instant.now());
        this.cluster = new ReusableCluster(settings, runs, failedStart);
        failedStart.delete();
        try {
            cluster.createLasting();
        } catch (RuntimeException | InterruptedException e) {
            close();
            throw e;
        }
    }

    boolean isFor(SunderTest other) {
        return annotation.equals(other);
    }

    /** Returns a view that is valid for the entire class. */
    Cluster view() {
        return new Cluster(
                () -> current.orElseThrow(
                        () -> new IllegalStateException("between tests, only the address of the cluster is available")),
                cluster::access);
    }

    /** Starts the run of a test, once the previous test has {@linkplain #end ended}. */
    TestRun begin(RunSettings settings, Console console) throws InterruptedException {
        turn.acquire();
        try {
            var clients = ExternalClients.ofTest(List.of(annotation.clientTopics()), () -> true, true);
            current = Optional.of(TestRun.begin(
                    settings,
                    !annotation.scenario().isEmpty(),
                    console,
                    (stop, run) -> cluster.execute(settings, clients, console, stop, run)));
            try (TestTopics topics = new TestTopics(cluster.access(), TestTopics.Start.EMPTY)) {
                current.get().withTopics(clients.topics(), topics.now());
            }
            return current.get();
        } catch (RuntimeException | Error | InterruptedException e) {
            current.ifPresent(TestRun::close);
            current = Optional.empty();
            turn.release();
            throw e;
        }
    }

    /** Notes whether the clients of a test that has passed have written. */
    void add(Criterion writesOfTest) {
        clientWrites.add(writesOfTest);
    }

    /** Fails if the clients of no test have written. A single test need not, since the topics may be another's. */
    void requireClientWrites() {
        if (!clientWrites.isEmpty()
                && clientWrites.stream().noneMatch(criterion -> criterion.result() == Result.PASSED)) {
            Failures.requirePassed(clientWrites, _ -> List.of());
        }
    }

    /** Lets the next test begin, if this run was on the shared cluster. */
    void end(TestRun run) {
        if (current.equals(Optional.of(run))) {
            current = Optional.empty();
            turn.release();
        }
    }

    @Override
    public void close() {
        cluster.close();
        TestRun.removeShutdownHook(shutdownHook);
    }
}
