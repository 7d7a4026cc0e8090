package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.shrink.ShrinkResult.Decision;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.report.HtmlTemplates;
import io.sunder.harness.report.SimulationSummary;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.ScheduleFile;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.workload.TxnWorkload;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of a {@link ShrinkTask}, with its descriptions.
 *
 * @param command the shell command that runs the smallest scenario
 * @param history a history that shows the anomaly; empty if no scenario was written
 * @param answers a line for each fault and setting of a written file, and one for its shortened durations
 * @param evidence where and how often the smallest scenario showed the anomaly
 * @param confirmed whether it did so on real nodes
 */
public record ShrinkReport(
        ShrinkTask task,
        ShrinkResult result,
        String command,
        Optional<Path> history,
        List<String> answers,
        String evidence,
        boolean confirmed) {
    private static final int MAX_NAMED_FAULTS = 3;

    public ShrinkReport {
        answers = List.copyOf(answers);
    }

    /** Returns the answers, or else a few lines that compare the original with the smallest scenario. */
    public String summary() {
        if (!answers.isEmpty()) {
            return String.join("\n", answers);
        }
        String shows = "           shows " + task.anomaly().json() + ": ";
        Scenario measured =
                result.decisions().stream().findFirst().map(Decision::candidate).orElseGet(task::original);
        List<String> lines = new ArrayList<>();
        lines.add("original   " + describe(task.original()));
        lines.add(shows
                + (result.originalRate().runs() == 0
                        ? "no run has finished yet"
                        : task.describe(measured, result.originalRate())
                                + (result.smallest().isEmpty() ? " so far" : "")));
        result.smallest().ifPresent(smallest -> {
            lines.add("shrunk     " + describe(smallest));
            lines.add(shows + task.describe(smallest, result.rate()));
            result.describeSettings().forEach(line -> lines.add("           " + line));
        });
        result.run().filter(run -> task.run().runtime().replaysExactly()).ifPresent(run -> {
            SimulationSummary.of(run, true).ifPresent(summary -> lines.addAll(summary.lines()));
            lines.add("its run    " + run);
        });
        return String.join("\n", lines);
    }

    /** Returns one line on the size of the result, such as {@code shrunk to 1 of 7 faults and 1 of 6 partitions}. */
    public String remark() {
        if (history.isEmpty()) {
            return "not shrunk: " + result.unfinished().orElseThrow();
        }
        Scenario smallest = result.smallest().orElseThrow();
        Scenario original = task.original();
        return "shrunk to " + smallest.faults().size() + " of "
                + original.faults().size() + " faults and "
                + smallest.partitions().size() + " of " + original.partitions().size() + " partitions, "
                + task.describe(smallest, result.rate())
                + (result.unfinished().isPresent() ? "; 'sunder shrink' may go further" : "");
    }

    /** Returns the summary and a table of all decisions in Markdown. */
    String markdown() {
        StringBuilder text = new StringBuilder("""
                # Shrunk: %s

                ```
                %s

                %s
                ```

                From %s.

                | decision | step | shown | seconds | scenario |
                |---|---|---|---|---|
                """.formatted(
                        task.anomaly().json(),
                        summary() + "\n\n" + evidence,
                        command,
                        task.run().directory()));
        for (Decision decision : result.decisions()) {
            String scenario = describe(decision.candidate()).replace("|", "\\|");
            text.append(format("| %s | %s | %d of %d | %.1f | %s |%n", decision, scenario));
        }
        return text.toString();
    }

    /** Returns a decision as one line for the terminal. */
    public static String row(Decision decision) {
        return format("%-8s %-18s shown %2d/%-2d  %6.1f s  %s", decision, describe(decision.candidate()));
    }

    private static String format(String format, Decision decision, String scenario) {
        return String.format(
                Locale.ROOT,
                format,
                decision.kept() ? "kept" : "rejected",
                decision.step(),
                decision.rate().hits(),
                decision.rate().runs(),
                decision.seconds(),
                scenario);
    }

    /** Describes the size of a scenario in every dimension that shrinking changes. */
    private static String describe(Scenario scenario) {
        WorkloadSettings load = scenario.workload();
        String transactors = load.has(TxnWorkload.TRANSACTORS)
                ? load.get(TxnWorkload.TRANSACTORS) + " transactors of " + load.get(TxnWorkload.SENDS) + ", "
                : "";
        String clients = load.application().isPresent()
                ? ""
                : load.get(Workload.PRODUCERS) + " producers, "
                        + (load.get(Workload.IN_FLIGHT) == 0 ? "" : load.get(Workload.IN_FLIGHT) + " in flight, ")
                        + load.get(Workload.CONSUMERS) + " consumers, "
                        + load.get(Workload.END_OFFSET_READERS) + " end-offset readers, ";
        return describe(scenario.faults()) + "; "
                + DurationText.format(scenario.limits().time()) + "; "
                + scenario.partitions().size() + (scenario.partitions().size() == 1 ? " partition; " : " partitions; ")
                + clients + transactors + "rate " + load.get(Workload.RATE) + "; "
                + new RemovableSettings(scenario).all().size() + " settings";
    }

    private static String describe(List<FaultSpec> faults) {
        if (faults.isEmpty() || faults.size() > MAX_NAMED_FAULTS) {
            return faults.size() + " faults";
        }
        return faults.stream()
                .map(fault -> fault.id() + (fault.lastsToTheEnd() ? "" : " " + DurationText.format(fault.duration())))
                .collect(Collectors.joining(", "));
    }

    /** Returns the command that runs a scenario with the {@code run} settings of a recorded schedule. */
    public static String command(Path scenario, Map<String, String> settings) {
        StringBuilder command = new StringBuilder("sunder run ").append(HtmlTemplates.shellQuote(scenario.toString()));
        ClusterRuntime runtime = ScheduleFile.runtime(settings);
        if (!Runtimes.isDefault(runtime)) {
            command.append(" --runtime ").append(runtime.name());
        }
        String engine = settings.getOrDefault("toxiproxy", "auto");
        if (!engine.equals("auto") && !runtime.runsInWorker()) {
            command.append(" --toxiproxy ")
                    .append(HtmlTemplates.shellQuote(engine.replaceFirst("^(program|running) ", "")));
        }
        for (String key : List.of("kafka", "target-broker", "toxiproxy-image")) {
            if (settings.containsKey(key) && runtime.mayUseImages()) {
                command.append(
                        " --image " + HtmlTemplates.shellQuote(key.replace("-image", "") + "=" + settings.get(key)));
            }
        }
        return command.toString();
    }
}
