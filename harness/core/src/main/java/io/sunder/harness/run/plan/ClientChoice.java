package io.sunder.harness.run.plan;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.files.ModuleClassPath;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.workload.GroupWorkload;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The meaning of a workload's {@code client}: the built-in client, a <i>library</i>, which is another build of
 * kafka-clients, or a program.
 */
public final class ClientChoice {
    /** Selects the kafka-clients of the target. A run on a reference build therefore uses the client of that build. */
    public static final String OF_TARGET = "java:target";

    /** The settings that the protocol of client programs cannot express. */
    private static final List<Setting<?>> JAVA_ONLY = List.of(
            Workload.TOMBSTONE_PERCENT,
            Workload.SENDS_PER_FLUSH,
            GroupWorkload.COMMIT_METADATA,
            GroupWorkload.POLL_PAUSE,
            TxnWorkload.OFFSET_COMMITTERS);

    private static final String LIBRARY = "java:";
    private static final Pattern SUPPORTED =
            Pattern.compile("(2\\.8|([3-9]|[1-9][0-9])\\.[0-9]+)\\.[0-9][0-9A-Za-z.-]*");
    private static final Pattern WITHOUT_SHARE_GROUPS = Pattern.compile("([23]|4\\.0)\\..*");
    private static final Pattern CLIENT_JARS =
            Pattern.compile("(kafka-clients|zstd-jni|lz4-java|snappy-java|opentelemetry-proto|protobuf-java)-\\d.*");

    private ClientChoice() {}

    /** Returns the shell command, if the client is a program. */
    public static Optional<String> program(Scenario scenario) {
        return Optional.of(scenario.workload().get(Workload.CLIENT)).filter(ClientChoice::isCommand);
    }

    /** Returns whether a client is a shell command rather than a build of Kafka's Java client. */
    public static boolean isCommand(String client) {
        return !client.equals(Workload.CLIENT.defaultValue()) && !client.startsWith(LIBRARY);
    }

    /** Returns whether the client is Sunder's own. That includes {@link #OF_TARGET} with the default release. */
    public static boolean isBuiltIn(Scenario scenario) {
        return scenario.workload().get(Workload.CLIENT).equals(Workload.CLIENT.defaultValue())
                || owner(scenario).equals(Optional.of(new ApacheKafka.Release(ApacheKafka.DEFAULT_VERSION)));
    }

    /** Returns whether the client needs a class loader for its {@link #jars}. */
    public static boolean isLibrary(Scenario scenario) {
        return program(scenario).isEmpty() && !isBuiltIn(scenario);
    }

    /** Returns the target, if the client is {@link #OF_TARGET} and the target has one. */
    public static Optional<ApacheKafka> owner(Scenario scenario) {
        return scenario.workload().get(Workload.CLIENT).equals(OF_TARGET)
                        && scenario.target() instanceof ApacheKafka kafka
                ? Optional.of(kafka)
                : Optional.empty();
    }

    /** Returns the version in {@code java:VERSION}, or empty for any other client. */
    public static Optional<String> release(String client) {
        return client.startsWith(LIBRARY) && !client.equals(OF_TARGET)
                ? Optional.of(client.substring(LIBRARY.length()))
                : Optional.empty();
    }

    /** Throws {@link ScenarioException} if the client does not support the workload. Starts nothing. */
    public static void requireWorkloadSupported(Scenario scenario) {
        String client = scenario.workload().get(Workload.CLIENT);
        Workload workload = scenario.workload().kind();
        requireSupported(client);
        if (client.equals(OF_TARGET) && owner(scenario).isEmpty()) {
            throw invalidClient(client, "the target " + scenario.namedTarget() + " has no kafka-clients; use 'java'");
        }
        if (workload.needsShareConsumer()
                && (isCommand(client)
                        || release(client)
                                .filter(WITHOUT_SHARE_GROUPS.asMatchPredicate())
                                .isPresent())) {
            throw invalidClient(client, "the workload " + workload.name() + " needs the Java client 4.1 or later");
        }
        if (isCommand(client) && workload.mistake(scenario.workload()).isPresent()) {
            throw invalidClient(client, "'misbehave' works only with a Java client");
        }
        for (Setting<?> setting : JAVA_ONLY) {
            if (isCommand(client) && !scenario.workload().get(setting).equals(setting.defaultValue())) {
                throw invalidClient(client, "'" + setting + "' works only with a Java client");
            }
        }
    }

    /** Throws {@link ScenarioException} if the client is blank, or is a release that is not supported. */
    public static void requireSupported(String client) {
        if (client.isBlank()
                || !release(client).map(SUPPORTED.asMatchPredicate()::test).orElse(true)) {
            throw invalidClient(
                    client,
                    "expected a command, " + OF_TARGET
                            + ", or a kafka-clients release of 2.8.0 or later such as java:4.1.1");
        }
    }

    /** Returns the words that start a client program, or throws {@link ScenarioException} if it is no command. */
    public static List<String> command(String client) {
        if (client.isBlank() || !isCommand(client)) {
            throw invalidClient(client, "expected the command of an adapter; Kafka's Java client needs none");
        }
        return List.of("/bin/sh", "-c", client);
    }

    /**
     * Returns the class path of a {@linkplain #isLibrary library}, and downloads it if necessary. It ends with Sunder's
     * workloads, whose plug-ins must implement the library's interfaces.
     */
    public static List<Path> jars(Scenario scenario, Console console) {
        String client = scenario.workload().get(Workload.CLIENT);
        Path cache = CacheDirectory.find();
        List<Path> all = owner(scenario)
                .map(kafka -> kafka.jars(cache, console::progress))
                .orElseGet(() -> ApacheKafka.clients(release(client).orElseThrow(), cache, console::progress));
        if (all.stream().noneMatch(jar -> jar.getFileName().toString().startsWith("kafka-clients-"))) {
            throw invalidClient(client, "there is no kafka-clients-VERSION.jar among its " + all.size() + " jars");
        }
        return Stream.concat(
                        all.stream()
                                .filter(jar -> CLIENT_JARS
                                        .matcher(jar.getFileName().toString())
                                        .matches()),
                        Stream.of(ModuleClassPath.location("sunder-workloads")))
                .toList();
    }

    public static ScenarioException invalidClient(String client, String problem) {
        return new ScenarioException(
                "client '" + SecretSettings.maskedText(client) + "'", SecretSettings.maskedText(problem));
    }
}
