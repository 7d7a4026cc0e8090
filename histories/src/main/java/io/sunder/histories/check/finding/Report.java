package io.sunder.histories.check.finding;

import io.sunder.histories.check.finding.CheckResult.Comparisons;
import io.sunder.histories.check.finding.CheckResult.PartitionSummary;
import io.sunder.histories.check.finding.CheckResult.Unit;
import io.sunder.histories.check.finding.CheckResult.Untested;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.ApplicationSummary;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.DurabilitySettings;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Findings.Role;
import io.sunder.histories.verdict.Followers;
import io.sunder.histories.verdict.Grounds;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.Outage;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.RiskySetting;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.WitnessCount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Receives the output of {@link Checker}s, and applies the requirements to their findings. It counts all findings and
 * keeps the first examples. The text of further ones is built only for the context sample, or if a filter needs it. Not
 * thread-safe.
 */
public final class Report {
    /** Maximum number of findings of one kind and class whose context is sampled. Building their text is expensive. */
    private static final int MAX_CONTEXT_SAMPLE = 1_000;

    /** Maximum number of matching findings to keep. Further ones are only counted. */
    public static final int MAX_MATCHES = 1_000;

    /**
     * Groups findings. Those that only the requirements forbid are kept apart, so that their examples do not displace
     * those of a broken contract.
     */
    private record Key(AnomalyKind kind, AnomalyClass anomalyClass, Role role, AnomalyClass byContract) {
        /** Returns whether the contract is known to allow what the requirements forbid. */
        boolean onlyRequired() {
            return anomalyClass == AnomalyClass.VIOLATION && byContract == AnomalyClass.ALLOWED;
        }
    }

    private static final class Cell {
        private long count;
        private long contextSampleSize;
        private final Map<String, Long> byPartition = new HashMap<>();
        private final Map<String, Long> context = new HashMap<>();
        private final List<AnomalyExample> examples = new ArrayList<>();
        private final Map<String, AnomalyLocations> locations = new TreeMap<>();
        private final List<Extent> ownExtents = new ArrayList<>();
        private final Set<Grounds> grounds = new LinkedHashSet<>();
    }

    private final HistoryIndex history;
    private final ServingBrokers brokers;
    private final FindingContext context;
    private final int maxExamples;
    private final Optional<Predicate<Finding>> filter;
    private final Map<Key, Cell> cells = new LinkedHashMap<>();

    private final List<Finding> matches = new ArrayList<>();
    private final List<UnknownReason> unknown = new ArrayList<>();
    private final List<Comparisons> comparisons = new ArrayList<>();
    private final List<Untested> untested = new ArrayList<>();
    private final List<PartitionSummary> partitions = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    private final List<RiskySetting> riskySettings = new ArrayList<>();
    private RecordCounts records = RecordCounts.NONE;
    private DurabilitySettings settings = DurabilitySettings.NONE;
    private Optional<ClientCoverage> clients = Optional.empty();
    private Optional<ApplicationSummary> application = Optional.empty();
    private Optional<Followers> followers = Optional.empty();
    private Optional<WitnessCount> witness = Optional.empty();

    /**
     * Creates an empty report.
     *
     * @param maxExamples the number of examples to keep of each kind and class
     * @param filter selects further findings to keep, as {@link #matches}
     */
    public Report(HistoryIndex history, int maxExamples, Optional<Predicate<Finding>> filter) {
        this(history, maxExamples, filter, new ServingBrokers(TraceFile.none()));
    }

    /** Creates a report that consults a trace for the causes of its findings. */
    public Report(HistoryIndex history, int maxExamples, Optional<Predicate<Finding>> filter, ServingBrokers brokers) {
        this.history = history;
        this.brokers = brokers;
        this.context = new FindingContext(history);
        this.maxExamples = maxExamples;
        this.filter = filter;
    }

    /** Adds an anomaly. One that has its own extent is always kept as an example. */
    public void add(Anomaly anomaly) {
        if (anomaly.mark().consequence() && anomaly.role() == Role.NORMAL) {
            return;
        }
        AnomalyKind kind = anomaly.kind();
        boolean forbiddenByDefault = kind == AnomalyKind.NONMONOTONIC_POLL
                || (kind.isLoss() && !anomaly.mark().unproven());
        Key key = key(kind, anomaly.ruling().anomalyClass(), anomaly.role(), forbiddenByDefault);
        Cell cell = cells.computeIfAbsent(key, _ -> new Cell());
        cell.count += anomaly.count();
        cell.byPartition.merge(anomaly.place(), anomaly.count(), Long::sum);
        // The missing evidence is a text that can differ for each finding, and the first one is enough.
        if (key.byContract == AnomalyClass.ALLOWED || cell.grounds.isEmpty()) {
            anomaly.ruling().grounds().ifPresent(cell.grounds::add);
        }
        boolean kept = anomaly.extent().isPresent() || cell.examples.size() < maxExamples;
        if (kept || filter.isPresent() || cell.contextSampleSize < MAX_CONTEXT_SAMPLE) {
            AnomalyExample example = example(anomaly);
            cell.contextSampleSize += anomaly.count();
            // Where a faulty step or an application's result is the subject, nearby faults are not summed up as causes.
            if (anomaly.step().isEmpty() && !kind.concernsApplication()) {
                example.context().forEach(description -> cell.context.merge(description, anomaly.count(), Long::sum));
            }
            if (kept) {
                cell.examples.add(example);
            }
            keepIfMatching(new Finding(key.kind, key.anomalyClass, key.role, example));
        }
        if (anomaly.extent().isPresent()) {
            cell.ownExtents.add(anomaly.extent().get());
        } else if (key.anomalyClass != AnomalyClass.NOTE) {
            cell.locations
                    .computeIfAbsent(
                            anomaly.place(),
                            name -> new AnomalyLocations(key.kind, key.anomalyClass, key.onlyRequired(), name))
                    .add(anomaly);
        }
    }

    private AnomalyExample example(Anomaly anomaly) {
        return new AnomalyExample(
                anomaly.place(),
                anomaly.offsets().map(range -> OptionalLong.of(range.first())).orElseGet(OptionalLong::empty),
                anomaly.value().map(Anomaly.Value::text),
                anomaly.events(),
                anomaly.text().get(),
                anomaly.ruling().clause(),
                anomaly.ruling().grounds(),
                anomaly.window()
                        .map(near -> context.describe(anomaly.place(), near.fromEvent(), near.toEvent()))
                        .orElse(List.of()),
                anomaly.step());
    }

    /**
     * Classifies a finding. What the contract allows is a violation if the requirements forbid it. So is a proven loss
     * or step back of which only the blame is undecided, since it is a violation with either answer.
     *
     * @param forbiddenByDefault whether it is a proven loss, or a consumer that went back
     */
    private Key key(AnomalyKind kind, AnomalyClass anomalyClass, Role role, boolean forbiddenByDefault) {
        Requirements requirements = history.requirements();
        boolean forbidden = requirements.has(kind.guarantee()) || (forbiddenByDefault && requirements.hasDefault());
        boolean proven = forbiddenByDefault || kind.guarantee() == Guarantee.MONOTONIC_READS;
        boolean happened = anomalyClass == AnomalyClass.ALLOWED || (anomalyClass == AnomalyClass.UNDECIDED && proven);
        return forbidden && happened && role != Role.NORMAL
                ? new Key(
                        kind == AnomalyKind.LEGAL_LOSS ? AnomalyKind.LOST_WRITE : kind,
                        AnomalyClass.VIOLATION,
                        role,
                        anomalyClass)
                : new Key(kind, anomalyClass, role, anomalyClass);
    }

    /** Returns whether a proven loss of this class is a violation of the contract or of the requirements. */
    public boolean isViolation(AnomalyClass ofLoss) {
        return key(AnomalyKind.LOST_WRITE, ofLoss, Role.BREACH, true).anomalyClass == AnomalyClass.VIOLATION;
    }

    private void keepIfMatching(Finding finding) {
        if (matches.size() < MAX_MATCHES && filter.isPresent() && filter.get().test(finding)) {
            matches.add(finding);
        }
    }

    /** Adds a reason why the verdict cannot be valid. */
    public void add(UnknownReason reason) {
        unknown.add(reason);
    }

    /** Adds what became of some acknowledged records. */
    public void add(RecordCounts counts) {
        records = records.plus(counts);
    }

    public void add(DurabilitySettings used) {
        settings = settings.plus(used);
    }

    public void add(PartitionSummary partition) {
        partitions.add(partition);
    }

    public void add(Outage outage) {
        outages.add(outage);
    }

    public void add(ClientCoverage coverage) {
        clients = Optional.of(coverage);
    }

    public void add(ApplicationSummary summary) {
        application = Optional.of(summary);
    }

    public void add(WitnessCount count) {
        witness = Optional.of(count);
    }

    public void add(Followers result) {
        followers = Optional.of(result);
    }

    public void add(RiskySetting setting) {
        riskySettings.add(setting);
    }

    /** Records a number of comparisons, possibly none, that could have broken a guarantee; see {@link Unit}. */
    public void compared(Guarantee guarantee, long count, String noun, String phrase) {
        if (count > 0) {
            comparisons.add(new Comparisons(guarantee, count, new Unit(noun, phrase)));
        }
    }

    /** Records comparisons that a count and a noun describe, as in {@code 3,715 records}. */
    public void compared(Guarantee guarantee, long count, String noun) {
        compared(guarantee, count, noun, "%s");
    }

    /** Records that a part of a guarantee was not checked; see {@link Gap}. */
    public void untested(Guarantee guarantee, String what, String why) {
        untested.add(new Untested(guarantee, new Gap(what, why)));
    }

    /** Records missing evidence. Unlike a check that was never possible, it makes the verdict unknown. */
    public void add(MissingEvidence missing) {
        missing.undecided().forEach(guarantee -> untested(guarantee, missing.what(), missing.why()));
        add(new UnknownReason(UnknownReason.Kind.EVIDENCE_MISSING, missing.describe(), missing.undecided()));
    }

    /** Returns the locations of the single findings, other than notes and consequences. */
    public Stream<AnomalyLocations> locations() {
        return cells.entrySet().stream()
                .filter(entry -> entry.getKey().role != Role.CONSEQUENCE)
                .flatMap(entry -> entry.getValue().locations.values().stream());
    }

    /** Returns the findings that matched the filter. */
    public List<Finding> matches() {
        return matches;
    }

    /** Returns everything that was reported. */
    public CheckResult result() {
        List<Findings> findings = new ArrayList<>();
        cells.forEach((key, cell) -> findings.add(new Findings(
                key.kind,
                key.anomalyClass,
                key.role,
                cell.count,
                cell.byPartition,
                cell.context,
                cell.contextSampleSize,
                cell.examples,
                Stream.concat(
                                cell.ownExtents.stream(),
                                cell.locations.values().stream()
                                        .flatMap(locations -> locations.extents(history, brokers).stream()))
                        .toList(),
                key.onlyRequired() ? cell.byPartition : Map.of(),
                key.byContract,
                List.copyOf(cell.grounds))));
        return new CheckResult(
                List.copyOf(Findings.merge(findings)),
                List.copyOf(unknown),
                List.copyOf(comparisons),
                List.copyOf(untested),
                records,
                List.copyOf(partitions),
                List.copyOf(outages),
                clients,
                application,
                witness,
                List.copyOf(riskySettings),
                settings,
                followers);
    }
}
