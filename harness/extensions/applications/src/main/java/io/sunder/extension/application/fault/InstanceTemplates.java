package io.sunder.extension.application.fault;

import io.sunder.harness.fault.EventSelector;
import io.sunder.harness.fault.InstanceSelector;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.nemesis.EventFilter;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.fault.random.FaultDraw;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.link.Blackhole;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.FrameEffect.FrameFilter;
import io.sunder.harness.link.Reset;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.trace.ProtocolEvent.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The random faults on the instances of an application. They need no protocol events other than messages. */
public final class InstanceTemplates {
    private static final InstanceSelector ANY = InstanceSelector.ANY;
    private static final InstanceSelector FIRST = new InstanceSelector(InstanceNames.id(1));
    private static final int ALL_FRAMES = 0;

    /**
     * A generator of similar faults.
     *
     * @param name by which {@code sunder hunt --with} refers to it
     * @param weight its relative frequency in a hunt; a random nemesis draws all templates equally often
     */
    public record Template(String name, double weight, Function<FaultDraw, FaultChain> chain) {}

    public static final List<Template> ALL = List.of(
            new Template("kill-instance", 10, d -> FaultChain.of(new KillFault(ANY))),
            new Template("pause-instance", 10, d -> FaultChain.of(new PauseFault(ANY))),
            new Template("stop-instance", 5, d -> FaultChain.of(new StopFault(ANY))),
            new Template("cut-off-instance", 10, InstanceTemplates::cutOff),
            new Template("kill-at-produce", 10, d -> killAt("Produce", d)),
            new Template("kill-at-offset-commit", 10, d -> killAt("OffsetCommit", d)),
            new Template("kill-at-txn-offset-commit", 5, d -> killAt("TxnOffsetCommit", d)),
            new Template("kill-at-end-txn", 5, d -> killAt("EndTxn", d)),
            new Template("kill-with-unsent-results", 10, d -> killWithUnsentResults()),
            new Template("fail-produce", 5, InstanceTemplates::failProduce),
            new Template(
                    "fence-transaction",
                    5,
                    d -> FaultChain.of(
                            onRequests(FrameEffect.errorResponse(frames("EndTxn", 1), "PRODUCER_FENCED"), ANY))));

    public static final NemesisKind KIND = new NemesisKind(
            "instance",
            "kills, pauses, stops or cuts off an instance of the application, also at a chosen request",
            Set.of(NemesisKind.Trait.NEEDS_INSTANCES),
            ALL.stream().map(Template::chain).toList(),
            Optional.of(victim -> new KillFault(ANY)));

    private InstanceTemplates() {}

    /** A blackhole of responses leaves the instance in doubt about requests that the broker has handled. */
    private static FaultChain cutOff(FaultDraw d) {
        return FaultChain.of(
                d.happens(0.3)
                        ? LinkFault.between(new Reset(Duration.ZERO), Direction.BOTH, ANY, d.broker)
                        : LinkFault.between(
                                new Blackhole(), d.oneOf(Direction.BOTH, Direction.RESPONSE), ANY, d.broker));
    }

    /** Kills an instance just before the broker receives a request, or just after it has handled one. */
    private static FaultChain killAt(String api, FaultDraw d) {
        Role role = d.oneOf(Role.SENDER, Role.RECEIVER);
        EventFilter message = role == Role.SENDER ? EventFilter.request(api) : EventFilter.response(api, "NONE");
        return FaultChain.of(new KillFault(new EventSelector(role))).at(message.with(role, ANY.id()));
    }

    /** An instance that commits without awaiting its sends has then committed input whose results no broker has. */
    private static FaultChain killWithUnsentResults() {
        return FaultChain.of(onRequests(
                        new FrameEffect(FrameEffect.Action.DROP, frames("Produce", ALL_FRAMES), Duration.ZERO), FIRST))
                .lasting(1_500)
                .and(new KillFault(FIRST))
                .delayed(1_000);
    }

    /** Closed connections exhaust the retries of most clients, and no client retries after the error. */
    private static FaultChain failProduce(FaultDraw d) {
        return FaultChain.of(onRequests(
                d.happens(0.5)
                        ? new FrameEffect(FrameEffect.Action.CLOSE, frames("Produce", ALL_FRAMES), Duration.ZERO)
                        : FrameEffect.errorResponse(frames("Produce", 1), "TOPIC_AUTHORIZATION_FAILED"),
                ANY));
    }

    private static FrameFilter frames(String api, int count) {
        return new FrameFilter(api, 1, count, "", "");
    }

    private static LinkFault onRequests(FrameEffect effect, InstanceSelector instance) {
        return new LinkFault(effect, Direction.REQUEST, new LinkFault.OfGroup(LinkGroup.CLIENT, Optional.of(instance)));
    }

    /** Returns the template that breaks the connections of all instances to one of some services. */
    public static Template cutOffService(List<String> services) {
        return new Template(
                "cut-off-service",
                10,
                d -> FaultChain.of(LinkFault.fromClients(
                        d.happens(0.7) ? new Cut() : new Blackhole(),
                        Direction.BOTH,
                        new Selector.ByService(d.elementOf(services)))));
    }
}
