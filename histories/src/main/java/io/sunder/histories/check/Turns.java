package io.sunder.histories.check;

import io.sunder.histories.history.HistoryPacker;
import io.sunder.histories.history.HistoryPacker.KeyLoad;
import io.sunder.histories.history.HistoryPacker.PackedPiece;
import io.sunder.histories.history.HistorySource;
import io.sunder.histories.history.PackedHistory;
import io.sunder.histories.history.PackedHistory.PackedBytes;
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
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks a history that is too large for one heap, and gives the verdict that {@link HistoryCheck} gives. The history is parsed
 * once and packed. Each turn replays it with the records of some keys, and runs the checkers on these. Turns need nothing of each
 * other, so they may be taken one after the other, or on many machines.
 *
 * <p>Checkers look from one key into another for two reasons. Transactions: all keys that they touch share the first turn, since a
 * cycle may lead through any of them. And strangers, values that were read where nobody sent them, and may have been sent to another
 * key: if turns meet any, all are taken again, with the records of these values in all keys.
 */
public final class Turns {
    /** Of {@link Records}, with room for the checkers. */
    private static final long RECORD_BYTES = 56;

    /** What {@link ValueNumbers} needs for a text besides its characters. */
    private static final long TEXT_BYTES = 90;

    /** More reads of each sent record than this point to records whose sends are not recorded. */
    private static final long READS = 8;

    /**
     * One turn.
     *
     * @param first whether it has the transactions, and the keys of which only the observer tells
     * @param bytes the heap that its records need, about
     * @param strangers texts of values
     */
    public record Turn(boolean first, Set<String> keys, long bytes, Set<String> strangers) {}

    /** What a turn found, and the strangers in its keys. */
    public record TakenTurn(CheckedKeys checked, Set<String> strangers) {}

    private final List<PackedPiece> pieces;
    private final PackedBytes bytes;
    private final int mostExamples;
    private final Map<String, KeyLoad> loads = new LinkedHashMap<>();

    /**
     * The turns of one history.
     *
     * @param pieces in their order
     * @param mostExamples how many findings of each kind and class the verdict shows
     */
    public Turns(List<PackedPiece> pieces, PackedBytes bytes, int mostExamples) {
        this.pieces = List.copyOf(pieces);
        this.bytes = bytes;
        this.mostExamples = mostExamples;
        pieces.forEach(piece -> piece.keys().forEach(load -> loads.merge(load.key(), load, KeyLoad::and)));
    }

    /**
     * Takes all turns here, one after the other.
     *
     * @param scratch a folder for the packed history
     * @param turnBytes see {@link #plan}
     * @param progress gets a line before each turn
     * @throws io.sunder.histories.history.HistoryException if the history is missing, unreadable or malformed
     * @throws IOException if the folder can't be written
     */
    public static Verdict check(
            HistorySource source, int mostExamples, Path scratch, long turnBytes, Consumer<String> progress)
            throws IOException, InterruptedException {
        // On Unix such a file loses its name at once, so that nothing stays however the process ends.
        try (FileChannel file = FileChannel.open(
                Files.createTempFile(scratch, "sunder-", ".packed"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            PackedPiece piece = HistoryPacker.pack(source, "", Channels.newOutputStream(file));
            Turns turns = new Turns(List.of(piece), packed -> fromStart(file), mostExamples);
            return turns.verdict(source.name(), turns.plan(turnBytes, 1), round -> {
                List<TakenTurn> taken = new ArrayList<>();
                for (Turn turn : round) {
                    progress.accept(String.format(
                            Locale.ROOT,
                            "turn %d of %d%s: %,d key(s), about %,d MB of records",
                            taken.size() + 1,
                            round.size(),
                            turn.strangers.isEmpty() ? "" : " again, to trace phantoms",
                            turn.keys.size(),
                            turn.bytes / 1_000_000));
                    taken.add(turns.take(turn));
                }
                return taken;
            });
        }
    }

    private static InputStream fromStart(FileChannel file) throws IOException {
        return new FilterInputStream(Channels.newInputStream(file.position(0))) {
            @Override
            public void close() {} // the next turn needs the file
        };
    }

    /**
     * Deals the keys out, the largest first, each to the turn that has least.
     *
     * @param turnBytes the heap that a turn's records may take; one key, and the keys of transactions, are never divided
     * @param atOnce how many turns can be taken side by side
     */
    public List<Turn> plan(long turnBytes, int atOnce) {
        List<KeyLoad> joined =
                loads.values().stream().filter(KeyLoad::inTransactions).toList();
        PriorityQueue<Turn> turns = new PriorityQueue<>(Comparator.comparingLong(Turn::bytes));
        turns.add(new Turn(
                true,
                joined.stream().map(KeyLoad::key).collect(Collectors.toCollection(HashSet::new)),
                joined.stream().mapToLong(Turns::heapBytes).sum(),
                Set.of()));
        List<KeyLoad> free = loads.values().stream()
                .filter(load -> !load.inTransactions())
                .sorted(Comparator.comparingLong(Turns::heapBytes).reversed())
                .toList();
        for (KeyLoad load : free) {
            long least = turns.element().bytes;
            long more = heapBytes(load);
            boolean fits = least == 0 || more == 0 || (turns.size() >= atOnce && least + more <= turnBytes);
            Turn turn = fits ? turns.remove() : new Turn(false, new HashSet<>(), 0, Set.of());
            turn.keys.add(load.key());
            turns.add(new Turn(turn.first, turn.keys, turn.bytes + more, Set.of()));
        }
        // What does not fit shall fail soon.
        return turns.stream()
                .sorted(Comparator.comparingLong(Turn::bytes).reversed())
                .toList();
    }

    private static long heapBytes(KeyLoad load) {
        long records = load.sent() == 0 ? load.read() : Math.max(load.sent(), load.read() / READS);
        return records * (RECORD_BYTES + (load.longestText() == 0 ? 0 : TEXT_BYTES + load.longestText()));
    }

    /**
     * Has the turns of a plan taken, and joins what they found.
     *
     * @param name of the history
     * @param engine calls {@link #take} for each turn, wherever it likes
     */
    public Verdict verdict(String name, List<Turn> plan, Function<List<Turn>, List<TakenTurn>> engine) {
        List<TakenTurn> taken = engine.apply(plan);
        Set<String> strangers =
                taken.stream().flatMap(turn -> turn.strangers.stream()).collect(Collectors.toSet());
        if (!strangers.isEmpty() && plan.size() > 1) {
            taken = engine.apply(plan.stream()
                    .map(turn -> new Turn(turn.first, turn.keys, turn.bytes, strangers))
                    .toList());
        }
        CheckedKeys all =
                CheckedKeys.join(taken.stream().map(TakenTurn::checked).toList(), mostExamples);
        return HistoryCheck.verdict(name, index(key -> false, Set.of()), all);
    }

    /**
     * Takes one turn.
     *
     * @throws io.sunder.histories.history.HistoryException if an event can't follow those before it
     */
    public TakenTurn take(Turn turn) {
        Predicate<String> chosen = key -> loads.containsKey(key) ? turn.keys.contains(key) : turn.first;
        HistoryIndex history = index(chosen, turn.strangers);
        IntPredicate own = key -> chosen.test(history.key(key).name());
        Checkers.Result checked = Checkers.run(history, () -> new Report(mostExamples), own, turn.first);
        boolean anySent = loads.values().stream().anyMatch(load -> load.sent() > 0);
        return new TakenTurn(
                CheckedKeys.of(history, checked, own),
                anySent && turn.strangers.isEmpty() ? strangers(history) : Set.of());
    }

    private HistoryIndex index(Predicate<String> chosen, Set<String> strangers) {
        return HistoryIndex.of(index ->
                new PackedHistory(index.keyNumbers(), index.values(), chosen, strangers).replay(pieces, bytes, index));
    }

    private static Set<String> strangers(HistoryIndex history) {
        Set<String> strangers = new HashSet<>();
        for (int key = 0; key < history.keys(); key++) {
            Records records = history.key(key).records();
            for (int row = 0; records.strangers() > 0 && row < records.size(); row++) {
                if (!records.sent(row)) {
                    strangers.add(history.values().text(records.value(row)));
                }
            }
        }
        return strangers;
    }
}
