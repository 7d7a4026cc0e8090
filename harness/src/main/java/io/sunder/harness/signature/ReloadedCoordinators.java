package io.sunder.harness.signature;

import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides whether a coordinator loaded its state from the log between two of its responses. It has if another broker sent
 * the second one, or if its partition has changed the leader epoch.
 */
final class ReloadedCoordinators {
    private final String partition;
    private final Set<Long> responses;
    private final Set<Tenure> tenures = new HashSet<>();
    private int leaderEpoch = -1;

    private record Tenure(int broker, int leaderEpoch) {}

    private ReloadedCoordinators(String partition, Set<Long> responses) {
        this.partition = partition;
        this.responses = responses;
    }

    /** Searches a trace. The responses are given by their sequence numbers. */
    static boolean between(TraceFile trace, String partition, long firstResponse, long secondResponse) {
        Set<Long> responses = Set.of(firstResponse, secondResponse);
        ReloadedCoordinators search = TraceSearch.run(
                trace, () -> new ReloadedCoordinators(partition, responses), ReloadedCoordinators::accept);
        return search.tenures.size() > 1;
    }

    private void accept(TraceEntry entry) {
        if (entry instanceof MetadataChange change
                && change.state() instanceof MetadataChange.Partition state
                && state.partition().equals(partition)) {
            leaderEpoch = state.leaderEpoch();
        } else if (entry instanceof TraceMessage message && responses.contains(message.sequence())) {
            tenures.add(new Tenure(message.fromNode(), leaderEpoch));
        }
    }
}
