package io.sunder.harness.report;

import static io.sunder.harness.report.HtmlTemplates.counted;
import static io.sunder.harness.report.ReportSeries.ms;

import io.sunder.harness.baseline.Baseline;
import io.sunder.harness.signature.Fact;
import io.sunder.harness.signature.ViolationGroup;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.verdict.CleanupText;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The top of the HTML report: what was run, and the verdict's headline.
 *
 * @param heading the cause if there is one, otherwise the result or the outcome
 * @param cause the broken invariant, if the heading describes one
 * @param result the violation that followed the cause; otherwise the first loss of the user's clients, if any
 * @param facts short texts such as the target and the seed
 */
record ReportSummary(
        String name,
        String heading,
        List<CauseView> cause,
        String result,
        List<String> facts,
        List<MechanismView> mechanisms) {
    /** The place of a broken invariant. The time is in milliseconds. */
    record CauseView(String kind, double at, String when) {}

    /** The violations that share a mechanism, and the bug of the shipped baseline that it matches. */
    record MechanismView(String violations, List<String> tickets, List<String> facts) {}

    static ReportSummary of(Verdict verdict, HistoryIndex index, List<ViolationGroup> signatures) {
        List<String> lines = Stream.concat(Stream.of(verdict.guarantees().headline()), verdict.reasons().stream())
                .toList();
        List<CauseView> cause = verdict.cause().stream()
                .flatMap(found -> found.example().step().stream()
                        .map(step -> new CauseView(
                                found.kind().json(), ms(step.timeNanos()), Extent.seconds(step.timeNanos()))))
                .toList();
        return new ReportSummary(
                index.header()
                        .map(HistoryHeader::run)
                        .filter(run -> !run.isEmpty())
                        .orElse(verdict.history()),
                sentence(lines.get(0)),
                cause,
                lines.size() > 1
                        ? sentence(lines.get(1))
                        : verdict.clients()
                                .flatMap(ClientCoverage::firstLoss)
                                .map(ReportSummary::sentence)
                                .orElse(""),
                facts(verdict, index),
                mechanisms(verdict, signatures));
    }

    /** Capitalizes the first word, unless it is a name such as {@code orders-0}. */
    private static String sentence(String text) {
        return text.matches("(?s)[a-z]+ .*") ? Character.toUpperCase(text.charAt(0)) + text.substring(1) : text;
    }

    private static List<String> facts(Verdict verdict, HistoryIndex index) {
        List<String> facts = new ArrayList<>();
        index.header().filter(header -> !header.target().isEmpty()).ifPresent(header -> {
            facts.add(verdict.provenance()
                    .map(Provenance::broker)
                    .flatMap(broker -> broker.version().map(version -> broker.name() + " " + version))
                    .orElse(header.target()));
            facts.add("seed " + header.seed());
        });
        verdict.provenance().filter(Provenance::simulated).ifPresent(tested -> facts.add("simulated"));
        if (index.times().advances()) {
            facts.add(Extent.seconds(index.times().lastTime()));
        }
        facts.add(counted(verdict.events(), "event"));
        verdict.application().ifPresent(application -> facts.add(application.describe()));
        facts.addAll(CleanupText.lines(verdict));
        verdict.clients().ifPresent(coverage -> {
            facts.add(coverage.headline());
            coverage.limits().forEach(limit -> facts.add("not checked: " + limit));
        });
        return facts;
    }

    private static List<MechanismView> mechanisms(Verdict verdict, List<ViolationGroup> signatures) {
        Map<List<List<String>>, String> violations =
                Baseline.kafka().classify(signatures, "", verdict.provenance()).stream()
                        .filter(group -> !group.signature().mechanism().isEmpty() || group.isKnown())
                        .collect(Collectors.groupingBy(
                                group -> List.of(
                                        group.ticket().stream().toList(),
                                        group.signature().facts().stream()
                                                .map(Fact::description)
                                                .toList()),
                                LinkedHashMap::new,
                                Collectors.mapping(group -> group.describe(), Collectors.joining(", "))));
        return violations.entrySet().stream()
                .map(entry -> new MechanismView(
                        entry.getValue(), entry.getKey().get(0), entry.getKey().get(1)))
                .toList();
    }
}
