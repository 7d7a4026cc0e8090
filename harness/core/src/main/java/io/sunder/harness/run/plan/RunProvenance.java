package io.sunder.harness.run.plan;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.Target;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.Provenance.Software;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.verdict.Warning;
import io.sunder.workloads.adapter.AdapterHello;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** Determines what a run tests. */
public final class RunProvenance {
    /** Kafka logs this line at startup. It also identifies a local build, and the contents of an image. */
    private static final Pattern COMMIT = Pattern.compile("Kafka commitId: (\\p{XDigit}{1,64})");

    private static final String MAVEN_DESCRIPTOR = "/META-INF/maven/io.sunder/sunder-core/pom.properties";

    private RunProvenance() {}

    /**
     * What is known about the nodes of a running cluster.
     *
     * @param log the beginning of the log of a broker that Sunder has started; otherwise empty
     * @param image the brokers' container image
     * @param defaults the definitions of their settings
     * @param configuration the configuration that a broker reports
     * @param differences the notes on how the run differs from its scenario; see {@link RequestComparison}
     */
    public record RunningNodes(
            String log,
            Optional<String> image,
            KafkaDefinitions defaults,
            Map<String, String> configuration,
            List<NemesisEvent> differences) {
        /** The nodes of a cluster that has not started. */
        public static final RunningNodes UNKNOWN =
                new RunningNodes("", Optional.empty(), KafkaDefinitions.BROKER, Map.of(), List.of());
    }

    /** Returns the version of Sunder. It is read from Maven's descriptor, because the JUnit jar has no manifest. */
    public static String sunderVersion() {
        Properties descriptor = new Properties();
        try (InputStream in = RunProvenance.class.getResourceAsStream(MAVEN_DESCRIPTOR)) {
            if (in != null) {
                descriptor.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return descriptor.getProperty("version", "(not packaged)");
    }

    /** Returns what a run tests. {@code hello} is the response of its client program, if there is one. */
    public static Provenance of(RunSettings settings, RunningNodes nodes, Optional<AdapterHello> hello) {
        Scenario scenario = settings.scenario();
        Target target = settings.cluster().target();
        return new Provenance(
                sunderVersion(),
                SecretSettings.maskedText(scenario.about()),
                broker(target, nodes),
                settings.cluster().targets().stream()
                        .skip(1)
                        .map(Target::toString)
                        .toList(),
                client(scenario, hello),
                ClientChoice.isBuiltIn(scenario),
                plantedDefects(settings),
                scenario.requirements().words(),
                ChangedSettings.of(settings, nodes.defaults(), nodes.configuration()),
                !settings.runtime().hasRealNodes(),
                Stream.concat(
                                untestedClients(settings).stream(),
                                scenario.takenFrom().stream()
                                        .flatMap(files -> files.replaced().stream())
                                        .map(Warning.Advice.METHOD::of))
                        .map(Warning::text)
                        .toList());
    }

    /**
     * Returns a warning if the workload did not use the clients of the Kafka build under test. A build with mutants
     * gets none, because the scenario of a mutant selects the client that it needs.
     */
    private static Optional<Warning> untestedClients(RunSettings settings) {
        Target target = settings.cluster().target();
        boolean builtIn = settings.scenario().workload().get(Workload.CLIENT).equals(Workload.CLIENT.defaultValue());
        return builtIn && target instanceof ApacheKafka kafka && !kafka.isDescribed() && !kafka.mayPlantDefects()
                ? Optional.of(
                        Warning.Advice.NOT_REQUESTED.of("the workload used kafka-clients " + ApacheKafka.DEFAULT_VERSION
                                + "; to test the producer and the consumer of this build too, use the client "
                                + ClientChoice.OF_TARGET))
                : Optional.empty();
    }

    /** Released Kafka ignores the property that names the defects. */
    private static List<String> plantedDefects(RunSettings settings) {
        List<String> named =
                BuiltInBroker.defectsIn(settings.scenario().cluster().properties());
        return named.isEmpty() || settings.cluster().targets().stream().anyMatch(Target::mayPlantDefects)
                ? named
                : List.of();
    }

    private static Software broker(Target target, RunningNodes nodes) {
        String log = nodes.log();
        Optional<String> version = target.family().equals(BuiltInBroker.NAME)
                ? Optional.of(sunderVersion())
                : ApacheKafka.loggedVersion(log)
                        .or(() -> target.expectedVersion()
                                .filter(any -> nodes.image().isEmpty()));
        String build = Stream.of(
                        nodes.image().map(image -> "image " + image),
                        find(COMMIT, log).map(commit -> "commit " + commit),
                        target.build().map(checksum -> "build " + checksum))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
        return new Software(
                target.existingCluster().isPresent() ? target.toString() : target.family(),
                version,
                Optional.of(build).filter(text -> !text.isEmpty()));
    }

    private static Optional<String> find(Pattern pattern, String log) {
        Matcher matcher = pattern.matcher(log);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    private static Software client(Scenario scenario, Optional<AdapterHello> hello) {
        String client = scenario.workload().get(Workload.CLIENT);
        if (ClientChoice.isBuiltIn(scenario)) {
            return new Software(Provenance.JAVA_CLIENT, Optional.of(AppInfoParser.getVersion()), Optional.empty());
        }
        Optional<ApacheKafka> owner = ClientChoice.owner(scenario);
        if (owner.isPresent()) {
            Optional<String> build = owner.get().build().map(checksum -> "build " + checksum);
            return new Software(Provenance.JAVA_CLIENT, owner.get().expectedVersion(), build);
        }
        if (ClientChoice.release(client).isPresent()) {
            return new Software(Provenance.JAVA_CLIENT, ClientChoice.release(client), Optional.empty());
        }
        String command = SecretSettings.maskedText(client).strip().replaceAll("\\s+", " ");
        return new Software(
                hello.flatMap(AdapterHello::library).orElse("program"),
                hello.flatMap(AdapterHello::version),
                Optional.of(command));
    }
}
