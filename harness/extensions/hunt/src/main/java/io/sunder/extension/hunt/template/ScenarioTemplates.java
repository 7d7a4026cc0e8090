package io.sunder.extension.hunt.template;

import io.sunder.extension.application.fault.InstanceTemplates;
import io.sunder.extension.kafka.admin.ReassignFault;
import io.sunder.extension.simulation.fault.PreemptFault;
import io.sunder.extension.simulation.fault.StallThreadsFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.InstanceSelector;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.link.LinkFault.Links;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.FrameEffect.FrameFilter;
import io.sunder.harness.link.Stall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The faults of a hunt on the user's scenario. They select nodes by role, so they fit any cluster. None destroys data
 * or changes a topic's settings, so the workload's guarantees must hold under all of them.
 */
public final class ScenarioTemplates {
    /** Exceeds the default of a consumer's {@code session.timeout.ms}, which is 45 s. */
    public static final Duration SESSION_EXPIRY = Duration.ofSeconds(50);

    private static final Links OF_ONE_INSTANCE =
            new LinkFault.OfGroup(LinkGroup.CLIENT, Optional.of(InstanceSelector.ANY));

    /** The faults on nodes. */
    public static final List<FaultTemplate> NODES = List.of(
            general("kill"),
            general("kill-controller"),
            general("stop"),
            general("pause"),
            general("pause-controller"),
            byRole("isolate-controller", d -> NetworkPartitionFault.isolate(d.controller, new Stall(), false)));

    /** The faults that need a partition with several replicas. */
    public static final List<FaultTemplate> REPLICAS = List.of(
            byRole("link", NemesisKinds::anyLinkFault),
            byRole("partition", NemesisKinds::anyPartition),
            general("elect"),
            byRole(
                    "move",
                    d -> new ReassignFault(
                            d.partition, d.happens(0.7) ? ReassignFault.Move.RANDOM : ReassignFault.Move.ROTATE)));

    /** The faults on the instances of an application. */
    public static final List<FaultTemplate> INSTANCES = Stream.concat(
                    InstanceTemplates.ALL.stream().map(ScenarioTemplates::onInstance),
                    Stream.of(
                            onInstance("lose-responses", 10, ScenarioTemplates::lostResponses),
                            onInstance("expire-session", 5, ScenarioTemplates::expiredSession)))
            .toList();

    /** The faults on the threads of nodes, which need a simulation. */
    public static final List<FaultTemplate> NODE_THREADS = List.of(general("preempt"), general("stall-threads"));

    /** The faults on the threads of instances, which need a simulation. */
    public static final List<FaultTemplate> INSTANCE_THREADS = List.of(
            onInstance(
                    "preempt-instance",
                    20,
                    d -> FaultChain.of(new PreemptFault(
                            InstanceSelector.ANY, d.oneOf(2, 5, 20), Duration.ofMillis(d.oneOf(20, 100, 500))))),
            onInstance(
                    "stall-instance-threads",
                    8,
                    d -> FaultChain.of(
                            new StallThreadsFault(InstanceSelector.ANY, "*", OptionalInt.of(d.oneOf(1, 2, 4))))));

    private ScenarioTemplates() {}

    /** Returns the names of all templates. */
    public static List<String> names() {
        return Stream.of(NODES, REPLICAS, INSTANCES, INSTANCE_THREADS, List.of(cutOffService(List.of())))
                .flatMap(List::stream)
                .map(FaultTemplate::name)
                .toList();
    }

    /** Returns the template that breaks the connections of all instances to one of some services. */
    public static FaultTemplate cutOffService(List<String> services) {
        return onInstance(InstanceTemplates.cutOffService(services));
    }

    /** Returns a template that generated episodes use too. */
    private static FaultTemplate general(String name) {
        return Stream.concat(FaultTemplates.ALL.stream(), FaultTemplates.SIMULATED.stream())
                .filter(template -> template.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static FaultTemplate byRole(String name, Function<EpisodeDraw, Fault> fault) {
        return FaultTemplate.hunt(name, 1, EpisodeProperty.ANY, fault);
    }

    private static FaultTemplate onInstance(InstanceTemplates.Template template) {
        return onInstance(template.name(), template.weight(), template.chain()::apply);
    }

    private static FaultTemplate onInstance(String name, double weight, Function<EpisodeDraw, FaultChain> chain) {
        return new FaultTemplate(name, weight, 0, EpisodeProperty.APPLICATION, List.of(), chain);
    }

    /** Closes connections instead of responding, so that the instance retries requests that have succeeded. */
    private static FaultChain lostResponses(EpisodeDraw d) {
        FrameFilter first = new FrameFilter(d.oneOf("Produce", "Produce", "OffsetCommit"), 1, d.oneOf(1, 3), "", "");
        FrameEffect close = new FrameEffect(FrameEffect.Action.CLOSE, first, Duration.ZERO);
        return FaultChain.of(new LinkFault(close, Direction.RESPONSE, OF_ONE_INSTANCE));
    }

    /** Lets the group remove an instance, which then continues with the records that it had fetched. */
    private static FaultChain expiredSession(EpisodeDraw d) {
        return FaultChain.of(
                        d.happens(0.5)
                                ? new PauseFault(InstanceSelector.ANY)
                                : new LinkFault(new Stall(), Direction.BOTH, OF_ONE_INSTANCE))
                .lasting((int) SESSION_EXPIRY.toMillis());
    }
}
