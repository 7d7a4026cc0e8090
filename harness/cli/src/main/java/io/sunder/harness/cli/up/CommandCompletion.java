package io.sunder.harness.cli.up;

import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.FaultKinds;
import io.sunder.harness.fault.nemesis.ScheduleReader;
import io.sunder.harness.io.yaml.ScenarioException;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Completes the commands of {@code sunder up}. It offers only arguments that the fault's parser accepts.
 *
 * @param scenario the user's scenario, without the topics of Sunder's own clients
 * @param nodes the names of the nodes
 * @param activeFaults returns the ids of the faults that can be healed
 */
record CommandCompletion(Scenario scenario, List<String> nodes, Supplier<List<String>> activeFaults) {
    private static final List<String> COMMANDS = List.of("heal", "help", "quit", "restart", "status");

    /** Returns the candidates for the word that follows {@code words}. */
    List<String> after(List<String> words) {
        if (words.isEmpty()) {
            Stream<String> faults = FaultKinds.ALL.stream()
                    .filter(kind -> !kind.needsSimulation())
                    .map(FaultKind::name);
            return Stream.concat(COMMANDS.stream(), faults).toList();
        }
        String command = words.get(0);
        if (words.size() > 1) {
            String argument = String.join(" ", words.subList(1, words.size()));
            return !words.contains("for") && accepts(command, argument) ? List.of("for") : List.of();
        }
        return switch (command) {
            case "heal" -> activeFaults.get();
            case "status" -> scenario.topics().stream().map(TopicSpec::name).toList();
            case "restart" -> arguments("stop");
            default -> arguments(command);
        };
    }

    private List<String> arguments(String fault) {
        Stream<String> roles = Stream.of(Selector.PartitionRole.values())
                .flatMap(role -> scenario.partitions().stream()
                        .map(partition -> YamlValue.keyword(role) + "(" + partition + ")"));
        Stream<String> clusterRoles = Stream.of(Selector.ClusterRole.values()).map(YamlValue::keyword);
        Stream<String> example = FaultKinds.find(fault).map(FaultKind::example).stream();
        return Stream.of(nodes.stream(), roles, clusterRoles, example)
                .flatMap(candidates -> candidates)
                .distinct()
                .filter(argument -> accepts(fault, argument))
                .toList();
    }

    private boolean accepts(String fault, String argument) {
        try {
            ScheduleReader.readOne("candidate", "{" + fault + ": " + argument + "}", scenario.names());
            return true;
        } catch (ScenarioException e) {
            return false;
        }
    }
}
