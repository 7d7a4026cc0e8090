package io.sunder.testkit.planted;

import io.sunder.testkit.planted.Commit.Source;
import io.sunder.testkit.planted.PartitionHistory.EndOffset;
import io.sunder.testkit.planted.PartitionHistory.Entry;
import io.sunder.testkit.planted.PartitionHistory.Poll;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Violations in what one client receives from an intact log: positions of consumers, and end offsets. */
final class ClientPlants {
    private ClientPlants() {}

    /** A poll starts with the last record of the consumer's previous poll. */
    static Stream<Plant> stepsBack(PartitionHistory partition) {
        return consecutivePolls(partition, (previous, poll) -> {
            Entry repeated = previous.records().getLast();
            List<Entry> records =
                    Stream.concat(Stream.of(repeated), poll.records().stream()).toList();
            return Stream.of(Plant.alwaysForbidden(
                    "event " + poll.event(),
                    editor -> editor.editPolls(event -> event == poll.event(), all -> records)));
        });
    }

    /** A poll lacks its first record, and the consumer receives later ones. */
    static Stream<Plant> skips(PartitionHistory partition) {
        return consecutivePolls(
                partition,
                (poll, next) -> Stream.of(poll.records().get(0))
                        .filter(skipped -> skipped.offset() > 0)
                        .map(skipped -> Plant.alwaysForbidden(
                                "event " + poll.event(),
                                editor ->
                                        editor.editPolls(event -> event == poll.event(), LogPlants.without(skipped)))));
    }

    private static Stream<Plant> consecutivePolls(
            PartitionHistory partition, BiFunction<Poll, Poll, Stream<Plant>> plantsOfPair) {
        Map<Long, Poll> previousPolls = new HashMap<>();
        List<Plant> plants = new ArrayList<>();
        for (Poll poll : partition.polls) {
            Optional.ofNullable(previousPolls.put(poll.process(), poll))
                    .ifPresent(previous -> plantsOfPair.apply(previous, poll).forEach(plants::add));
        }
        return plants.stream();
    }

    /**
     * An end offset is one less than the previous one of the same client. A client does not return to a deposed leader,
     * because it ignores metadata of older leader epochs (KIP-320).
     */
    static Stream<Plant> fallingEndOffsets(PartitionHistory partition) {
        List<Commit> commits = Commit.of(partition);
        return partition.endOffsets.stream().flatMap(end -> {
            long own = Commit.endOffsetBefore(end.invokeEvent(), commits, commit -> commit.process() == end.process());
            return lowered(partition, commits, end, own - 1)
                    .map(plant -> Plant.alwaysForbidden(plant.place(), plant.edit()));
        });
    }

    /** An end offset omits a committed record, and only one source of evidence shows that it was committed. */
    static Stream<Plant> staleEndOffsets(PartitionHistory partition, Source source) {
        List<Commit> commits = Commit.of(partition);
        return partition.endOffsets.stream().flatMap(end -> {
            Predicate<Commit> selected = commit -> commit.source() == source && commit.process() != end.process();
            long stale = Commit.endOffsetBefore(end.invokeEvent(), commits, selected) - 1;
            return stale < Commit.endOffsetBefore(end.invokeEvent(), commits, selected.negate())
                    ? Stream.empty()
                    : lowered(partition, commits, end, stale);
        });
    }

    /**
     * Lowers an end offset. That is forbidden if more was committed before the request, in the leader epoch of the
     * response or in an earlier one (KIP-207). Otherwise a deposed leader may have responded.
     */
    private static Stream<Plant> lowered(PartitionHistory partition, List<Commit> commits, EndOffset end, long offset) {
        if (offset < 0 || offset >= end.offset()) {
            return Stream.empty();
        }
        return Stream.of(new Plant(
                end + " lowered to " + offset,
                () -> {
                    int epoch = end.epoch().orElseGet(() -> partition.leadership.minEpoch(end.invokeEvent()));
                    return offset
                            < Commit.endOffsetBefore(end.invokeEvent(), commits, commit -> commit.maxEpoch() <= epoch);
                },
                editor -> editor.setEndOffset(end, offset)));
    }
}
