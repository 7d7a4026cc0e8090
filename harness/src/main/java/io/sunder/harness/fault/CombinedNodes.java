package io.sunder.harness.fault;

import io.sunder.harness.target.Node;
import java.util.List;
import java.util.Optional;

/**
 * The faults that cannot be injected into combined nodes. Such a node has one disk for its records and its metadata
 * log, and its controller uses the links of its broker.
 */
public final class CombinedNodes {
    private CombinedNodes() {}

    /** Returns what a fault needs, if a cluster whose first {@code controllers} brokers are combined lacks that. */
    public static Optional<String> missingCapability(Fault fault, int controllers) {
        if (fault instanceof DataLossFault loss
                && loss.scope() == DataLossFault.Scope.EVERYTHING
                && !fault.selectors().stream()
                        .allMatch(node -> node instanceof Selector.ById byId && byId.id() > controllers)) {
            return Optional.of(
                    "the id of a broker that is not also a controller, because a voter must keep its metadata log");
        }
        return needsLinksOfControllers(fault)
                ? Optional.of(
                        "links that start at a controller; a combined node has only those of its broker, such as 1-to-102")
                : Optional.empty();
    }

    private static boolean needsLinksOfControllers(Fault fault) {
        if (fault instanceof LinkFault link) {
            return (link.links() instanceof LinkFault.OfGroup group && group.group() == LinkGroup.QUORUM)
                    || (link.links() instanceof LinkFault.Between ends
                            && ends.from().filter(Selector::isController).isPresent());
        }
        if (fault instanceof BridgeFault bridge) {
            return bridge.links() == LinkGroup.QUORUM
                    || bridge.sides()
                            .filter(sides -> hasController(sides.one()) || hasController(sides.other()))
                            .isPresent();
        }
        if (fault instanceof MajorityRingFault ring) {
            return ring.links() == LinkGroup.QUORUM || hasController(ring.order());
        }
        return fault instanceof NetworkPartitionFault partition && partition.links() == LinkGroup.QUORUM;
    }

    private static boolean hasController(List<Integer> ids) {
        return ids.stream().anyMatch(id -> Node.Role.of(id) == Node.Role.CONTROLLER);
    }
}
