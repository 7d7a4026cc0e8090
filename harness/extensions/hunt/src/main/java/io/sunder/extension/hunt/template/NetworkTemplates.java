package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.ANY;
import static io.sunder.extension.hunt.template.EpisodeProperty.CLIENT_GROUPS;
import static io.sunder.extension.hunt.template.FaultTemplate.background;
import static io.sunder.extension.hunt.template.FaultTemplate.hunt;
import static io.sunder.extension.hunt.template.FaultTemplates.BROKERS;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.random.FaultChain;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.Silence;
import io.sunder.harness.link.Stall;
import io.sunder.harness.link.Throttle;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The faults of hunts that imitate firewalls, flapping and narrow links, and clients in several places. */
final class NetworkTemplates {
    static final List<FaultTemplate> ALL = List.of(
            hunt("silence", 2, ANY, d -> onLinkOfBroker(d, new Silence(Duration.ZERO))),
            hunt("silence-idle", 1.5, ANY, NemesisKinds::idleSilence),
            new FaultTemplate("flapping-link", 2, 0, ANY, List.of(), NetworkTemplates::flappingLink),
            hunt("narrow-links", 2, ANY, NetworkTemplates::narrowLinks),
            hunt("split-brain", 25, CLIENT_GROUPS, d -> split(d, List.of(d.elementOf(d.clientGroups)))),
            new FaultTemplate("changing-sides", 15, 0, CLIENT_GROUPS, List.of(), NetworkTemplates::changingSides),
            hunt(
                    "block-client-group",
                    8,
                    CLIENT_GROUPS,
                    d -> LinkFault.fromClientGroup(
                            blocking(d), d.elementOf(d.clientGroups), d.oneOf(d.broker, BROKERS))),
            background("distant-clients", 30, CLIENT_GROUPS, NetworkTemplates::distantClients));

    private NetworkTemplates() {}

    private static LinkEffect blocking(EpisodeDraw d) {
        return d.oneOf(new Stall(), new Cut());
    }

    private static Fault onLinkOfBroker(EpisodeDraw d, LinkEffect effect) {
        return d.oneOf(
                LinkFault.between(effect, Direction.BOTH, d.followers, d.leader),
                LinkFault.between(effect, Direction.BOTH, d.broker, d.controller),
                LinkFault.fromClients(effect, Direction.BOTH, d.broker));
    }

    /** Limits the replication to and from one broker. */
    private static Fault narrowLinks(EpisodeDraw d) {
        Throttle limit = new Throttle(d.oneOf(2, 10, 40), d.oneOf(Throttle.Scope.values()));
        return new LinkFault(limit, Direction.BOTH, new LinkFault.OfGroup(LinkGroup.FETCH, Optional.of(d.broker)));
    }

    private static FaultChain flappingLink(EpisodeDraw d) {
        return FaultChain.repeated(onLinkOfBroker(d, blocking(d)), d.oneOf(3, 4), d.oneOf(150, 400));
    }

    private static Fault split(EpisodeDraw d, List<String> groups) {
        return NetworkPartitionFault.split(d.broker, groups, blocking(d));
    }

    /** The groups swap sides while the broker stays cut off. It has been replaced by then, but does not know. */
    private static FaultChain changingSides(EpisodeDraw d) {
        List<String> groups = d.oneOf(d.clientGroups, d.clientGroups.reversed());
        return FaultChain.of(split(d, List.of(groups.getFirst())))
                .lasting(1_500)
                .and(split(d, List.of(groups.getLast())))
                .delayed(1_400)
                .lasting(d.oneOf(600, 1_500));
    }

    private static Fault distantClients(EpisodeDraw d) {
        Delay delay = new Delay(Duration.ofMillis(d.oneOf(20, 60, 150)));
        return LinkFault.fromClientGroup(delay, d.elementOf(d.clientGroups), BROKERS);
    }
}
