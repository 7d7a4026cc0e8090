package io.sunder.harness.run;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.sunder.harness.cluster.OrphanGuard;
import io.sunder.harness.report.Console;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.target.ApacheKafka;
import io.sunder.harness.target.CacheDirectory;
import io.sunder.harness.target.Security;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.harness.yaml.SecretSettings;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.NemesisEvent.NoteKind;
import io.sunder.workloads.client.AdapterHello;
import io.sunder.workloads.client.JavaAdapter;
import io.sunder.workloads.client.ProgramClients;
import io.sunder.workloads.client.ProgramException;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import io.sunder.workloads.workload.GroupWorkload;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/**
 * The clients selected by a scenario's {@code client}: the built-in ones, another kafka-clients release, or an external
 * program.
 */
public final class RunClients implements AutoCloseable {
    /** The settings that need more than the protocol of client programs has. */
    private static final List<Setting<?>> BUILT_IN_ONLY = List.of(
            Workload.TOMBSTONE_PERCENT,
            Workload.SENDS_PER_FLUSH,
            GroupWorkload.COMMIT_METADATA,
            GroupWorkload.POLL_PAUSE,
            TxnWorkload.OFFSET_COMMITTERS);

    private static final String RELEASE = "java:";
    private static final Pattern SUPPORTED =
            Pattern.compile("java:(2\\.8|([3-9]|[1-9][0-9])\\.[0-9]+)\\.[0-9][0-9A-Za-z.-]*");

    /** Limits the notes, so that a program that crashes on every request does not bury the verdict. */
    private static final int MAX_REPORTED_PROBLEMS = 5;

    private final Optional<ProgramClients> programs;
    private final Optional<OrphanGuard> guard;
    private final Optional<AdapterHello> hello;

    private volatile Optional<RunJournal> journal = Optional.empty();

    /** Starts the client programs for the initial clients, and waits until they are ready. */
    RunClients(RunContext run) {
        Scenario scenario = run.scenario();
        Console console = run.console();
        Set<String> configured = ConcurrentHashMap.newKeySet();
        configured.addAll(scenario.workload().get(Workload.PRODUCER).keySet());
        configured.addAll(scenario.workload().get(Workload.CONSUMER).keySet());
        if (!scenario.cluster().security().equals(Security.NONE)) {
            configured.add("security.protocol");
        }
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
                        console.event(open.elapsed(), "client  " + note);
                        open.note(NoteKind.CLIENT, List.of(note));
                    });
                }
            }

            @Override
            public void ignored(String property) {
                if (configured.remove(property)) {
                    console.note("the client program ignores " + property);
                }
            }
        };
        Optional<List<String>> command = program(scenario).map(client -> command(client, console));
        this.guard = command.map(unused -> OrphanGuard.start());
        this.programs = command.map(
                words -> programs(run, guard.orElseThrow().guarded(words), scenario.plannedPartitions(), notes));
        this.hello = prepare(scenario.workload());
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
        return this;
    }

    private static Optional<String> program(Scenario scenario) {
        return Optional.of(scenario.workload().get(Workload.CLIENT))
                .filter(client -> !client.equals(Workload.CLIENT.defaultValue()));
    }

    /** Returns whether a client is a shell command rather than a release of Kafka's Java client. */
    static boolean isCommand(String client) {
        return !client.equals(Workload.CLIENT.defaultValue()) && !client.startsWith(RELEASE);
    }

    /** Throws {@link ScenarioException} if the client does not support the workload. Starts nothing. */
    static void requireWorkloadSupported(Scenario scenario) {
        program(scenario).ifPresent(client -> {
            requireSupported(client);
            Workload workload = scenario.workload().kind();
            if (workload.needsBuiltInClient()
                    || workload.mistake(scenario.workload()).isPresent()) {
                throw invalidClient(
                        client,
                        (workload.needsBuiltInClient() ? "the workload " + workload.name() : "'misbehave'")
                                + " works only with the built-in client, 'java'");
            }
            for (Setting<?> setting : BUILT_IN_ONLY) {
                if (!scenario.workload().get(setting).equals(setting.defaultValue())) {
                    throw invalidClient(client, "'" + setting + "' works only with the built-in client, 'java'");
                }
            }
        });
    }

    /** Throws {@link ScenarioException} if the client program does not start or fails the handshake. */
    static void checkHandshake(RunContext run) {
        program(run.scenario()).ifPresent(client -> {
            run.console().print("client    " + SecretSettings.maskedText(client));
            try (OrphanGuard guard = OrphanGuard.start();
                    ProgramClients probe =
                            programs(run, guard.guarded(command(client, run.console())), List.of(), alsoThrown -> {})) {
                String workload = run.scenario().workload().kind().name();
                if (probe.handshake().lacks(workload)) {
                    throw invalidClient(client, "it does not list " + workload + " among its workloads");
                }
            } catch (ProgramException e) {
                throw invalidClient(client, e.getMessage() + "; 'sunder check client' tests it step by step");
            }
        });
    }

    /**
     * Returns the command that starts a client program.
     *
     * @param client {@code java:VERSION}, which is downloaded now, or a shell command
     * @throws ScenarioException if the client is invalid
     */
    public static List<String> command(String client, Console console) {
        requireSupported(client);
        if (!client.startsWith(RELEASE)) {
            return List.of("/bin/sh", "-c", client);
        }
        Stream<Path> release =
                ApacheKafka.clients(client.substring(RELEASE.length()), CacheDirectory.find(), console::progress)
                        .stream();
        Stream<Path> adapter = Stream.of(
                        JavaAdapter.class, EventType.class, JsonMapper.class, JsonParser.class, JsonProperty.class)
                .map(RunClients::jar);
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                // The JVM is killed at the end, and its standard output carries the protocol.
                "-XX:-UsePerfData",
                "-Xlog:disable",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-Dorg.slf4j.simpleLogger.log.org.apache.kafka.common.utils.AppInfoParser=info",
                "-cp",
                Stream.concat(release, adapter).map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                JavaAdapter.class.getName());
    }

    /** Throws {@link ScenarioException} unless the client is a command or a supported release. */
    public static void requireSupported(String client) {
        if (client.isBlank()
                || client.equals(Workload.CLIENT.defaultValue())
                || (client.startsWith(RELEASE) && !SUPPORTED.matcher(client).matches())) {
            throw invalidClient(
                    client, "expected a command, or a kafka-clients release of 2.8.0 or later such as java:4.1.1");
        }
    }

    private static Path jar(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new RunException("the jar of " + type + " cannot be found", e);
        }
    }

    private static ScenarioException invalidClient(String client, String problem) {
        return new ScenarioException(
                "client '" + SecretSettings.maskedText(client) + "'", SecretSettings.maskedText(problem));
    }

    /** Returns what the client program has declared, or empty for the built-in client. */
    Optional<AdapterHello> hello() {
        return hello;
    }

    /** Returns the version in {@code java:VERSION}, or empty for any other client. */
    public static Optional<String> release(String client) {
        return client.startsWith(RELEASE) ? Optional.of(client.substring(RELEASE.length())) : Optional.empty();
    }

    KafkaClients kafka() {
        return programs.isPresent() ? programs.get() : KafkaClients.network();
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
