package io.sunder.harness.report;

import static io.sunder.harness.report.PartitionLanes.ms;
import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.harness.diagnosis.AffectedVersions;
import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizers;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.CleanupText;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The top of the HTML report: what was run, the verdict's first line, and how it came about.
 *
 * @param tone the name of the colour in page.css, which is amber for a loss or duplicates that are allowed
 * @param required what was demanded beyond the settings; empty if nothing
 * @param reasons why the guarantees were broken, and who is responsible
 * @param clues what the trace and the server logs add to the cause
 * @param cause the first faulty step, if there is one
 * @param facts short texts such as the target and the seed
 * @param coverage which writes of the user's own clients were checked, and which were not
 * @param logFindings the losses and failures that added server logs show
 */
record ReportSummary(
        String name,
        String tone,
        String heading,
        String required,
        List<String> reasons,
        List<String> clues,
        List<CauseView> cause,
        List<String> facts,
        List<String> coverage,
        List<MechanismView> mechanisms,
        List<String> logFindings) {
    /** The place of a broken invariant. The time is in milliseconds. */
    record CauseView(String kind, double at, String when) {}

    /** The violations that share a mechanism, and the known bug that explains them. */
    record MechanismView(String violations, List<String> tickets, List<String> facts) {}

    private static final int MAX_FINDINGS_OF_A_KIND = 20;

    static ReportSummary of(
            Verdict verdict, HistoryIndex index, List<ViolationGroup> signatures, List<String> clues, BrokerLogs logs) {
        Stream<String> clientLoss = verdict.clients().flatMap(ClientCoverage::firstLoss).stream();
        List<String> reasons = Stream.of(verdict.reasons().stream(), verdict.responsibility().stream(), clientLoss)
                .flatMap(texts -> texts)
                .distinct()
                .map(ReportSummary::sentence)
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
                HtmlTemplates.tone(
                        verdict.outcome().json(), verdict.guarantees().hasAllowedDamage()),
                sentence(verdict.guarantees().headline()),
                verdict.requirements().toString(),
                reasons,
                clues,
                cause,
                facts(verdict, index),
                verdict.clients().stream()
                        .flatMap(clients -> Stream.concat(
                                Stream.of(sentence(clients.headline())),
                                clients.limits().stream().map(limit -> "Not checked: " + limit)))
                        .toList(),
                mechanisms(verdict, signatures),
                findingsOf(logs));
    }

    static List<String> findingsOf(BrokerLogs logs) {
        return logs.describeFindings(MAX_FINDINGS_OF_A_KIND).values().stream()
                .flatMap(List::stream)
                .map(ReportSummary::sentence)
                .toList();
    }

    /** Capitalizes the first word, unless it is a name such as {@code orders-0}. */
    static String sentence(String text) {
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
        verdict.application().ifPresent(application -> facts.addAll(application.notes()));
        verdict.guarantees().settings().describe().ifPresent(facts::add);
        verdict.witness().ifPresent(found -> facts.add(found.describe()));
        facts.addAll(CleanupText.lines(verdict));
        return facts;
    }

    private static List<MechanismView> mechanisms(Verdict verdict, List<ViolationGroup> signatures) {
        Map<List<List<String>>, String> violations = signatures.stream()
                .filter(group -> !group.signature().mechanism().isEmpty()
                        || !group.signature().bugs().isEmpty())
                .collect(Collectors.groupingBy(
                        group -> List.of(
                                ticket(group.signature(), verdict).stream().toList(),
                                Stream.concat(
                                                Recognizers.bugs().stream()
                                                        .filter(bug -> group.signature()
                                                                .bugs()
                                                                .contains(bug.ticket()))
                                                        .map(bug -> bug.about().replaceFirst("\\.$", "")),
                                                group.signature().mechanism().stream()
                                                        .sorted()
                                                        .map(Fact::description))
                                        .toList()),
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), ReportSummary::describe)));
        return violations.entrySet().stream()
                .map(entry -> new MechanismView(
                        entry.getValue(), entry.getKey().get(0), entry.getKey().get(1)))
                .toList();
    }

    /** Counts each anomaly once, since the page does not show the circumstances in which its groups differ. */
    private static String describe(List<ViolationGroup> groups) {
        Map<AnomalyKind, ViolationGroup> byKind = new LinkedHashMap<>();
        for (ViolationGroup group : groups) {
            byKind.merge(group.signature().anomaly(), group, (one, other) -> {
                Map<String, Long> counts = new HashMap<>(one.counts());
                other.counts().forEach((partition, count) -> counts.merge(partition, count, Long::sum));
                return one.withCounts(counts);
            });
        }
        return byKind.values().stream().map(ViolationGroup::describe).collect(Collectors.joining(", "));
    }

    /**
     * Returns the bugs that cover a violation and affect the tested release, as in {@code KAFKA-17754 or KAFKA-20734}.
     */
    private static Optional<String> ticket(Signature signature, Verdict verdict) {
        return verdict.provenance()
                .flatMap(tested -> Recognizers.bugs().stream()
                        .filter(bug -> signature.bugs().contains(bug.ticket()))
                        .filter(bug -> AffectedVersions.include(bug.affectedVersions(), signature, tested))
                        .map(KnownBug::ticket)
                        .distinct()
                        .reduce((one, other) -> one + " or " + other));
    }
}
