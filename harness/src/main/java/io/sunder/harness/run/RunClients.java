package io.sunder.harness.run;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.sunder.harness.report.Console;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.target.ApacheKafka;
import io.sunder.harness.target.CacheDirectory;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.histories.history.EventType;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.JavaAdapter;
import io.sunder.workloads.client.ProgramClients;
import io.sunder.workloads.client.ProgramException;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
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

/** The clients that a scenario's {@code client} names: the built-in ones, another release of them, or a program of the user's. */
public final class RunClients implements AutoCloseable {
    private static final String RELEASE = "java:";
    private static final Pattern SUPPORTED =
            Pattern.compile("java:(2\\.8|([3-9]|[1-9][0-9])\\.[0-9]+)\\.[0-9][0-9A-Za-z.-]*");

    /** A program that dies at every request must not bury the verdict. */
    private static final int MOST_TOLD = 5;

    private final Optional<ProgramClients> programs;

    private volatile Optional<RunJournal> journal = Optional.empty();

    /** Returns when the programs for the first clients are ready. */
    RunClients(Scenario scenario, RunDirectory directory, Console console, Clock clock) {
        Set<String> given = ConcurrentHashMap.newKeySet();
        given.addAll(scenario.workload().get(Workload.PRODUCER).keySet());
        given.addAll(scenario.workload().get(Workload.CONSUMER).keySet());
        AtomicInteger problems = new AtomicInteger();
        ProgramClients.Notes notes = new ProgramClients.Notes() {
            @Override
            public void problem(String words) {
                LoggerFactory.getLogger(RunClients.class).warn("{}", words);
                int number = problems.incrementAndGet();
                if (number <= MOST_TOLD + 1) {
                    String told = number <= MOST_TOLD ? words : "more went wrong with client programs; see sunder.log";
                    journal.ifPresent(open -> {
                        console.event(open.elapsed(), "client  " + told);
                        open.note("client", List.of(told));
                    });
                }
            }

            @Override
            public void ignored(String property) {
                if (given.remove(property)) {
                    console.say("note      the client program ignores " + property);
                }
            }
        };
        this.programs = program(scenario)
                .map(client -> new ProgramClients(
                        command(client, console),
                        directory.clients(),
                        scenario.keys(),
                        ProgramClients.PATIENCE,
                        notes,
                        clock));
        prepare(scenario.workload());
    }

    private void prepare(WorkloadSettings workload) {
        int count = Stream.of(
                        Workload.PRODUCERS, Workload.CONSUMERS, Workload.END_OFFSET_READERS, TxnWorkload.TRANSACTORS)
                .filter(workload::has)
                .mapToInt(workload::get)
                .sum();
        try {
            programs.ifPresent(all -> all.prepare(count));
        } catch (KafkaException e) {
            close();
            throw new RunException(count + " client programs can't be started at once: " + e.getMessage(), e);
        }
    }

    /** From now on what goes wrong with programs is noted in a history, which is then unknown at best. To be closed before that. */
    RunClients notingIn(RunJournal open) {
        journal = Optional.of(open);
        return this;
    }

    private static Optional<String> program(Scenario scenario) {
        return Optional.of(scenario.workload().get(Workload.CLIENT))
                .filter(client -> !client.equals(Workload.CLIENT.standard()));
    }

    /** @throws ScenarioException if the client can't do the workload; nothing is started for it */
    static void requireServed(Scenario scenario) {
        program(scenario).ifPresent(client -> {
            requireSupported(client);
            Workload workload = scenario.workload().kind();
            if (workload.needsBuiltInClient()
                    || workload.mistake(scenario.workload()).isPresent()) {
                throw wrong(
                        client,
                        (workload.needsBuiltInClient() ? "the workload " + workload.name() : "'misbehave'")
                                + " works only with the built-in client, 'java'");
            }
        });
    }

    /** @throws ScenarioException if the scenario's program does not start and answer; that takes no cluster to find out */
    static void greet(Scenario scenario, RunDirectory directory, Console console, Clock clock) {
        program(scenario).ifPresent(client -> {
            console.say("client    " + client);
            try (ProgramClients trial = new ProgramClients(
                    command(client, console),
                    directory.clients(),
                    List.of(),
                    ProgramClients.PATIENCE,
                    thrownToo -> {},
                    clock)) {
                trial.greet();
            } catch (ProgramException e) {
                throw wrong(client, e.getMessage() + "; 'sunder client check' tries it step by step");
            }
        });
    }

    /**
     * What starts a client program.
     *
     * @param client {@code java:VERSION}, which is fetched now, or a command for the shell
     * @throws ScenarioException if there can't be such a client
     */
    public static List<String> command(String client, Console console) {
        requireSupported(client);
        if (!client.startsWith(RELEASE)) {
            return List.of("/bin/sh", "-c", client);
        }
        Stream<Path> release =
                ApacheKafka.clients(client.substring(RELEASE.length()), CacheDirectory.find(), console::working)
                        .stream();
        Stream<Path> adapter = Stream.of(
                        JavaAdapter.class, EventType.class, JsonMapper.class, JsonParser.class, JsonProperty.class)
                .map(RunClients::jar);
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                // It is killed in the end, and its standard output belongs to the protocol.
                "-XX:-UsePerfData",
                "-Xlog:disable",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-Dorg.slf4j.simpleLogger.log.org.apache.kafka.common.utils.AppInfoParser=info",
                "-cp",
                Stream.concat(release, adapter).map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                JavaAdapter.class.getName());
    }

    private static void requireSupported(String client) {
        if (client.isBlank()
                || client.equals(Workload.CLIENT.standard())
                || (client.startsWith(RELEASE) && !SUPPORTED.matcher(client).matches())) {
            throw wrong(
                    client, "a command, or a release of kafka-clients from 2.8.0 on such as java:4.1.1, was expected");
        }
    }

    private static Path jar(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new RunException("the jar of " + type + " can't be found", e);
        }
    }

    private static ScenarioException wrong(String client, String problem) {
        return new ScenarioException("client '" + client + "'", 0, 0, problem);
    }

    KafkaClients kafka() {
        return programs.isPresent() ? programs.get() : KafkaClients.network();
    }

    @Override
    public void close() {
        programs.ifPresent(ProgramClients::close);
    }
}
