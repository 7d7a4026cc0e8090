package io.sunder.harness.cli.setup;

import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.harness.campaign.suite.Suite;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.nemesis.FaultKinds;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.io.console.WordWrap;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.scenario.WorkloadParser;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Suggestion;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder list}: lists the available scenarios, faults, workloads and so on, one per line. */
@Command(name = "list", description = "Lists the available scenarios, faults, workloads and more.")
public final class ListCommand implements Runnable {
    enum Subject {
        SCENARIOS,
        MATRICES,
        SUITES,
        FAULTS,
        NEMESES,
        WORKLOADS,
        ANOMALIES,
        TARGETS,
        DEFECTS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The scenarios that are listed without {@code --all}: at least one of each group, and each main workload. */
    static final Set<String> FIRST_SCENARIOS = Set.of(
            "quickstart",
            "common-faults",
            "network-partition",
            "transactions-coordinator-killed",
            "groups-under-rebalance",
            "power-loss",
            "acks-1-leader-lost",
            "unclean-election",
            "produce-response-lost",
            "clients-commit-ahead",
            "kafka-missed-epoch",
            "defect-kip-101");

    @Option(names = "--all", description = "List every scenario, instead of a few to start with.")
    private boolean all;

    @Parameters(
            paramLabel = "SUBJECT",
            arity = "0..*",
            description =
                    "scenarios, matrices, suites, faults, nemeses, workloads, anomalies, targets or defects (default: every subject).")
    private List<String> subjectNames = new ArrayList<>();

    @Override
    public void run() {
        List<Subject> subjects = subjectNames.isEmpty()
                ? List.of(Subject.values())
                : subjectNames.stream().map(ListCommand::subject).toList();
        for (Subject subject : subjects) {
            System.out.println(subject);
            if (subject == Subject.SCENARIOS) {
                printScenarios();
            } else {
                Map<String, String> lines = lines(subject);
                print(lines, lines.keySet());
            }
        }
    }

    private void printScenarios() {
        Map<String, String> lines = lines(Subject.SCENARIOS);
        ScenarioLibrary.groups().forEach((heading, names) -> {
            System.out.println("\n" + heading);
            print(lines, names.stream().filter(lines::containsKey).toList());
        });
        if (!all) {
            System.out.println("\n'sunder list scenarios --all' shows all "
                    + ScenarioLibrary.names().size() + ".");
        }
    }

    /** Prints some rows of a table. Long lines wrap on a terminal; otherwise each stays on one line, for grep. */
    private static void print(Map<String, String> lines, Collection<String> shown) {
        int indent = shown.stream().mapToInt(String::length).max().orElse(0) + 4;
        int screen = Integer.getInteger("sunder.columns", 0);
        for (String name : shown) {
            String row = "  " + name + " ".repeat(indent - 2 - name.length()) + lines.get(name);
            WordWrap.lines(row, screen > 0 ? screen : Integer.MAX_VALUE, Math.min(indent, screen / 2))
                    .forEach(System.out::println);
        }
    }

    private static Subject subject(String name) {
        List<String> names = Stream.of(Subject.values()).map(Subject::toString).toList();
        if (!names.contains(name)) {
            throw new UsageException("'" + name + "' cannot be listed; " + Suggestion.orAll(name, names));
        }
        return Subject.valueOf(name.toUpperCase(Locale.ROOT));
    }

    /** Returns the description of each entry by its name. */
    private Map<String, String> lines(Subject subject) {
        Map<String, String> lines = new LinkedHashMap<>();
        switch (subject) {
            case SCENARIOS ->
                ScenarioLibrary.names().stream()
                        .filter(name -> all || FIRST_SCENARIOS.contains(name))
                        .forEach(name -> lines.put(name, describeScenario(name)));
            case MATRICES -> ScenarioLibrary.matrices().forEach(name -> lines.put(name, describeMatrix(name)));
            case SUITES -> Suite.all().forEach(suite -> lines.put(suite.name(), suite.description()));
            case FAULTS -> {
                FaultKinds.ALL.forEach(kind -> lines.put(kind.name(), kind.description()));
                lines.put("(targets)", Selector.FORMS);
            }
            case NEMESES -> NemesisKinds.ALL.forEach(kind -> lines.put(kind.label(), kind.description()));
            case WORKLOADS ->
                WorkloadParser.ALL.forEach(workload -> lines.put(workload.name(), workload.description()));
            case ANOMALIES -> {
                for (Guarantee guarantee : Guarantee.values()) {
                    lines.put(guarantee.json(), "Guarantee: " + guarantee.description());
                    Stream.of(AnomalyKind.values())
                            .filter(kind -> kind.guarantee() == guarantee)
                            .forEach(kind -> lines.put("  " + kind.json(), kind.description()));
                }
            }
            case TARGETS -> {
                lines.put(
                        "kafka[:VERSION]",
                        "Apache Kafka in KRaft mode, 3.3 or later; --kafka-home for a build of your own");
                lines.put("target-broker", "The built-in broker, with planted defects that --defect enables");
            }
            case DEFECTS ->
                DefectCatalogue.ofBuiltInBroker().defects().forEach(defect -> lines.put(defect.id(), describe(defect)));
        }
        return lines;
    }

    private static String describe(PlantedDefect defect) {
        return String.format(Locale.ROOT, "%-8s %-22s %s", defect.era(), defect.anomaly(), defect.description());
    }

    /** Returns the question with which the description begins. */
    private static String describeMatrix(String name) {
        ScenarioDocument file =
                ScenarioDocument.parse(name, ScenarioLibrary.text(name).orElseThrow());
        return file.at("about").orElseThrow().text().replaceFirst("(?s)\\?.*", "?");
    }

    private static String describeScenario(String name) {
        Scenario scenario = ScenarioFile.parse(name, ScenarioLibrary.text(name).orElseThrow());
        return firstSentence(scenario.about())
                + (scenario.expected().outcome() == Outcome.VALID
                        ? ""
                        : " Expected: " + scenario.expected().outcome().json() + ".")
                + (scenario.needsSimulation() ? " Needs --runtime simulation." : "");
    }

    /** Returns the first sentence. A period within a word, or after the first word such as a ticket, ends none. */
    public static String firstSentence(String text) {
        int end = text.indexOf(". ", text.indexOf(' ') + 1);
        return end < 0 ? text.strip() : text.substring(0, end + 1);
    }
}
