package io.sunder.histories.verdict;

import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All anomalies of one kind and one class in a history. Every anomaly is counted, but only the first few are kept as
 * examples. All collections are immutable.
 *
 * @param kind the kind of anomaly
 * @param anomalyClass the severity under the contract
 * @param role what the anomalies mean for the guarantee of their kind
 * @param count the total number of anomalies; at least the number of examples
 * @param byPartition the number of anomalies in each topic-partition, sorted by name
 * @param context for each fault or election, by its description, the number of sampled anomalies that occurred near it
 * @param contextSampleSize the number of anomalies sampled for {@code context}; less than {@code count} only if there
 *     are very many
 * @param examples the first anomalies, up to the requested limit ({@link #DEFAULT_EXAMPLES} by default)
 * @param extents all anomalies, grouped by partition and cause; empty for notes
 * @param onlyRequired the part of {@code byPartition} that the contract allows, and that only the requirements forbid
 * @param classByContract the class that the most severe of these anomalies has if only the contract is required
 * @param grounds the distinct grounds of the excuses of all anomalies, not only of the examples
 */
public record Findings(
        AnomalyKind kind,
        AnomalyClass anomalyClass,
        Role role,
        long count,
        Map<String, Long> byPartition,
        Map<String, Long> context,
        long contextSampleSize,
        List<AnomalyExample> examples,
        List<Extent> extents,
        Map<String, Long> onlyRequired,
        AnomalyClass classByContract,
        List<Grounds> grounds) {
    /**
     * Broken invariants come first, by time, since the others may follow from them. Then by kind, most severe first.
     */
    private static final Comparator<Findings> REPORT_ORDER = Comparator.comparingLong(Findings::firstFaultyStep)
            .thenComparing(Findings::kind)
            .thenComparing(Findings::anomalyClass, Comparator.reverseOrder())
            .thenComparing(Findings::role)
            .thenComparing(Findings::classByContract, Comparator.reverseOrder());

    /** What an anomaly means for the guarantee of its kind. */
    public enum Role {
        /** It breaks the guarantee, with or without permission. */
        BREACH,
        /** It breaks the guarantee, but follows from another anomaly, which is listed in its place. */
        CONSEQUENCE,
        /** It is, or may be, a part of normal operation, such as a record that retention has deleted. */
        NORMAL
    }

    /**
     * A single anomaly with its kind and class.
     *
     * @param kind the kind of anomaly
     * @param anomalyClass the severity under the contract
     * @param role what the anomaly means for the guarantee of its kind
     * @param example the location, evidence and explanation
     */
    public record Finding(AnomalyKind kind, AnomalyClass anomalyClass, Role role, AnomalyExample example) {
        /** Creates a finding that breaks its guarantee. */
        public Finding(AnomalyKind kind, AnomalyClass anomalyClass, AnomalyExample example) {
            this(kind, anomalyClass, Role.BREACH, example);
        }
    }

    /**
     * The location and evidence of one anomaly.
     *
     * @param partition the topic-partition, for example {@code orders-0}
     * @param offset the affected offset, if known
     * @param value the affected record value, if known
     * @param events the indexes of the history events that prove the anomaly, ascending; for a broken invariant,
     *     the last event before its faulty step
     * @param explanation a one-sentence description of the anomaly
     * @param clause the contract clause that allows the anomaly, or the reason why it is only a note; empty for a
     *     violation, unless only the requirements forbid it
     * @param excuse the setting or the fault that allows the anomaly, or the evidence that is missing to decide that
     * @param context a description of each fault and election that occurred near the anomaly
     * @param step the messages of the protocol trace that prove a broken invariant; empty for other anomalies
     */
    public record AnomalyExample(
            String partition,
            OptionalLong offset,
            Optional<RecordValue> value,
            List<Long> events,
            String explanation,
            Optional<String> clause,
            Optional<Grounds> excuse,
            List<String> context,
            Optional<FaultyStep> step) {
        /** Returns the setting or the fault that allows the anomaly, in a few words such as {@code acks=1}. */
        public Optional<String> grounds() {
            return excuse.filter(Grounds::isPermitted).map(Grounds::text);
        }

        public AnomalyExample {
            events = List.copyOf(events);
            context = List.copyOf(context);
        }

        /** Returns the {@link #clause} after a few words that say what it means for an anomaly of a class. */
        public Optional<String> describeClause(AnomalyClass anomalyClass) {
            boolean violation = anomalyClass == AnomalyClass.VIOLATION;
            if (excuse.filter(known -> !known.isPermitted()).isPresent()) {
                return clause.map(text -> (violation ? "the blame is open: " : "undecided: ") + text);
            }
            return clause.map(text -> (violation ? "the contract allows it: " : "allowed: ") + text);
        }
    }

    /**
     * A record value as it appears in a history: an integer or a string.
     *
     * @param text the decimal digits of the integer, or the string without quotes
     * @param integer true for an integer, false for a string
     */
    public record RecordValue(String text, boolean integer) {
        /** Returns an integer value. */
        public static RecordValue of(long value) {
            return new RecordValue(Long.toString(value), true);
        }

        /** Returns a string value. */
        public static RecordValue of(String value) {
            return new RecordValue(value, false);
        }

        /** Returns an integer as its digits, and a string in double quotes. */
        @Override
        public String toString() {
            return integer ? text : '"' + text + '"';
        }
    }

    /** Default number of examples kept for each kind and class. The count is never limited. */
    public static final int DEFAULT_EXAMPLES = 10;

    public Findings {
        byPartition = Collections.unmodifiableMap(new TreeMap<>(byPartition));
        context = Collections.unmodifiableMap(new TreeMap<>(context));
        examples = List.copyOf(examples);
        extents = List.copyOf(extents);
        onlyRequired = Collections.unmodifiableMap(new TreeMap<>(onlyRequired));
        grounds = List.copyOf(grounds);
        if (examples.size() > count) {
            throw new IllegalArgumentException(examples.size() + " examples of " + count + " findings");
        }
    }

    /**
     * Returns the number of anomalies that are omitted if at most {@code shown} examples are displayed. The examples of
     * an application stand for all of its anomalies, so only examples can be omitted.
     */
    public long omitted(int shown) {
        return (kind.concernsApplication() ? examples.size() : count) - Math.min(shown, examples.size());
    }

    /** Returns the examples as single findings. */
    public Stream<Finding> each() {
        return examples.stream().map(example -> new Finding(kind, anomalyClass, role, example));
    }

    /** Returns a copy with at most {@code maxExamples} examples. */
    public Findings limited(int maxExamples) {
        List<AnomalyExample> first = examples.subList(0, Math.min(maxExamples, examples.size()));
        return new Findings(
                kind,
                anomalyClass,
                role,
                count,
                byPartition,
                context,
                contextSampleSize,
                first,
                extents,
                onlyRequired,
                classByContract,
                grounds);
    }

    /**
     * Returns one entry for each kind, class, role and class by contract, in report order. Examples and extents keep
     * their order.
     */
    public static List<Findings> merge(List<Findings> all) {
        return merge(all, found -> List.of(found.kind, found.anomalyClass, found.role, found.classByContract()));
    }

    /** Returns one entry for each kind and class, with the first of its roles. The argument is in report order. */
    public static List<Findings> mergeRoles(List<Findings> all) {
        return merge(all, found -> List.of(found.kind, found.anomalyClass));
    }

    private static List<Findings> merge(List<Findings> all, Function<Findings, List<?>> key) {
        return all.stream().collect(Collectors.groupingBy(key)).values().stream()
                .map(same -> new Findings(
                        same.get(0).kind,
                        same.get(0).anomalyClass,
                        same.get(0).role,
                        same.stream().mapToLong(Findings::count).sum(),
                        sum(same, Findings::byPartition),
                        sum(same, Findings::context),
                        same.stream().mapToLong(Findings::contextSampleSize).sum(),
                        same.stream().flatMap(found -> found.examples.stream()).toList(),
                        same.stream().flatMap(found -> found.extents.stream()).toList(),
                        sum(same, Findings::onlyRequired),
                        Collections.max(
                                same.stream().map(Findings::classByContract).toList()),
                        same.stream()
                                .flatMap(found -> found.grounds.stream())
                                .distinct()
                                .toList()))
                .sorted(REPORT_ORDER)
                .toList();
    }

    private static Map<String, Long> sum(List<Findings> all, Function<Findings, Map<String, Long>> counts) {
        return all.stream()
                .flatMap(found -> counts.apply(found).entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Long::sum));
    }

    private long firstFaultyStep() {
        return examples.stream()
                .filter(example -> kind.isInvariant())
                .flatMap(example -> example.step().stream())
                .mapToLong(FaultyStep::sequence)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
