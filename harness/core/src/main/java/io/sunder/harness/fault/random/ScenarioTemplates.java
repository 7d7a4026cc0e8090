package io.sunder.harness.fault.random;

import static io.sunder.harness.fault.random.NemesisKind.CONTROLLER;
import static io.sunder.harness.fault.random.NemesisKind.ELECT;
import static io.sunder.harness.fault.random.NemesisKind.KILL;
import static io.sunder.harness.fault.random.NemesisKind.LINK;
import static io.sunder.harness.fault.random.NemesisKind.PARTITION;
import static io.sunder.harness.fault.random.NemesisKind.PAUSE;
import static io.sunder.harness.fault.random.NemesisKind.REASSIGN;
import static io.sunder.harness.fault.random.NemesisKind.STOP;

import io.sunder.harness.fault.InstanceSelector;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.link.LinkFault.Links;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.fault.node.PreemptFault;
import io.sunder.harness.fault.node.StallThreadsFault;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.FrameEffect.FrameFilter;
import io.sunder.harness.link.Stall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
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
    public static final List<FaultTemplate> NODES = ofKinds(KILL, STOP, PAUSE, CONTROLLER);

    /** The faults that need a partition with several replicas. */
    public static final List<FaultTemplate> REPLICAS = ofKinds(PARTITION, LINK, ELECT, REASSIGN);

    /** The faults on the instances of an application. */
    public static final List<FaultTemplate> INSTANCES = Stream.concat(
                    InstanceTemplates.ALL.stream(),
                    Stream.of(
                            onInstance("lose-responses", 10, ScenarioTemplates::lostResponses),
                            onInstance("expire-session", 5, ScenarioTemplates::expiredSession)))
            .toList();

    /** The faults on the threads of nodes, which need a simulation. */
    public static final List<FaultTemplate> NODE_THREADS = ofKinds(NemesisKind.THREADS);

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
        return Stream.of(
                        NODES,
                        REPLICAS,
                        INSTANCES,
                        INSTANCE_THREADS,
                        List.of(InstanceTemplates.cutOffService(List.of())))
                .flatMap(List::stream)
                .map(FaultTemplate::name)
                .toList();
    }

    private static List<FaultTemplate> ofKinds(NemesisKind... kinds) {
        return Stream.concat(FaultTemplates.ALL.stream(), FaultTemplates.SIMULATED.stream())
                .filter(template ->
                        template.nemesisKind().filter(Set.of(kinds)::contains).isPresent())
                .toList();
    }

    private static FaultTemplate onInstance(String name, double weight, Function<FaultDraw, FaultChain> chain) {
        return new FaultTemplate(name, Optional.empty(), weight, 0, Precondition.APPLICATION, Set.of(), chain);
    }

    /** Closes connections instead of responding, so that the instance retries requests that have succeeded. */
    private static FaultChain lostResponses(FaultDraw d) {
        FrameFilter first = new FrameFilter(d.oneOf("Produce", "Produce", "OffsetCommit"), 1, d.oneOf(1, 3), "", "");
        FrameEffect close = new FrameEffect(FrameEffect.Action.CLOSE, first, Duration.ZERO);
        return FaultChain.of(new LinkFault(close, Direction.RESPONSE, OF_ONE_INSTANCE));
    }

    /** Lets the group remove an instance, which then continues with the records that it had fetched. */
    private static FaultChain expiredSession(FaultDraw d) {
        return FaultChain.of(
                        d.happens(0.5)
                                ? new PauseFault(InstanceSelector.ANY)
                                : new LinkFault(new Stall(), Direction.BOTH, OF_ONE_INSTANCE))
                .lasting((int) SESSION_EXPIRY.toMillis());
    }
}
