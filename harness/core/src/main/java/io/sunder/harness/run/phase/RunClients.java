package io.sunder.harness.run.phase;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.Security;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.run.observe.RunJournal;
import io.sunder.harness.run.plan.ClientChoice;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunWorkload;
import io.sunder.harness.run.plan.UnknownSettings;
import io.sunder.harness.runtime.process.OrphanGuard;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.histories.verdict.Warning.Advice;
import io.sunder.workloads.adapter.AdapterHello;
import io.sunder.workloads.adapter.ProgramClients;
import io.sunder.workloads.client.GroupProtocol;
import io.sunder.workloads.client.PollRate;
import io.sunder.workloads.client.ProgramException;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import io.sunder.workloads.library.LibraryClients;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.slf4j.LoggerFactory;

/** The clients of a run, as its {@link ClientChoice} selects them. */
public final class RunClients implements AutoCloseable {

    /** Limits the notes, so that a program that crashes on every request does not bury the verdict. */
    private static final int MAX_REPORTED_PROBLEMS = 5;

    private final Optional<ProgramClients> programs;
    private final Optional<OrphanGuard> guard;
    private final Optional<AdapterHello> hello;
    private final KafkaClients kafka;

    private final Queue<String> ignored = new ConcurrentLinkedQueue<>();
    private volatile Optional<RunJournal> journal = Optional.empty();

    /** Starts the client programs for the initial clients, and waits until they are ready. */
    public RunClients(RunContext run) {
        Scenario scenario = run.scenario();
        Console console = run.console();
        Set<String> configured = ConcurrentHashMap.newKeySet();
        configured.addAll(scenario.workload().get(Workload.PRODUCER).keySet());
        configured.addAll(scenario.workload().get(Workload.CONSUMER).keySet());
        if (!scenario.cluster().security().equals(Security.NONE)) {
            configured.add("security.protocol");
        }
        configured.removeIf(scenario.limits().unchecked()::covers);
        AtomicInteger problems = new AtomicInteger();
        ProgramClients.Notes notes = new ProgramClients.Notes() {
            @Override
            public void problem(String message) {
                LoggerFactory.getLogger(RunClients.class).warn("{}", message);
                int number = problems.incrementAndGet();
                if (number <= MAX_REPORTED_PROBLEMS + 1) {
                    String note = number <= MAX_REPORTED_PROBLEMS
                            ? SecretSettings.maskedText(message)
                            : "more client program errors occurred; see sunder.log";
                    journal.ifPresent(open -> {
                        console.note(Advice.ALSO_DECIDED.of("client: " + note));
                        open.note(NoteKind.CLIENT, List.of(note));
                    });
                }
            }

            @Override
            public void ignored(String property) {
                if (configured.remove(property)) {
                    ignored.add("the client program ignores " + property);
                    recordIgnored();
                }
            }
        };
        Optional<List<String>> command = ClientChoice.program(scenario).map(ClientChoice::command);
        this.guard = command.map(_ -> OrphanGuard.start());
        this.programs = command.map(
                words -> programs(run, guard.orElseThrow().guarded(words), scenario.plannedPartitions(), notes));
        this.hello = prepare(scenario.workload());
        this.kafka = programs.isPresent() ? programs.get() : javaClients(run);
    }

    /**
     * Returns the built-in client or a library. Clients from a build with mutants get the property that enables the
     * mutants, as its nodes do.
     */
    private static KafkaClients javaClients(RunContext run) {
        Scenario scenario = run.scenario();
        PollRate rate = RunWorkload.pollRate(scenario);
        if (!ClientChoice.isLibrary(scenario)) {
            return KafkaClients.network(rate);
        }
        List<String> defects = BuiltInBroker.defectsIn(scenario.cluster().properties());
        boolean planted = !defects.isEmpty()
                && ClientChoice.owner(scenario)
                        .filter(ApacheKafka::mayPlantDefects)
                        .isPresent();
        return new LibraryClients(
                library(run),
                rate,
                planted ? Map.of(BuiltInBroker.DEFECT_PROPERTY, String.join(",", defects)) : Map.of());
    }

    private static ClassLoader library(RunContext run) {
        return run.settings().runtime().clientLoader(() -> ClientChoice.jars(run.scenario(), run.console()));
    }

    private static ProgramClients programs(
            RunContext run, List<String> command, List<String> partitions, ProgramClients.Notes notes) {
        return new ProgramClients(
                command, run.directory().clients(), partitions, ProgramClients.GRACE_PERIOD, notes, run.clock());
    }

    private Optional<AdapterHello> prepare(WorkloadSettings workload) {
        int count = Stream.of(
                        Workload.PRODUCERS, Workload.CONSUMERS, Workload.END_OFFSET_READERS, TxnWorkload.TRANSACTORS)
                .filter(workload::has)
                .mapToInt(workload::get)
                .sum();
        try {
            return programs.map(all -> all.prepare(count));
        } catch (KafkaException e) {
            close();
            throw new RunException(count + " client programs cannot be started concurrently: " + e.getMessage(), e);
        }
    }

    /**
     * Records later program errors in the history, which makes the verdict unknown at best. Close this object before
     * the journal.
     */
    RunClients reportingTo(RunJournal open) {
        journal = Optional.of(open);
        recordIgnored();
        return this;
    }

    /** A program can report a setting before the history exists. */
    private void recordIgnored() {
        journal.ifPresent(open -> {
            for (String problem = ignored.poll(); problem != null; problem = ignored.poll()) {
                open.note(NoteKind.NOT_IN_EFFECT, List.of(problem));
            }
        });
    }

    /** Returns a message for each setting of the scenario that its library does not have. */
    static List<String> ignoredSettings(RunContext run) {
        if (!ClientChoice.isLibrary(run.scenario())) {
            return List.of();
        }
        ClassLoader library = library(run);
        return Stream.concat(
                        ignored(run.scenario(), Workload.PRODUCER, library, ProducerConfig.class),
                        ignored(run.scenario(), Workload.CONSUMER, library, ConsumerConfig.class))
                .toList();
    }

    private static Stream<String> ignored(
            Scenario scenario, Setting<Map<String, String>> role, ClassLoader library, Class<?> config) {
        Set<String> known = LibraryClients.settingNames(library, config);
        String owner = "the " + role.key() + " of this kafka-clients";
        return scenario.workload().get(role).keySet().stream()
                .filter(name -> !known.contains(name))
                .sorted()
                .flatMap(name -> UnknownSettings.describe(scenario, owner, name, known).stream());
    }

    /** Throws {@link ScenarioException} if a library is unavailable, or a program fails its handshake. */
    public static void requireAvailable(RunContext run) {
        if (ClientChoice.isLibrary(run.scenario())) {
            WorkloadSettings workload = run.scenario().workload();
            Set<String> settings = LibraryClients.settingNames(library(run), ConsumerConfig.class);
            if (workload.groupProtocols().contains(GroupProtocol.CONSUMER)
                    && !settings.contains(ConsumerConfig.GROUP_PROTOCOL_CONFIG)) {
                throw ClientChoice.invalidClient(
                        workload.get(Workload.CLIENT),
                        "the group protocol 'consumer' needs the Java client 3.7 or later");
            }
        }
        ClientChoice.program(run.scenario()).ifPresent(client -> {
            run.console().detail("client    " + SecretSettings.maskedText(client));
            try (OrphanGuard guard = OrphanGuard.start();
                    ProgramClients probe =
                            programs(run, guard.guarded(ClientChoice.command(client)), List.of(), alsoThrown -> {})) {
                String workload = run.scenario().workload().kind().name();
                if (probe.handshake().lacks(workload)) {
                    throw ClientChoice.invalidClient(client, "it does not list " + workload + " among its workloads");
                }
            } catch (ProgramException e) {
                throw ClientChoice.invalidClient(
                        client, e.getMessage() + "; 'sunder check client' tests it step by step");
            }
        });
    }

    /** Returns what the client program has declared, or empty for a Java client. */
    public Optional<AdapterHello> hello() {
        return hello;
    }

    KafkaClients kafka() {
        return kafka;
    }

    @Override
    public void close() {
        try {
            programs.ifPresent(ProgramClients::close);
        } finally {
            guard.ifPresent(OrphanGuard::close);
        }
    }
}
