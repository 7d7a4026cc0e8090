package io.sunder.harness.fault;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;

/** A condition on the cluster into which a fault is injected. A fault may define one of its own. */
public interface Requirement {
    /** Returns what the cluster lacks, to complete the sentence "the fault needs ...", or empty if it lacks nothing. */
    Optional<String> missingIn(Capabilities cluster);

    /** Requires a capability of the target or the runtime. */
    record Has(Capability capability) implements Requirement {
        @Override
        public Optional<String> missingIn(Capabilities cluster) {
            return cluster.has(capability) ? Optional.empty() : Optional.of(capability.description());
        }
    }

    /** Requires an API. Only a running cluster can lack one. */
    record Api(ApiKeys key) implements Requirement {
        @Override
        public Optional<String> missingIn(Capabilities cluster) {
            return cluster.apis().test(key)
                    ? Optional.empty()
                    : Optional.of(key.name + ", which the target does not support");
        }
    }

    /** Requires that nodes are brokers. The node of {@code event(ROLE)} is known only at the injection. */
    record OnBrokers(Selector nodes) implements Requirement {
        @Override
        public Optional<String> missingIn(Capabilities cluster) {
            return nodes.parts().stream()
                    .map(Selector::definition)
                    .filter(node -> node instanceof Selector.ById byId && Node.Role.of(byId.id()) != Node.Role.BROKER)
                    .findFirst()
                    .map(node -> "a broker, not " + Node.nameOf(node.ids().get(0)));
        }
    }

    /** Requires that the nodes are started in a certain way, which a run then does. */
    record Startup(FaultSupport support) implements Requirement {
        @Override
        public Optional<String> missingIn(Capabilities cluster) {
            return Optional.empty();
        }
    }
}
