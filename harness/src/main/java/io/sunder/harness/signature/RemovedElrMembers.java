package io.sunder.harness.signature;

import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds the effects of brokers that stayed eligible leader replicas (ELR) although a reassignment had removed their
 * replicas; see {@code docs/findings/kafka-removed-elr-member.md}.
 */
final class RemovedElrMembers {
    private final TracedIncarnations incarnations = new TracedIncarnations();
    private final Map<String, MetadataChange.Partition> states = new HashMap<>();

    /** By partition, the brokers that have been in the ELR ever since they were not replicas. */
    private final Map<String, Set<Integer>> removed = new HashMap<>();

    private final Set<Long> elections = new HashSet<>();

    private RemovedElrMembers() {}

    /** Reads a trace. A damaged trace proves nothing. */
    static RemovedElrMembers in(TraceFile trace) {
        return TraceSearch.run(trace, RemovedElrMembers::new, RemovedElrMembers::accept);
    }

    /** Returns whether a partition ends the run without a leader, and waits only for brokers that are not replicas. */
    boolean blockElection(String partition) {
        MetadataChange.Partition last = states.get(partition);
        return last != null
                && last.leader() < 0
                && !last.elr().isEmpty()
                && Collections.disjoint(last.elr(), last.replicas());
    }

    /** Returns whether the trace entry with a sequence number is the election of such a broker. */
    boolean wereElectedAt(long sequence) {
        return elections.contains(sequence);
    }

    private void accept(TraceEntry entry) {
        incarnations.accept(entry);
        if (entry instanceof MetadataChange change && change.state() instanceof MetadataChange.Partition state) {
            String partition = incarnations.historyName(state.partition());
            states.put(partition, state);
            Set<Integer> members = removed.computeIfAbsent(partition, unused -> new HashSet<>());
            if (members.contains(state.leader())) {
                elections.add(change.sequence());
            }
            members.retainAll(state.elr());
            state.elr().stream()
                    .filter(member -> !state.replicas().contains(member))
                    .forEach(members::add);
        }
    }
}
