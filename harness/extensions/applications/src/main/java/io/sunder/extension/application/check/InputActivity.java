package io.sunder.extension.application.check;

import io.sunder.extension.application.check.ApplicationTimeline.Incarnation;
import io.sunder.extension.application.check.ApplicationTrace.Commit;
import io.sunder.extension.application.check.ApplicationTrace.Fetch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** An index of the fetches and commits of one input partition, so that a cause needs no search of the trace. */
final class InputActivity {
    private static final int OFFSETS_PER_BLOCK = 64;

    private final List<Commit> commits;
    private final Map<Long, List<Fetch>> fetchesByBlock = new HashMap<>();
    private final NavigableMap<Long, Commit> advances = new TreeMap<>();
    private final Map<Incarnation, Long> highestCommits = new HashMap<>();
    private final Map<Long, Optional<Commit>> lastCommits = new HashMap<>();

    private InputActivity(List<Fetch> fetches, List<Commit> commits) {
        this.commits = commits;
        fetches.stream().filter(fetch -> fetch.exchange().wasAnswered()).forEach(this::add);
        commits.stream().filter(Commit::mayHaveSucceeded).forEach(this::add);
    }

    /** Returns the indexes of a trace that has been read, by partition. Each is built on its first use. */
    static Function<String, InputActivity> byPartition(ApplicationTrace trace) {
        Map<String, InputActivity> built = new HashMap<>();
        return partition ->
                built.computeIfAbsent(partition, name -> new InputActivity(trace.fetches(name), trace.commits(name)));
    }

    private void add(Fetch fetch) {
        for (long block = blockOf(fetch.firstOffset()); block <= blockOf(fetch.lastOffset()); block++) {
            fetchesByBlock.computeIfAbsent(block, any -> new ArrayList<>()).add(fetch);
        }
    }

    private void add(Commit commit) {
        highestCommits.merge(commit.exchange().sender(), commit.offset(), Math::max);
        if (advances.ceilingKey(commit.offset()) == null) {
            advances.put(commit.offset(), commit);
        }
    }

    private static long blockOf(long offset) {
        return offset / OFFSETS_PER_BLOCK;
    }

    /** Returns the responses in which an instance received an offset. */
    List<Fetch> fetchesOf(long offset) {
        return fetchesByBlock.getOrDefault(blockOf(offset), List.of()).stream()
                .filter(fetch -> fetch.firstOffset() <= offset && offset <= fetch.lastOffset())
                .toList();
    }

    /** Returns the first commit beyond an offset that may have succeeded. */
    Optional<Commit> firstCommitBeyond(long offset) {
        return Optional.ofNullable(advances.higherEntry(offset)).map(Map.Entry::getValue);
    }

    /** Returns the highest offset that an instance may have committed, or zero. */
    long highestCommitOf(Incarnation instance) {
        return highestCommits.getOrDefault(instance, 0L);
    }

    /** Returns the last commit that was acknowledged before a message. */
    Optional<Commit> lastCommitBefore(long sequence) {
        return lastCommits.computeIfAbsent(
                sequence,
                any -> commits.stream()
                        .filter(commit -> commit.succeededBefore(sequence))
                        .reduce((earlier, later) -> later));
    }
}
