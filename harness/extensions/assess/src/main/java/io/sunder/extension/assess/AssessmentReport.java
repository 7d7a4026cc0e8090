package io.sunder.extension.assess;

import static io.sunder.histories.verdict.GuaranteeText.counted;

import io.sunder.extension.assess.Assessment.Options;
import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.campaign.summary.TestedSummary;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Item;
import io.sunder.harness.decision.Result;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Contract;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer of an {@link Assessment}. The terminal, the JSON, the HTML page and JUnit all show its sentences. */
public final class AssessmentReport {

    final Configuration configuration;
    final Options options;
    final List<FailureRun> rows;
    final Map<String, String> notApplicable;
    final List<Advice> advice;
    private final Set<String> required;

    AssessmentReport(
            Configuration configuration,
            Options options,
            Set<String> required,
            List<FailureRun> rows,
            Map<String, String> notApplicable,
            List<Advice> advice) {
        this.configuration = configuration;
        this.options = options;
        this.required = required;
        this.rows = rows;
        this.notApplicable = notApplicable;
        this.advice = advice;
    }

    boolean isRequired(FailureRun row) {
        return required.contains(row.failure().name());
    }

    Result result(FailureRun row) {
        return Decision.of(row.items(isRequired(row))).result();
    }

    /** Returns the result and the first line. */
    public Decision decision() {
        List<Item> items = new ArrayList<>();
        rows.forEach(row -> items.addAll(row.items(isRequired(row))));
        long tried = rows.stream().filter(this::isRequired).count();
        items.add(
                tried == 0
                        ? new Item.Untested("no required failure applies")
                        : new Item.Check("no required failure lost an acknowledged record", tried, 0));
        return Decision.of(items);
    }

    /** Describes the cluster, with the settings that were in effect. */
    String tested() {
        Scenario scenario = configuration.scenario();
        long zones = Racks.of(scenario).stream().distinct().count();
        List<String> parts = new ArrayList<>(List.of(
                scenario.target() + " "
                        + options.runtime()
                                .orDefault()
                                .qualifier()
                                .orElse("on " + options.runtime().orDefault().nodes()),
                counted(scenario.cluster().brokers(), "broker") + (zones > 1 ? " in " + zones + " zones" : "") + ", "
                        + counted(
                                scenario.cluster().controllers(),
                                FailureScenario.isCombined(scenario) ? "combined controller" : "controller")));
        rows.stream()
                .flatMap(row -> row.damage().stream())
                .findFirst()
                .map(Damage::contracts)
                .ifPresent(contracts -> {
                    for (int i = 0; i < contracts.size(); i++) {
                        Contract topic = contracts.get(i);
                        parts.add(scenario.topics().get(i).name() + ": " + counted(topic.replicationFactor(), "replica")
                                + ", min.insync.replicas=" + topic.minInsyncReplicas()
                                + (topic.uncleanLeaderElection() ? ", unclean elections" : ""));
                    }
                    parts.add("acks=" + contracts.get(0).acks().json());
                });
        return String.join("; ", parts);
    }

    /**
     * Returns what the table cannot show: its marks, runs without a clear result, lasting outages, and the failures
     * that do not apply.
     */
    List<String> footnotes() {
        Map<String, List<String>> namesByText = new LinkedHashMap<>();
        for (FailureRun row : rows) {
            Stream.of(
                            row.problem().filter(any -> row.result().status() != Status.VALID).stream(),
                            Stream.of("a lasting outage").filter(any -> row.hasLastingOutage()),
                            row.scenario().remarks().stream())
                    .flatMap(Function.identity())
                    .forEach(text -> namesByText
                            .computeIfAbsent(text, unused -> new ArrayList<>())
                            .add(row.failure().name()));
        }
        notApplicable.forEach((name, reason) -> namesByText
                .computeIfAbsent("not applicable, since " + reason, unused -> new ArrayList<>())
                .add(name));
        List<String> lines = new ArrayList<>();
        if (rows.stream().anyMatch(row -> AssessmentTable.cells(row).get(0).endsWith("*"))) {
            lines.add("* the settings permit a loss, which this run did not show");
        }
        namesByText.forEach((text, names) -> lines.add(String.join(", ", names) + ": " + text));
        if (configuration.scenario().cluster().controllers() < 3) {
            lines.add("the loss of a controller's disk was not tested, and no quorum would be left");
        }
        return lines;
    }

    /** Returns the settings that Kafka did not apply as they were written. */
    List<String> warnings() {
        return TestedSummary.of(rows.stream().map(FailureRun::result).toList()).warnings();
    }

    /** Returns one sentence for each change that has cured something, with its price. */
    List<String> cures() {
        return sentences(Advice::cures, same -> {
            boolean loss = same.stream().anyMatch(each -> each.before().lost() > 0);
            return (loss ? "nothing lost; " : "") + "writes stop for " + longest(same, Damage::writeOutageMs)
                    + ", reads for " + longest(same, Damage::readOutageMs);
        });
    }

    /** Returns one sentence for each change that was tried in vain. */
    List<String> attempts() {
        return sentences(
                tried -> !tried.cures(),
                same -> same.stream()
                        .map(each -> each.after().problem().orElse("the outage remains"))
                        .findFirst()
                        .orElseThrow());
    }

    private List<String> sentences(Predicate<Advice> test, Function<List<Advice>, String> result) {
        return advice.stream()
                .filter(test)
                .collect(Collectors.groupingBy(Advice::change, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> same.stream()
                                .map(each -> each.before().failure().name())
                                .collect(Collectors.joining(", ")) + " with "
                        + same.get(0).change() + ": " + result.apply(same))
                .toList();
    }

    private static String longest(List<Advice> same, ToLongFunction<Damage> outageMs) {
        long ms = same.stream()
                .flatMap(each -> each.after().damage().stream())
                .mapToLong(outageMs)
                .max()
                .orElse(0);
        return (same.size() > 1 && ms > 0 ? "up to " : "") + AssessmentTable.seconds(ms);
    }

    /** Returns the lines for a terminal that follow the first. None is wrapped. */
    public List<String> lines() {
        AssessmentTable table = new AssessmentTable(options.failures());
        List<String> lines = new ArrayList<>(List.of("tested    " + tested()));
        warnings().forEach(warning -> lines.add("warning   " + warning));
        lines.add("");
        lines.add(table.heading());
        rows.forEach(row -> lines.add(table.row(row)));
        footnotes().forEach(footnote -> lines.add("  " + footnote));
        lines.add("");
        cures().forEach(cure -> lines.add("advice    " + cure));
        attempts().forEach(attempt -> lines.add("in vain   " + attempt));
        configuration
                .notes()
                .forEach(note -> lines.add(String.format(Locale.ROOT, "%-9s %s", note.label(), note.text())));
        return lines;
    }

    /** Returns the JSON document, in the format {@code sunder-assessment/1}. */
    public String toJson() {
        return AssessmentFiles.json(this);
    }
}
