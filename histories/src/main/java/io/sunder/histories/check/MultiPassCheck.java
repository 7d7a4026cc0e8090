package io.sunder.histories.check;

import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.finding.CheckResult;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.ValueOverlap;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.HeaderJson;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistoryPacker;
import io.sunder.histories.history.read.HistoryPacker.PackedPiece;
import io.sunder.histories.history.read.HistoryPacker.PartitionLoad;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.PackedHistory;
import io.sunder.histories.history.read.PackedHistory.PackedBytes;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Verdict;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks a history that is too large for one heap, with the same verdict as {@link HistoryCheck}. The history is parsed
 * and packed once. Each pass replays it with the records of a subset of the partitions, and runs the checkers on them.
 * Passes are independent, so they can run sequentially or on many machines.
 *
 * <p>Checkers need other partitions in two cases. All partitions that transactions access share the first pass, because
 * a cycle may involve any of them. And if a value is read from a partition to which it was not sent, all passes run
 * again with that value's records included in every partition, to find its origin.
 */
public final class MultiPassCheck {
    /** Heap bytes per record in {@link Records}, including headroom for the checkers. */
    private static final long RECORD_BYTES = 56;

    /** Heap bytes that {@code ValueIds} needs for a string value, in addition to its characters. */
    private static final long TEXT_BYTES = 90;

    /** Maximum expected reads per sent record. More reads suggest records whose sends are not in the history. */
    private static final long MAX_READS_PER_RECORD = 8;

    /**
     * One pass.
     *
     * @param first whether the pass includes the transactions, and the partitions without client operations
     * @param bytes the approximate heap size of its records
     * @param unsentValues the text of the values to load in all partitions
     */
    public record Pass(boolean first, Set<String> partitions, long bytes, Set<String> unsentValues) {}

    /**
     * The results of a pass by partition, and the values that were read from its partitions without being sent to them.
     *
     * @param witness see {@link ValueOverlap#witness}
     */
    public record PassResult(
            SortedMap<String, CheckResult> checked, Set<String> unsentValues, Optional<String> witness) {}

    private final List<PackedPiece> pieces;
    private final PackedBytes bytes;
    private final int maxExamples;
    private final Requirements requirements;
    private final Map<String, PartitionLoad> loads = new LinkedHashMap<>();

    /**
     * Creates a check of a packed history.
     *
     * @param pieces the pieces of the history, in order
     * @param maxExamples the maximum number of examples of each kind and class
     * @param requirements what to check in addition to the requirements of the header
     */
    public MultiPassCheck(List<PackedPiece> pieces, PackedBytes bytes, int maxExamples, Requirements requirements) {
        this.requirements = requirements;
        this.pieces = List.copyOf(pieces);
        this.bytes = bytes;
        this.maxExamples = maxExamples;
        pieces.forEach(
                piece -> piece.partitions().forEach(load -> loads.merge(load.partition(), load, PartitionLoad::and)));
    }

    /** Returns the default heap size for the records of one pass, which leaves half of the heap to the checkers. */
    public static long defaultPassBytes() {
        return Runtime.getRuntime().maxMemory() / 2;
    }
    /**
     * Checks a history in one pass and, if memory runs out, again in several. The parameters are those of
     * {@link #check}.
     *
     * @param afterOnePass receives the detailed result, if one pass was enough
     * @throws OutOfMemoryError if the history does not fit in memory and is not a regular file
     */
    public static Verdict checkWithFallback(
            HistorySource source,
            int maxExamples,
            Path scratch,
            Consumer<String> progress,
            Consumer<CheckedHistory> afterOnePass)
            throws IOException, InterruptedException {
        try {
            CheckedHistory checked = HistoryCheck.checked(source, maxExamples);
            afterOnePass.accept(checked);
            return checked.verdict();
        } catch (OutOfMemoryError e) {
            if (source.file().filter(Files::isRegularFile).isEmpty()) {
                throw e; // a pipe cannot be read twice
            }
            progress.accept("does not fit in memory; restarting with --multi-pass");
            try {
                return check(source, maxExamples, scratch, defaultPassBytes(), progress);
            } catch (NoClassDefFoundError unusable) {
                e.addSuppressed(unusable);
                throw e; // memory ran out in the initializer of a class, which the JVM never tries again
            }
        }
    }
    /**
     * Runs all passes sequentially in this JVM.
     *
     * @param scratch a directory for the packed history
     * @param passBytes see {@link #plan}
     * @param progress receives a message before each pass
     * @throws io.sunder.histories.history.HistoryException if the history is missing, unreadable or malformed
     * @throws IOException if the directory is not writable
     */
    public static Verdict check(
            HistorySource source, int maxExamples, Path scratch, long passBytes, Consumer<String> progress)
            throws IOException, InterruptedException {
        // On Unix the file is unlinked immediately, so it is removed even if the process is killed.
        try (FileChannel file = FileChannel.open(
                Files.createTempFile(scratch, "sunder-", ".packed"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            PackedPiece piece = HistoryPacker.pack(source, "", Channels.newOutputStream(file));
            MultiPassCheck passes =
                    new MultiPassCheck(List.of(piece), packed -> fromStart(file), maxExamples, source.requirements());
            TraceFile trace = TraceFile.of(source);
            return passes.verdict(source.name(), trace, passes.plan(passBytes, 1), round -> {
                List<PassResult> results = new ArrayList<>();
                for (Pass pass : round) {
                    progress.accept(String.format(
                            Locale.ROOT,
                            "pass %d of %d%s: %,d partition(s), about %,d MB of records",
                            results.size() + 1,
                            round.size(),
                            pass.unsentValues.isEmpty() ? "" : " again, to trace phantoms",
                            pass.partitions.size(),
                            pass.bytes / 1_000_000));
                    results.add(passes.run(pass, trace));
                }
                return results;
            });
        }
    }

    private static InputStream fromStart(FileChannel file) throws IOException {
        return new FilterInputStream(Channels.newInputStream(file.position(0))) {
            @Override
            public void close() {} // the next pass needs the file
        };
    }

    /**
     * Assigns the partitions to passes, largest first, each to the pass with the smallest load.
     *
     * @param passBytes the heap budget for the records of a pass; one partition, and the set of transactional
     *     partitions, are never split
     * @param parallelism the number of passes that can run in parallel
     */
    public List<Pass> plan(long passBytes, int parallelism) {
        List<PartitionLoad> transactional =
                loads.values().stream().filter(PartitionLoad::inTransactions).toList();
        PriorityQueue<Pass> passes = new PriorityQueue<>(Comparator.comparingLong(Pass::bytes));
        passes.add(new Pass(
                true,
                transactional.stream().map(PartitionLoad::partition).collect(Collectors.toCollection(HashSet::new)),
                transactional.stream().mapToLong(MultiPassCheck::heapBytes).sum(),
                Set.of()));
        List<PartitionLoad> independent = loads.values().stream()
                .filter(load -> !load.inTransactions())
                .sorted(Comparator.comparingLong(MultiPassCheck::heapBytes).reversed())
                .toList();
        for (PartitionLoad load : independent) {
            long lowest = passes.element().bytes;
            long more = heapBytes(load);
            boolean fits = lowest == 0 || more == 0 || (passes.size() >= parallelism && lowest + more <= passBytes);
            Pass pass = fits ? passes.remove() : new Pass(false, new HashSet<>(), 0, Set.of());
            pass.partitions.add(load.partition());
            passes.add(new Pass(pass.first, pass.partitions, pass.bytes + more, Set.of()));
        }
        // Run the largest pass first, so that a pass that does not fit in memory fails early.
        return passes.stream()
                .sorted(Comparator.comparingLong(Pass::bytes).reversed())
                .toList();
    }

    private static long heapBytes(PartitionLoad load) {
        long records = load.sent() == 0 ? load.read() : Math.max(load.sent(), load.read() / MAX_READS_PER_RECORD);
        return records * (RECORD_BYTES + (load.maxTextLength() == 0 ? 0 : TEXT_BYTES + load.maxTextLength()));
    }

    /**
     * Runs the passes of a plan and merges their results.
     *
     * @param name the name of the history
     * @param trace the protocol trace of the history
     * @param engine calls {@link #run} for each pass, locally or remotely
     */
    public Verdict verdict(
            String name, TraceFile trace, List<Pass> plan, Function<List<Pass>, List<PassResult>> engine) {
        List<PassResult> results = engine.apply(plan);
        Set<String> unsentValues = results.stream()
                .flatMap(pass -> pass.unsentValues.stream())
                .collect(Collectors.toCollection(HashSet::new));
        if (!unsentValues.isEmpty() && plan.size() > 1) {
            results.forEach(pass -> pass.witness.ifPresent(unsentValues::add));
            results = engine.apply(plan.stream()
                    .map(pass -> new Pass(pass.first, pass.partitions, pass.bytes, unsentValues))
                    .toList());
        }
        SortedMap<String, CheckResult> all = new TreeMap<>();
        results.forEach(pass -> all.putAll(pass.checked));
        HistoryIndex history = index(applicationInput(), Set.of());
        return HistoryCheck.verdict(
                name, history, new Checkers(history, trace, maxExamples, Optional.empty()).checkRun(all));
    }

    /** The results of an application are compared with all of its input, so the verdict needs those records. */
    private Predicate<String> applicationInput() {
        Optional<ApplicationContract> application = pieces.stream()
                .flatMap(piece -> piece.header().stream())
                .findFirst()
                .flatMap(json ->
                        HeaderJson.read(JsonMapper.shared().readTree(json)).application());
        return partition ->
                application.filter(contract -> contract.isInput(partition)).isPresent();
    }

    /**
     * Runs one pass.
     *
     * @param trace the protocol trace of the history
     * @throws io.sunder.histories.history.HistoryException if an event is inconsistent with the preceding events
     */
    public PassResult run(Pass pass, TraceFile trace) {
        Predicate<String> chosen =
                partition -> loads.containsKey(partition) ? pass.partitions.contains(partition) : pass.first;
        HistoryIndex history = index(chosen, pass.unsentValues);
        IntPredicate inPass =
                partition -> chosen.test(history.partition(partition).name());

        boolean anySent = loads.values().stream().anyMatch(load -> load.sent() > 0);
        return new PassResult(
                new Checkers(history, trace, maxExamples, Optional.empty()).checkPartitions(inPass, pass.first),
                anySent && pass.unsentValues.isEmpty() ? unsentValues(history) : Set.of(),
                history.valueOverlap().witness());
    }

    private HistoryIndex index(Predicate<String> chosen, Set<String> unsentValues) {
        return HistoryIndex.of(
                requirements,
                index -> new PackedHistory(index.partitionIds(), index.values(), chosen, unsentValues)
                        .replay(pieces, bytes, index));
    }

    private static Set<String> unsentValues(HistoryIndex history) {
        Set<String> unsentValues = new HashSet<>();
        for (int partition = 0; partition < history.partitionCount(); partition++) {
            Records records = history.partition(partition).records();
            for (int row = 0; records.unsentValues() > 0 && row < records.size(); row++) {
                if (!records.sent(row)) {
                    unsentValues.add(history.values().text(records.value(row)));
                }
            }
        }
        return unsentValues;
    }
}
