package io.sunder.harness.cli;

import io.sunder.harness.fault.FaultKinds;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.nemesis.NemesisKind;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.trial.DefectCatalogue;
import io.sunder.harness.trial.DefectCatalogue.PlantedDefect;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder list}: lists the available scenarios, faults, workloads and so on, one per line. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        description = "Lists the available scenarios, faults, workloads and more.")
public final class ListCommand implements Callable<Integer> {
    enum Subject {
        SCENARIOS,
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

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            paramLabel = "SUBJECT",
            arity = "0..*",
            description = "scenarios, faults, nemeses, workloads, anomalies, targets or defects (default: all).")
    private List<String> subjectNames = new ArrayList<>();

    @Override
    public Integer call() {
        List<Subject> subjects = subjectNames.isEmpty()
                ? List.of(Subject.values())
                : subjectNames.stream().map(this::subject).toList();
        for (Subject subject : subjects) {
            System.out.println(subject);
            print(lines(subject));
        }
        return ExitCode.VALID;
    }

    /** Prints a table. Long lines wrap on a terminal; otherwise each entry stays on one line, for grep. */
    private static void print(Map<String, String> lines) {
        int names = widest(lines.keySet()) + 4;
        int screen = Integer.getInteger("sunder.columns", 0);
        int rest = screen > 2 * names ? screen - names : widest(lines.values()) + 1;
        TextTable table = TextTable.forColumnWidths(Help.defaultColorScheme(Help.Ansi.OFF), names, rest);
        lines.forEach((name, about) -> table.addRowValues("  " + name, about));
        System.out.print(table);
    }

    private static int widest(Collection<String> texts) {
        return texts.stream().mapToInt(String::length).max().orElse(0);
    }

    private Subject subject(String word) {
        return Arrays.stream(Subject.values())
                .filter(subject -> subject.toString().equals(word))
                .findFirst()
                .orElseThrow(() -> new ParameterException(
                        command.commandLine(),
                        "'" + word + "' cannot be listed; "
                                + Suggestion.orAll(
                                        word,
                                        Arrays.stream(Subject.values())
                                                .map(Subject::toString)
                                                .toList())));
    }

    private static Map<String, String> lines(Subject subject) {
        return switch (subject) {
            case SCENARIOS -> scenarios();
            case FAULTS -> faults();
            case NEMESES -> nemeses();
            case WORKLOADS -> workloads();
            case ANOMALIES -> anomalies();
            case TARGETS -> targets();
            case DEFECTS -> defects();
        };
    }

    private static Map<String, String> workloads() {
        Map<String, String> lines = new LinkedHashMap<>();
        Workload.all().forEach(workload -> lines.put(workload.name(), workload.description()));
        return lines;
    }

    private static Map<String, String> targets() {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("kafka[:VERSION]", "Apache Kafka in KRaft mode, 3.9 or later; --kafka-home for a build of your own");
        lines.put("target-broker", "The built-in broker, with planted defects that --defect enables");
        return lines;
    }

    private static Map<String, String> defects() {
        Map<String, String> lines = new LinkedHashMap<>();
        for (PlantedDefect defect : DefectCatalogue.ofBuiltInBroker().defects()) {
            lines.put(
                    defect.id(),
                    String.format(Locale.ROOT, "%-8s %-22s %s", defect.era(), defect.anomaly(), defect.description()));
        }
        return lines;
    }

    private static Map<String, String> scenarios() {
        Map<String, String> lines = new LinkedHashMap<>();
        for (String name : ScenarioLibrary.names()) {
            Scenario scenario =
                    ScenarioFile.parse(name, ScenarioLibrary.text(name).orElseThrow());
            lines.put(name, firstSentence(scenario.about()) + " Expected: " + scenario.expect() + ".");
        }
        return lines;
    }

    /** Returns the first sentence. A period inside a word, as in a version number, does not end a sentence. */
    public static String firstSentence(String text) {
        int end = text.indexOf(". ");
        return end < 0 ? text.strip() : text.substring(0, end + 1);
    }

    private static Map<String, String> faults() {
        Map<String, String> lines = new LinkedHashMap<>();
        FaultKinds.ALL.forEach(kind -> lines.put(kind.name(), kind.description()));
        lines.put("(targets)", Selector.FORMS);
        return lines;
    }

    private static Map<String, String> nemeses() {
        Map<String, String> lines = new LinkedHashMap<>();
        for (NemesisKind kind : NemesisKind.values()) {
            lines.put(kind.label(), kind.description());
        }
        return lines;
    }

    private static Map<String, String> anomalies() {
        Map<String, String> lines = new LinkedHashMap<>();
        for (AnomalyKind kind : AnomalyKind.values()) {
            lines.put(kind.json(), kind.description());
        }
        return lines;
    }
}
