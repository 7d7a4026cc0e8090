package io.sunder.extension.assess;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.extension.assess.Assessment.Options;
import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.Configuration.Property;
import io.sunder.extension.assess.input.Note;
import io.sunder.harness.campaign.summary.TestedSummary;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Contract;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer of an {@link Assessment}. The terminal, the JSON, the HTML page and JUnit all show its sentences. */
public final class AssessmentReport {

    private static final int MAX_HARMS_IN_FIRST_LINE = 3;
    private static final String FSYNC =
            "Kafka relies on replicas, not on fsync; log.flush.interval.messages=1 would keep"
                    + " records that every replica has, at a cost in latency and throughput that was not measured";

    final Configuration configuration;
    final Options options;
    final List<FailureRun> rows;
    final Map<String, String> notApplicable;
    final List<Advice> advice;

    AssessmentReport(
            Configuration configuration,
            Options options,
            List<FailureRun> rows,
            Map<String, String> notApplicable,
            List<Advice> advice) {
        this.configuration = configuration;
        this.options = options;
        this.rows = rows;
        this.notApplicable = notApplicable;
        this.advice = advice;
    }

    /** Unless the user names the failures, one is also required if other settings have prevented its loss. */
    boolean isRequired(FailureRun row) {
        return options.required().isEmpty()
                ? row.trial().isRequiredByDefault() || adviceFor(row).anyMatch(Advice::preventsLoss)
                : options.required().contains(row.failure().name());
    }

    /** Returns the advice that was tried for a row, or else what should have been. */
    private Stream<Advice> adviceFor(FailureRun row) {
        List<Advice> tried =
                advice.stream().filter(each -> each.before().equals(row)).toList();
        return (tried.isEmpty() ? Advice.untried(List.of(row)) : tried).stream();
    }

    private List<Criterion> criteria(FailureRun row) {
        List<Criterion> criteria = new ArrayList<>(row.criteria(isRequired(row)));
        if (options.required().isEmpty() || isRequired(row)) {
            row.scenario().remarks().forEach(remark -> remark.criterion().ifPresent(criteria::add));
            if (adviceFor(row).anyMatch(Advice::leavesLossOpen)) {
                criteria.add(new Criterion.Untested(
                        Harm.LOSS.describe(row) + ", and no run has shown whether a setting prevents that"));
            }
        }
        return criteria;
    }

    Result result(FailureRun row) {
        return Decision.of(criteria(row)).result();
    }

    /** Returns the result and the first line. */
    public Decision decision() {
        List<Criterion> untested =
                notes().stream().flatMap(note -> note.criterion().stream()).toList();
        List<Criterion> criteria = new ArrayList<>(untested);
        // Sorts the rows by their worst harm, so that the first line names a loss rather than an earlier outage.
        rows.stream()
                .sorted(Comparator.comparing(row -> Harm.worstIn(row).orElse(Harm.DISORDER)))
                .forEach(row -> criteria.addAll(criteria(row)));
        long required = rows.stream().filter(this::isRequired).count();
        String survived = counted(required, "required failure") + " survived";
        criteria.add(
                required == 0
                        ? new Criterion.Untested("no required failure applies")
                        : new Criterion.Check(survived, required, 0));

        Decision decision = Decision.of(criteria);
        boolean passed = decision.result() == Result.PASSED;
        List<String> harms = passed ? acceptedHarms() : List.of();
        List<String> clauses = new ArrayList<>();
        clauses.add((passed ? survived : decision.sentence())
                + (harms.isEmpty() ? "" : ", but " + String.join(", and ", harms)));
        if (!untested.isEmpty() && decision.result() != Result.UNKNOWN) {
            clauses.add(untested.get(0).reason());
        }
        if (configuration.has(Property.DEFAULT_CLIENT)) {
            boolean hasConsumer =
                    !configuration.scenario().workload().get(Workload.CONSUMER).isEmpty();
            clauses.add("Kafka's default " + (hasConsumer ? "producer" : "client") + " was assumed");
        }
        return new Decision(
                decision.result(),
                decision.label(),
                String.join("; ", clauses),
                decision.damaged() || !harms.isEmpty());
    }

    /**
     * Describes each kind of harm where it is greatest. Every cluster loses records with its power, so that is last.
     */
    private List<String> acceptedHarms() {
        return Stream.of(Harm.values())
                .flatMap(harm -> rows.stream()
                        .filter(harm::isIn)
                        .max(Comparator.<FailureRun, Boolean>comparing(
                                        row -> !row.failure().cutsAllPower())
                                .thenComparingLong(harm::amountIn))
                        .map(harm::describe)
                        .stream())
                .limit(MAX_HARMS_IN_FIRST_LINE)
                .toList();
    }

    /** Describes the cluster, with the settings that were in effect. */
    String tested() {
        Scenario scenario = configuration.scenario();
        long zones = new ZoneLayout(configuration).withBrokers();
        List<String> parts = new ArrayList<>(List.of(
                scenario.namedTarget() + " "
                        + options.runtime()
                                .orDefault()
                                .qualifier()
                                .orElse("on " + options.runtime().orDefault().nodes()),
                counted(scenario.cluster().brokers(), "broker") + (zones > 1 ? " in " + zones + " zones" : "") + ", "
                        + counted(
                                scenario.cluster().controllers(),
                                new Settings(scenario).isCombined() ? "combined controller" : "controller")));
        Map<String, Contract> contracts = contracts();
        contracts.forEach((name, topic) -> parts.add(name + ": " + counted(topic.replicationFactor(), "replica")
                + ", min.insync.replicas=" + topic.minInsyncReplicas()
                + (topic.uncleanLeaderElection() ? ", unclean elections" : "")));
        contracts.values().stream()
                .findFirst()
                .ifPresent(topic -> parts.add("acks=" + topic.acks().json()));
        return String.join("; ", parts);
    }

    private Map<String, Contract> contracts() {
        Map<String, Contract> byTopic = new LinkedHashMap<>();
        rows.forEach(row -> row.damage()
                .ifPresent(damage -> byTopic.putIfAbsent(row.trial().topic().name(), damage.contract())));
        return byTopic;
    }

    /** Returns how the test differs from the files. No file shows which features a running cluster has. */
    List<Note> notes() {
        Stream<Note> features = contracts().values().stream()
                .limit(1)
                .map(topic -> topic.eligibleLeaderReplicas()
                        ? "eligible leader replicas are on, as in a new cluster; in an upgraded one, look for"
                                + " eligible.leader.replicas.version in 'kafka-features.sh describe'"
                        : "eligible leader replicas are off, as in a new cluster of this release and metadata version")
                .map(text -> new Note(Note.Kind.ASSUMED, text));
        // By default, the failure of any one disk must be survived.
        Stream<Note> quorum = options.required().isEmpty()
                        && configuration.scenario().cluster().controllers() < Settings.SOUND_COUNT
                ? Stream.of(new Note(
                        Note.Kind.UNTESTED,
                        "the loss of a controller's disk, after which no quorum would be left; use three controllers,"
                                + " or name the failures that matter with --must-survive"))
                : Stream.empty();
        return Stream.of(features, configuration.notes().stream(), quorum)
                .flatMap(notes -> notes)
                .sorted(Comparator.comparing(Note::kind))
                .toList();
    }

    /**
     * Returns what the table cannot show: its marks, runs without a clear result, lasting outages, and the failures
     * that do not apply.
     */
    List<String> footnotes() {
        Map<String, List<String>> namesByText = new LinkedHashMap<>();
        for (FailureRun row : rows) {
            for (String text : footnotesOf(row)) {
                namesByText.computeIfAbsent(text, _ -> new ArrayList<>()).add(row.name());
            }
        }
        notApplicable.forEach((name, reason) -> namesByText
                .computeIfAbsent("not applicable, since " + reason, _ -> new ArrayList<>())
                .add(name));
        List<String> lines = new ArrayList<>();
        if (rows.stream().anyMatch(row -> Column.LOST.cell(row).endsWith("*"))) {
            lines.add("* the settings permit a loss, which this run did not show");
        }
        namesByText.forEach((text, names) -> lines.add(String.join(", ", names) + ": " + text));
        return lines;
    }

    private List<String> footnotesOf(FailureRun row) {
        List<String> texts = new ArrayList<>();
        if (!row.result().hasVerdict(Outcome.VALID)) {
            row.problem().ifPresent(texts::add);
        }
        if (!isRequired(row) && Harm.severeIn(row).isPresent()) {
            texts.add("not required to survive; --must-survive requires it");
        }
        if (row.hasLastingOutage()) {
            texts.add("a lasting outage");
        }
        if (row.failure().cutsAllPower() && Harm.LOSS.isIn(row)) {
            texts.add(FSYNC);
        }
        row.scenario().remarks().forEach(remark -> texts.add(remark.label() + ": " + remark.text()));
        return texts;
    }

    /** Returns the settings that Kafka did not apply as they were written. */
    List<String> warnings() {
        return TestedSummary.of(rows.stream().map(FailureRun::result).toList()).warnings();
    }

    /** Returns one sentence for each change that has cured something, with its price. */
    List<String> cures() {
        return sentences(Advice::cures, same -> {
            String cured = same.stream()
                    .map(Advice::harm)
                    .distinct()
                    .sorted()
                    .map(harm -> harm.cured)
                    .collect(Collectors.joining(", "));
            return cured + "; writes stop for " + longest(same, Damage::writeOutageMs) + ", reads for "
                    + longest(same, Damage::readOutageMs);
        });
    }

    /** Returns what makes the cures on a running cluster, where editing the files would not. */
    List<String> steps() {
        return advice.stream()
                .filter(Advice::cures)
                .flatMap(cure -> cure.steps().stream())
                .distinct()
                .toList();
    }

    /** Returns one sentence for each change that was tried in vain. */
    List<String> attempts() {
        return sentences(
                tried -> !tried.cures(),
                same -> same.stream()
                        .map(each -> each.after()
                                .problem()
                                .orElseGet(() -> each.harm().describe(each.after())))
                        .findFirst()
                        .orElseThrow());
    }

    private List<String> sentences(Predicate<Advice> test, Function<List<Advice>, String> result) {
        return advice.stream()
                .filter(test)
                .collect(Collectors.groupingBy(Advice::change, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same ->
                        same.stream()
                                        .map(each -> each.before().name())
                                        .distinct()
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
        return (same.size() > 1 && ms > 0 ? "up to " : "") + Column.seconds(ms);
    }

    /** Returns the lines for a terminal that follow the first. None is wrapped. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(List.of("tested    " + tested()));
        warnings().forEach(warning -> lines.add("warning   " + warning));
        lines.add("");
        lines.addAll(AssessmentTable.lines(rows));
        footnotes().forEach(footnote -> lines.add("  " + footnote));
        lines.add("");
        cures().forEach(cure -> lines.add("advice    " + cure));
        if (!steps().isEmpty()) {
            lines.add("          on a running cluster, editing the files is not enough:");
            steps().forEach(step -> lines.add("            " + step));
        }
        attempts().forEach(attempt -> lines.add("in vain   " + attempt));
        notes().forEach(note -> lines.add(String.format(Locale.ROOT, "%-9s %s", note.label(), note.text())));
        return lines;
    }

    /** Returns the JSON document, in the format {@code sunder-assessment/1}. */
    public String toJson() {
        return AssessmentFiles.json(this);
    }
}
