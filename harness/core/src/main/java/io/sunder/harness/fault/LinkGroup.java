package io.sunder.harness.fault;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Node;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.link.LinkId;
import io.sunder.histories.trace.TraceMessage;

/** The links that carry one type of traffic. A link's endpoints are node ids, {@code client} or an instance. */
public enum LinkGroup {
    /** All links between nodes. */
    NODES,
    /** From broker to broker: replica fetches. */
    FETCH,
    /** From broker to controller: heartbeats, ISR changes, the metadata log. */
    CONTROLLER,
    /** From controller to controller: the quorum's votes and fetches. */
    QUORUM,
    /** From clients, including instances, to brokers. */
    CLIENT;

    public static final Syntax SYNTAX = ScalarSyntax.constants(LinkGroup.class, "is not a group of links");

    /** The {@code links} of a network partition. */
    public static final KeySyntax PARTITIONED =
            key("links", SYNTAX, "The links that may be affected.").orElse(NODES);

    /** Reads the key {@code links}. */
    public static LinkGroup of(Entries entries) {
        return entries.constant("links", LinkGroup.class);
    }

    /** Returns whether every link of this group leads to a broker. */
    public boolean endsAtBrokers() {
        return this == FETCH || this == CLIENT;
    }

    /** Returns whether the link belongs to this group. */
    public boolean contains(LinkId link) {
        return switch (this) {
            case NODES -> !link.isFromClient();
            case FETCH -> isBroker(link.from()) && isBroker(link.to());
            case CONTROLLER -> isBroker(link.from()) && isController(link.to());
            case QUORUM -> isController(link.from()) && isController(link.to());
            case CLIENT -> link.isFromClientToBroker();
        };
    }

    private static boolean isBroker(String end) {
        return !TraceMessage.isClient(end) && Integer.parseInt(end) < Node.FIRST_CONTROLLER;
    }

    private static boolean isController(String end) {
        return !TraceMessage.isClient(end) && Node.Role.of(Integer.parseInt(end)) == Node.Role.CONTROLLER;
    }
}
