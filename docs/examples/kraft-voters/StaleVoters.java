import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.LeaderChangeMessage;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;
import org.apache.kafka.raft.internals.KafkaRaftMetrics;

/** Shows that Kafka 4.4.0 misses a change of voters after a truncation. The log is a list in memory, with one record in a batch. */
public class StaleVoters {
    public static void main(String[] arguments) {
        List<MemoryRecords> log = new ArrayList<>(List.of(voters(0, 1, 101, 102, 103), filler(1, 1), filler(2, 1)));
        KRaftControlRecordStateMachine follower = readerOf(log);

        // What KafkaRaftClient does on a diverging epoch, and then with the new leader's records.
        log.subList(1, log.size()).clear();
        follower.truncateNewEntries(1);
        log.addAll(List.of(filler(1, 2), voters(2, 2, 101, 102, 103, 104), filler(3, 2)));
        follower.updateState();

        System.out.println("voters in the log:      " + new TreeSet<>(readerOf(log).lastVoterSet().voterIds()));
        System.out.println("voters of the follower: " + new TreeSet<>(follower.lastVoterSet().voterIds()));
    }

    private static KRaftControlRecordStateMachine readerOf(List<MemoryRecords> batches) {
        RaftLog log = (RaftLog) Proxy.newProxyInstance(
                RaftLog.class.getClassLoader(), new Class<?>[] {RaftLog.class}, (self, method, given) -> switch (method.getName()) {
                    case "startOffset" -> 0L;
                    case "endOffset" -> new LogOffsetMetadata(batches.size());
                    case "latestSnapshot" -> Optional.empty();
                    case "read" -> new LogFetchInfo(batches.get((int) (long) given[0]), new LogOffsetMetadata((long) given[0]));
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        KRaftControlRecordStateMachine reader = new KRaftControlRecordStateMachine(
                VoterSet.empty(), log, MetadataRecordSerde.INSTANCE, 1024, new LogContext(), new KafkaRaftMetrics(new Metrics(), "raft"), ignored -> {});
        reader.updateState();
        return reader;
    }

    private static MemoryRecords voters(long offset, int epoch, int... ids) {
        VotersRecord record = new VotersRecord();
        for (int id : ids) {
            record.voters().add(new VotersRecord.Voter().setVoterId(id).setVoterDirectoryId(new Uuid(1, id)));
        }
        return MemoryRecords.withVotersRecord(offset, 0, epoch, ByteBuffer.allocate(1024), record);
    }

    private static MemoryRecords filler(long offset, int epoch) {
        return MemoryRecords.withLeaderChangeMessage(offset, 0, epoch, ByteBuffer.allocate(1024), new LeaderChangeMessage());
    }
}
