package io.sunder.histories.check.cluster;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.rule.Excuse.InjectedFault;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.history.event.ExitCause;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.UnknownReason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Judges the exits of nodes that Sunder did not terminate. An exit is allowed if a fault explains it, cannot be decided
 * if the machine may have caused it, and is a violation otherwise.
 */
final class NodeExits {
    private final List<Exit> exits;
    private final Set<Integer> controllers;

    NodeExits(NodeIncarnations incarnations) {
        exits = incarnations.exits().stream()
                .filter(exit -> exit.cause() != ExitCause.HARNESS)
                .toList();
        controllers = incarnations.controllers();
    }

    /** Reports each exit as a finding, or as a reason for an unknown verdict. */
    void check(List<RecordedFault> faults, Consumer<Anomaly> findings, Consumer<UnknownReason> unknown) {
        for (Exit exit : exits) {
            List<RecordedFault> earlier = faults.stream()
                    .filter(fault -> fault.beginIndex() < exit.exitedEvent())
                    .toList();
            Optional<InjectedFault> excuse = earlier.stream()
                    .filter(RecordedFault::tookEffect)
                    .flatMap(fault -> explanation(exit, fault, earlier).stream()
                            .map(text -> new InjectedFault(fault, "fault " + fault.describe() + text)))
                    .findFirst();
            // A node may take longer to exit than the fault lasts, and the fault may have had an effect without a
            // witness.
            Optional<RecordedFault> possibleCause = earlier.stream()
                    .filter(fault -> fault.effects().on(exit.node(), Effect.EXIT)
                            && (exit.startedEvent() < fault.beginIndex() || !endedBefore(fault, exit.exitedEvent())))
                    .findFirst();
            String text = exit.name() + " exited" + exit.details();
            if (excuse.isEmpty() && (exit.cause() != ExitCause.SELF || possibleCause.isPresent())) {
                unknown.accept(new UnknownReason(
                        UnknownReason.Kind.NODE_EXITED,
                        text
                                + possibleCause
                                        .map(fault -> "; fault " + fault.describe() + " may be the cause")
                                        .orElse("")));
            } else {
                Ruling ruling = excuse.map(Ruling::permitted).orElse(Ruling.FORBIDDEN);
                findings.accept(Anomaly.of(AnomalyKind.NODE_EXIT, ruling, exit.name(), () -> text, exit.exitedEvent()));
            }
        }
    }

    /** Returns how a fault that began before an exit explains it. */
    private Optional<String> explanation(Exit exit, RecordedFault fault, List<RecordedFault> earlier) {
        if (fault.effects().on(exit.node(), Effect.EXIT) && !endedBefore(fault, exit.exitedEvent())) {
            return Optional.of(" may make the node exit");
        }
        if (fault.effects().on(exit.node(), Effect.CORRUPTION)) {
            return Optional.of(" corrupted the node's data");
        }
        if (controllers.stream().anyMatch(id -> fault.effects().on(id, Effect.DATA_LOSS, Effect.CORRUPTION))) {
            return Optional.of(" damaged the metadata log of a controller");
        }
        boolean withoutController =
                fault.effects().on(exit.node(), Effect.CONTROLLER_PARTITION, Effect.PAUSE, Effect.SLOWDOWN)
                        || controllers.stream()
                                .anyMatch(id -> fault.effects()
                                        .on(id, Effect.CRASH, Effect.SHUTDOWN, Effect.PAUSE, Effect.SLOWDOWN))
                        || controllers.stream()
                                .anyMatch(id -> controllers.stream()
                                        .anyMatch(other -> fault.effects().on(id + ">" + other, Effect.PARTITION)));
        if (exit.cause() == ExitCause.LOG_DIR_FAILURE_TIMEOUT
                && withoutController
                && earlier.stream()
                        .anyMatch(failure -> failure.effects().on(exit.node(), Effect.LOG_DIR_FAILURE)
                                && !endedBefore(failure, exit.exitedEvent())
                                && !endedBefore(fault, failure.beginIndex()))) {
            return Optional.of(" kept the broker from reporting a failed log directory to a controller");
        }
        return exit.cause() == ExitCause.REGISTRATION_TIMEOUT
                        && withoutController
                        && !endedBefore(fault, exit.startedEvent())
                ? Optional.of(" kept the broker from registering with a controller")
                : Optional.empty();
    }

    private static boolean endedBefore(RecordedFault fault, long event) {
        return fault.endEventOrNever() < event;
    }
}
