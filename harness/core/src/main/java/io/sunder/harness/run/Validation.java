package io.sunder.harness.run;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.broker.Security;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.TargetFile;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.nemesis.EventCondition;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.run.plan.ClientChoice;
import io.sunder.harness.run.plan.JvmSizing;
import io.sunder.harness.run.plan.MetadataLevel;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.TopicRules;
import io.sunder.harness.run.plan.WorkerRuntime;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.ClusterSettings;
import io.sunder.harness.scenario.NodeJvm;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioCapabilities;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.IoReason;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.apache.kafka.clients.consumer.ConsumerConfig;

/** Refuses a scenario that cannot run, before anything is started. */
public final class Validation {
    private static final String USE_KAFKA = "use --target kafka";
    private static final Set<Guarantee> NEED_RECORDED_CLIENTS =
            Set.of(Guarantee.MONOTONIC_READS, Guarantee.CONSISTENT_READS, Guarantee.ATOMICITY, Guarantee.AVAILABILITY);

    /** The releases whose SASL calls {@code Subject.getSubject}, which fails on Java 24 and later (KAFKA-17078). */
    private static final Predicate<String> HAS_OLD_SASL =
            Pattern.compile("2\\..*|3\\.[0-8]\\..*|3\\.9\\.0(-.*)?").asMatchPredicate();

    private Validation() {}

    /**
     * Validates a scenario against its target, its runtime and its link engine.
     *
     * @throws ScenarioException with one line for each mismatch
     */
    public static void require(RunSettings settings) {
        Scenario scenario = settings.scenario();
        ClusterRuntime runtime = settings.runtime();
        requireExtensions(scenario);
        runtime.requireFits(settings.engine());
        scenario.cluster().jvm().jars().forEach(jar -> requireJar(scenario, jar));
        settings.requireKnownProperties();
        if (runtime instanceof WorkerRuntime worker) {
            worker.requireSupported(settings);
        }
        require(scenario, ScenarioCapabilities.of(scenario, runtime.capabilities()));
        ClientChoice.requireWorkloadSupported(scenario);
        requireWorkingSasl(scenario, runtime);
        for (FaultSpec fault : scenario.faults()) {
            if (fault.atStart() && fault.duration().compareTo(settings.readyTimeout()) >= 0) {
                throw new ScenarioException(
                        scenario.name(),
                        "the fault '" + fault.id() + "' lasts for all of the "
                                + DurationText.format(settings.readyTimeout())
                                + " in which the cluster must become ready; shorten it, or raise --ready-timeout");
            }
        }
    }

    /** A JVM silently skips an entry of its class path that it cannot open. */
    private static void requireJar(Scenario scenario, Path jar) {
        try {
            new ZipFile(jar.toFile()).close();
        } catch (IOException e) {
            throw new ScenarioException(scenario.name(), "the jar " + jar + " cannot be read: " + IoReason.of(e));
        }
    }

    /** Refuses a scenario with a setting that only an extension can test, if that extension is not installed. */
    public static void requireExtensions(Scenario scenario) {
        Stream<String> names = Stream.of(
                        scenario.workload().entries().keySet().stream(),
                        scenario.cluster().properties().keySet().stream().map(ClusterSpec::name),
                        scenario.topics().stream().flatMap(topic -> topic.config().keySet().stream()))
                .flatMap(Function.identity());
        Mismatch.refuse(
                scenario,
                names.distinct()
                        .flatMap(name -> BundledExtensions.whyMissing(Term.SETTING, name).stream())
                        .map(Mismatch::new)
                        .toList());
    }

    private static void requireGuaranteesCheckable(Scenario scenario) {
        for (Guarantee required : scenario.requirements().guarantees()) {
            if (scenario.instances() > 0 && NEED_RECORDED_CLIENTS.contains(required)) {
                throw new ScenarioException(
                        scenario.name(),
                        required.json() + " is required, but the reads, transactions and outages of an application are"
                                + " not recorded; require processing, no-duplicates or order, which its results show");
            }
        }
        if (scenario.requirements().has(Guarantee.AVAILABILITY)
                && scenario.limits().maxUnavailable().isEmpty()) {
            throw new ScenarioException(
                    scenario.name(),
                    "availability is required, but outages have no limit; add one, such as 'max-unavailable: 15s'");
        }
    }

    private static void requireLimitsCheckable(Scenario scenario) {
        if (scenario.limits().maxUnavailable().isPresent()
                && scenario.workload().get(Workload.CONSUMER_RATE) > 0) {
            throw new ScenarioException(
                    scenario.name(),
                    "'max-unavailable' also limits the read delay, which 'consumer-rate' causes by itself; remove one of them");
        }
        if (!scenario.limits().maxSendLatency().isEmpty() && scenario.instances() > 0) {
            throw new ScenarioException(
                    scenario.name(),
                    "'max-send-latency' cannot be checked: the sends of an application are not recorded");
        }
    }

    static void require(Scenario scenario, Capabilities cluster) {
        requireGuaranteesCheckable(scenario);
        requireLimitsCheckable(scenario);
        List<Mismatch> found = new ArrayList<>(ofCluster(scenario, cluster));
        found.addAll(new RunParts().validate(scenario, cluster));
        found.addAll(ofFaults(scenario, cluster));
        found.addAll(TopicRules.mismatches(scenario, cluster.target()));
        MetadataLevel.problem(scenario, cluster.target()).map(Mismatch::new).ifPresent(found::add);
        found.addAll(ofWorkload(scenario.workload(), cluster));
        Mismatch.refuse(scenario, found);
    }

    /** Returns the coordinators that the workload uses and the target lacks. */
    private static List<Mismatch> ofWorkload(WorkloadSettings workload, Capabilities cluster) {
        Workload kind = workload.kind();
        List<Mismatch> found = new ArrayList<>();
        BiConsumer<Capability, String> need = (capability, advice) -> {
            if (!cluster.has(capability)) {
                found.add(new Mismatch(
                        "the workload " + kind.name() + " needs " + capability.description() + ": " + advice));
            }
        };
        if (!workload.get(Workload.CLIENT_GROUPS).names().isEmpty()
                && !(cluster.has(Capability.LINKS) && cluster.has(Capability.PLAINTEXT_CLIENT_LINKS))) {
            found.add(
                    new Mismatch("its 'client-groups' need links that can rewrite the brokers' addresses, which TLS and"
                            + " Kerberos prevent"));
        }
        kind.requiredApi()
                .map(Capability::providing)
                .ifPresent(capability -> need.accept(
                        capability,
                        capability == Capability.SHARE_GROUPS
                                ? USE_KAFKA + ", 4.2 or later, where they are enabled by default"
                                : USE_KAFKA));
        if (!kind.coordinatorTopics().isEmpty()) {
            need.accept(Capability.CONSUMER_GROUPS, USE_KAFKA);
        } else if (workload.get(Workload.CONSUMER).containsKey(ConsumerConfig.GROUP_ID_CONFIG)) {
            // Such a consumer looks for its coordinator even if it never joins the group.
            need.accept(Capability.CONSUMER_GROUPS, "remove its consumers' group.id, or " + USE_KAFKA);
        }
        return found;
    }

    private static void requireWorkingSasl(Scenario scenario, ClusterRuntime runtime) {
        boolean usesSasl = scenario.cluster().security().sasl() != Security.Sasl.NONE
                || scenario.cluster()
                        .properties()
                        .getOrDefault("security.protocol", "")
                        .startsWith("SASL");
        if (!usesSasl) {
            return;
        }
        String reason = "before Kafka 3.9.1, SASL does not work on the Java that runs Sunder; ";
        boolean hasOldNodes = Stream.concat(
                        Stream.of(scenario.target()), scenario.faultSupport().additionalTargets().stream())
                .anyMatch(target -> target instanceof ApacheKafka kafka
                        && kafka.expectedVersion().filter(HAS_OLD_SASL).isPresent());
        if (hasOldNodes && runtime.usesSundersJava()) {
            throw new ScenarioException(
                    scenario.name(), reason + "use --runtime docker, with an image that has Java 17 or 21");
        }
        if (ClientChoice.release(scenario.workload().get(Workload.CLIENT))
                .or(() -> ClientChoice.owner(scenario).flatMap(ApacheKafka::expectedVersion))
                .filter(HAS_OLD_SASL)
                .isPresent()) {
            throw new ScenarioException(scenario.name(), reason + "use a later client, such as --client java:3.9.1");
        }
    }

    /** Returns what the target lacks for the scenario's brokers, properties, features, security and topics. */
    static List<Mismatch> ofCluster(Scenario scenario, Capabilities cluster) {
        Target target = cluster.target();
        ClusterSettings settings = scenario.cluster();
        List<Mismatch> found = new ArrayList<>();
        for (String name : new TreeSet<>(settings.properties().keySet())) {
            if (name.equals(LogDirs.PROPERTY)
                    ? !cluster.has(Capability.LOG_DIRS)
                    : !target.supportsProperty(name.replaceFirst("@\\d+$", ""))) {
                found.add(new Mismatch(
                        "the target does not support the property " + name,
                        "without the property " + name,
                        one -> one.without("properties." + name)));
            }
        }
        if (target.existingCluster().isPresent() && !settings.features().isEmpty()) {
            found.add(new Mismatch(
                    "its 'features' would modify an existing cluster",
                    "without its features",
                    one -> one.without("features")));
        }
        int max = target.file().map(TargetFile::maxBrokers).orElse(Integer.MAX_VALUE);
        if (settings.brokers() > max) {
            found.add(new Mismatch(
                    "it has " + settings.brokers() + " brokers, but the target supports at most " + max,
                    "brokers: " + max + ", not " + settings.brokers(),
                    one -> Adaptation.withBrokers(one, scenario, max)));
        }
        if (!settings.security().equals(Security.NONE) && !cluster.has(Capability.MANAGED_KAFKA)) {
            found.add(new Mismatch("its 'security' needs " + Capability.MANAGED_KAFKA.description()));
        }
        if (!settings.jvm().equals(NodeJvm.DEFAULT) && target.jvm().isEmpty()) {
            found.add(new Mismatch("its 'jvm' needs a target whose JVMs Sunder starts"));
        } else if (cluster.has(Capability.SIMULATED_MACHINES)
                && settings.jvm().heapMb().orElse(JvmSizing.SMALL_HEAP_MB) < JvmSizing.SMALL_HEAP_MB) {
            found.add(new Mismatch("simulated nodes share one heap, so 'heap-mb' can only enlarge it"));
        }
        if (target.existingCluster().isEmpty() && scenario.topics().stream().anyMatch(TopicSpec::existing)) {
            found.add(new Mismatch("topics with 'existing: true' require an existing cluster"));
        }
        return found;
    }

    private static List<Mismatch> ofFaults(Scenario scenario, Capabilities cluster) {
        List<Mismatch> found = new ArrayList<>();
        for (FaultSpec spec : scenario.faults()) {
            spec.missingIn(cluster)
                    .map(missing -> spec.describe() + " needs " + missing)
                    .ifPresent(problem -> found.add(
                            spec.missingIn(ScenarioCapabilities.of(scenario)).isPresent()
                                    ? new Mismatch(
                                            problem,
                                            "without " + spec.id(),
                                            one -> one.withFaults(
                                                    Adaptation.supportedFaults(scenario, cluster, _ -> {})))
                                    : new Mismatch(problem)));
        }
        for (ScheduleEntry entry : scenario.schedule().entries()) {
            entry.event()
                    .flatMap(event -> whyNeverFires(event, scenario, cluster))
                    .ifPresent(
                            reason -> found.add(new Mismatch(entry.describe() + " waits in vain, because " + reason)));
        }
        if (!cluster.has(Capability.SIMULATED_MACHINES)) {
            scenario.nemesis().stream()
                    .flatMap(nemesis -> nemesis.kinds().stream())
                    .filter(kind -> kind.has(NemesisKind.Trait.NEEDS_SIMULATION))
                    .forEach(kind -> found.add(new Mismatch("its nemesis '" + kind.label() + "' needs "
                            + Capability.SIMULATED_MACHINES.description())));
        }
        return found;
    }

    /**
     * The trace has the changes of the metadata only if the links carry the metadata log. The links of instances have
     * no TLS.
     */
    private static Optional<String> whyNeverFires(EventCondition event, Scenario scenario, Capabilities cluster) {
        boolean clientTls = !cluster.has(Capability.PLAINTEXT_CLIENT_LINKS);
        boolean nodeTls = !cluster.has(Capability.PLAINTEXT_NODE_LINKS);
        if (scenario.instances() == 0
                && event.filters().stream().anyMatch(filter -> filter.isHiddenByTls(clientTls, nodeTls))) {
            return Optional.of("TLS hides its event; use 'at' or 'acked'");
        }
        if (event.filters().stream().noneMatch(filter -> filter.kind().needsMetadata())) {
            return Optional.empty();
        }
        if (cluster.target().jvm().isEmpty()) {
            return Optional.of("Sunder cannot read this target's metadata log; wait for a request or a response");
        }
        return cluster.combinedNodes() > 0
                        && scenario.cluster().brokers() == 1
                        && event.maxWait().isEmpty()
                ? Optional.of("no link carries the metadata of a single combined node; wait for a request")
                : Optional.empty();
    }
}
