package io.sunder.harness.run.plan;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.ModuleClassPath;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.adapter.JavaAdapter;
import io.sunder.workloads.workload.GroupWorkload;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The meaning of a workload's {@code client}: the built-in client, another kafka-clients release, or a program. */
public final class ClientChoice {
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

    private ClientChoice() {}

    /** Returns the client, unless it is the built-in one. */
    public static Optional<String> program(Scenario scenario) {
        return Optional.of(scenario.workload().get(Workload.CLIENT))
                .filter(client -> !client.equals(Workload.CLIENT.defaultValue()));
    }

    /** Returns whether a client is a shell command rather than a release of Kafka's Java client. */
    static boolean isCommand(String client) {
        return !client.equals(Workload.CLIENT.defaultValue()) && !client.startsWith(RELEASE);
    }

    /** Returns the version in {@code java:VERSION}, or empty for any other client. */
    public static Optional<String> release(String client) {
        return client.startsWith(RELEASE) ? Optional.of(client.substring(RELEASE.length())) : Optional.empty();
    }

    /** Throws {@link ScenarioException} if the client does not support the workload. Starts nothing. */
    public static void requireWorkloadSupported(Scenario scenario) {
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

    /** Throws {@link ScenarioException} unless the client is a command or a supported release. */
    public static void requireSupported(String client) {
        if (client.isBlank()
                || client.equals(Workload.CLIENT.defaultValue())
                || (client.startsWith(RELEASE) && !SUPPORTED.matcher(client).matches())) {
            throw invalidClient(
                    client, "expected a command, or a kafka-clients release of 2.8.0 or later such as java:4.1.1");
        }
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
        // The adapter must not get Sunder's own Kafka client.
        Stream<Path> adapter = Stream.concat(
                Stream.of(ModuleClassPath.location("sunder-workloads")),
                ModuleClassPath.of("sunder-histories").stream());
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

    public static ScenarioException invalidClient(String client, String problem) {
        return new ScenarioException(
                "client '" + SecretSettings.maskedText(client) + "'", SecretSettings.maskedText(problem));
    }
}
