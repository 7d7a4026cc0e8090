package io.sunder.extension.application.run;

import io.sunder.extension.application.run.ApplicationEnd.Outcome;
import io.sunder.extension.application.run.ResultReader.Listing;
import io.sunder.extension.application.run.ResultWait.Presence;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.harness.cluster.evidence.NodeData;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.Schedule;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.phase.TestBed;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.application.StoredRecord;
import io.sunder.workloads.client.EncodedInput;
import io.sunder.workloads.client.InputStamp;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaException;

/**
 * Obtains the expected results of a run: the application processes the same input on a new cluster without faults. The
 * logs are kept in the run's subdirectory {@code fault-free}.
 */
final class FaultFreeRun {
    private final RunContext run;
    private final TestBed tested;
    private final ApplicationSpec application;

    /** Creates the second run of {@code original}, whose cluster {@code tested} is still running. */
    FaultFreeRun(RunContext original, TestBed tested, ApplicationSpec application) {
        Scenario first = original.scenario();
        Scenario scenario = first.inRun(first.topics(), first.workload(), Schedule.of(List.of()), Optional.empty());
        Path directory = original.directory().faultFree();
        RunException.wrapIo(directory + " cannot be created", () -> Files.createDirectories(directory));
        this.run = new RunContext(
                original.settings().withScenario(scenario),
                RunDirectory.of(directory),
                original.console(),
                original.stop(),
                original.clock());
        this.tested = tested;
        this.application = application;
    }

    /** Returns the results for some input. A failure leaves the verdict unknown, so it is not a harness error. */
    List<Listing> results(List<StoredRecord> input) throws ListingException, InterruptedException {
        run.console().print("expected  processing the " + input.size() + " input records again, without faults");
        try (TestBed bed = TestBed.setUp(run)) {
            run.stop()
                    .onForce(() ->
                            List.of(bed, tested).forEach(one -> one.cluster().close()));
            Map<String, String> topicIds =
                    new RunTopics(bed.brokers()).ensureCreated(run.scenario().topics(), false);
            bed.trace().registerTopicIds(topicIds);
            return process(bed, input);
        } catch (ClusterException | KafkaException | ScenarioException | StoppedException e) {
            throw failure(String.valueOf(e.getMessage()));
        } finally {
            run.stop().onForce(tested.cluster()::close);
            run.saveEvidence(
                    "the replicas' logs",
                    () -> NodeData.condense(run.directory().path(), List.of(), false));
        }
    }

    private List<Listing> process(TestBed bed, List<StoredRecord> input) throws ListingException, InterruptedException {
        try (RunningApplication running = new RunningApplication(run, bed, application, (instance, change) -> {})) {
            ResultReader reader = new ResultReader(running, id -> Optional.empty());
            new ApplicationStart(running, reader).start();
            running.deployment().supervise();
            write(input, running);
            Outcome outcome =
                    new ApplicationEnd(running, reader, Optional.empty(), () -> 0).await(_ -> Presence.UNKNOWN);
            if (outcome.catchUp().problem().isPresent()) {
                throw failure(outcome.catchUp().problem().get() + "\n" + running.logTail());
            }
            if (running.deployment().all().stream().anyMatch(instance -> instance.failures() > 0)) {
                throw failure("an instance exited\n" + running.logTail());
            }
            return outcome.listings().orElseThrow(() -> failure(outcome.problem()));
        }
    }

    /**
     * The records are encoded again, because their bytes may refer to a service of the first run, such as a schema
     * registry.
     */
    private static void write(List<StoredRecord> input, RunningApplication running) throws InterruptedException {
        List<EncodedInput> encoded = new InputFeed(running)
                .encode(input.stream()
                        .map(record -> running.input()
                                .get(record.number().orElseThrow())
                                .orElseThrow())
                        .toList());
        running.topics()
                .write(IntStream.range(0, input.size())
                        .mapToObj(i -> InputStamp.stamped(
                                encoded.get(i).message(),
                                encoded.get(i).number(),
                                input.get(i).message().timestamp()))
                        .toList());
    }

    private static ListingException failure(String problem) {
        return new ListingException("the fault-free run failed: " + problem, true);
    }
}
