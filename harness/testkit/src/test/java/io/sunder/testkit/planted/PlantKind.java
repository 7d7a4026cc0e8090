package io.sunder.testkit.planted;

import io.sunder.testkit.planted.Commit.Source;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** A kind of violation, and the places in a partition at which it can be planted. */
record PlantKind(String description, Function<PartitionHistory, Stream<Plant>> places) {
    static final List<PlantKind> ALL = List.of(
            new PlantKind("acks=all record removed from all reads", partition -> LogPlants.holes(partition, true)),
            new PlantKind("acks=1 record removed from all reads", partition -> LogPlants.holes(partition, false)),
            new PlantKind("acks=1 record replaced", LogPlants::replacements),
            new PlantKind("read record missing from the final read", LogPlants::missingFromFinalRead),
            new PlantKind("tail of the log lost", LogPlants::lostTails),
            new PlantKind("duplicate", LogPlants::duplicates),
            new PlantKind("timed-out send before an acknowledged one", LogPlants::timedOutBeforeAcknowledged),
            new PlantKind("timed-out send before one in flight", LogPlants::timedOutBeforeInFlight),
            new PlantKind("consumer steps back", ClientPlants::stepsBack),
            new PlantKind("consumer skips", ClientPlants::skips),
            new PlantKind("one client's end offset falls", ClientPlants::fallingEndOffsets),
            stale("end offset below an acknowledgement", Source.ACKNOWLEDGEMENT),
            stale("end offset below a read", Source.READ),
            stale("end offset below another client's", Source.END_OFFSET),
            new PlantKind("replicas differ from what clients read", ReplicaPlants::differentValues),
            new PlantKind("ISR member lacks a committed record", ReplicaPlants::laggingIsrMembers),
            new PlantKind("epoch below the minimum ISR", ReplicaPlants::epochsBelowMinIsr),
            new PlantKind("acknowledgement below the minimum ISR", ReplicaPlants::sendsBelowMinIsr));

    private static PlantKind stale(String description, Source source) {
        return new PlantKind(description, partition -> ClientPlants.staleEndOffsets(partition, source));
    }
}
