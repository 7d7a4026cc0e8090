package io.sunder.harness.broker.metadata;

import io.sunder.harness.broker.metadata.MetadataLogFollower.VoterChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The voter set that results from a prefix of the metadata log (KIP-853). Ids are Kafka's node ids. */
final class CommittedVoters {
    /** Every controller that has been a voter, as the log last described it. Any thread may read it. */
    private final Map<Integer, VotersRecord.Voter> known = new ConcurrentHashMap<>();

    private final List<VoterChange> changes = new ArrayList<>();
    private List<Integer> ids;

    /** Creates the voter set of a log without a VotersRecord, in which all controllers vote. */
    CommittedVoters(List<Integer> controllers) {
        this.ids = List.copyOf(controllers);
    }

    /** Applies a committed batch of control records, which has the given offset in the log. */
    void apply(RecordBatch batch, long offset) {
        for (Record control : batch) {
            if (ControlRecordType.parseTypeId(control.key()) == ControlRecordType.KRAFT_VOTERS.type()) {
                List<VotersRecord.Voter> voters = ControlRecordUtils.deserializeVotersRecord(control.value())
                        .voters();
                voters.forEach(voter -> known.put(voter.voterId(), voter));
                ids = voters.stream().map(VotersRecord.Voter::voterId).sorted().toList();
                changes.add(new VoterChange(offset, ids));
            }
        }
    }

    /** Returns the voter sets since the previous call, in log order. */
    List<VoterChange> drainChanges() {
        List<VoterChange> drained = List.copyOf(changes);
        changes.clear();
        return drained;
    }

    /** Returns the ids of the voters in ascending order. */
    List<Integer> ids() {
        return ids;
    }

    /** Returns the directory id and the endpoints of a current or former voter. */
    Optional<VotersRecord.Voter> describe(int id) {
        return Optional.ofNullable(known.get(id));
    }

    /**
     * Returns whether the controllers include a majority of the voters. That majority also overlaps every majority of a
     * voter set that is not committed yet, because such a set differs by only one voter.
     */
    boolean isMajority(Collection<Integer> controllers) {
        return 2 * ids.stream().filter(controllers::contains).count() > ids.size();
    }
}
