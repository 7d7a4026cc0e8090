package io.sunder.harness.run.plan;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.workload.WorkloadIds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the client ids and transactional ids in a fault that no client of the workload has. */
final class UnknownIds {
    private UnknownIds() {}

    /** Returns a message for each. An application or a client program has ids of its own, and so do the nodes. */
    static Stream<String> in(Fault fault, Scenario scenario) {
        if (scenario.workload().application().isPresent()) {
            return Stream.empty();
        }
        var planned =
                new WorkloadIds(scenario.workload(), scenario.topics().get(0).name());
        Stream<String> transactional = Stream.concat(
                frames(fault).map(effect -> effect.filter().transactionalId()),
                fault.selectors().stream().flatMap(UnknownIds::coordinatedId));
        Stream<String> clients = frames(fault)
                .filter(_ -> ClientChoice.program(scenario).isEmpty())
                .filter(effect -> fault.onClientLinks().equals(Optional.of(fault)))
                .map(effect -> effect.filter().clientId());
        return Stream.concat(
                unknown("transactional id", transactional, planned.transactionalIds()),
                unknown("client id", clients, planned.clientIds()));
    }

    private static Stream<FrameEffect> frames(Fault fault) {
        return LinkFault.of(fault).stream()
                .map(LinkFault::effect)
                .filter(FrameEffect.class::isInstance)
                .map(FrameEffect.class::cast);
    }

    private static Stream<String> coordinatedId(Selector selector) {
        if (selector.definition() instanceof Selector.OtherThan other) {
            return coordinatedId(other.excluded());
        }
        return selector.definition() instanceof Selector.ByCoordinator coordinator
                        && coordinator.role() == Selector.CoordinatorRole.TRANSACTION
                ? Stream.of(coordinator.name())
                : Stream.empty();
    }

    private static Stream<String> unknown(String what, Stream<String> used, List<String> planned) {
        return used.filter(id -> !id.isEmpty() && !WorkloadIds.includes(planned, id))
                .distinct()
                .map(id -> "no client of the workload has the " + what + " '" + id + "'; "
                        + (planned.isEmpty()
                                ? "only the workload txn has such ids"
                                : "it has " + String.join(", ", planned)));
    }
}
