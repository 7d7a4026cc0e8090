package io.sunder.harness.junit;

import org.apache.kafka.common.protocol.ApiKeys;

/** The connections from some nodes, or from clients, to others; see {@link Nodes#linkTo}. Immutable. */
public final class Link {

    private final Object from;
    private final Nodes to;
    private final String direction;

    Link(Object from, Nodes to, String direction) {
        this.from = from;
        this.to = to;
        this.direction = direction;
    }

    /** Returns only the direction from the end that connects. */
    public Link requests() {
        return new Link(from, to, "request");
    }

    /** Returns only the direction to the end that connects. Records reach a follower or a consumer this way. */
    public Link responses() {
        return new Link(from, to, "response");
    }

    /** Returns all requests of one API on this link. */
    public Messages requests(Api api) {
        return messages(api, "request");
    }

    /** Returns all responses of one API on this link. */
    public Messages responses(Api api) {
        return messages(api, "response");
    }

    private Messages messages(Api api, String message) {
        return new Messages(ends().with("api", ApiKeys.valueOf(api.name()).name)
                .with("message", message)
                .with("count", "all"));
    }

    /** Returns the keys of a fault that has no direction. */
    ScenarioKeys withoutDirection() {
        if (!direction.equals("both")) {
            throw new IllegalArgumentException(
                    "this fault affects both directions, but the link has only one: " + this);
        }
        return ends();
    }

    private ScenarioKeys ends() {
        return ScenarioKeys.of("from", from).with("to", NodeRole.yaml(to));
    }

    ScenarioKeys keys() {
        return ends().with("direction", direction);
    }

    @Override
    public String toString() {
        return keys().toString();
    }
}
