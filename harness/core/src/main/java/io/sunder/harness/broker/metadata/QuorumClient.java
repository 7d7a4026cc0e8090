package io.sunder.harness.broker.metadata;

import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddRaftVoterRequest;
import org.apache.kafka.common.requests.AddRaftVoterResponse;
import org.apache.kafka.common.requests.AlterClientQuotasResponse;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.RemoveRaftVoterRequest;
import org.apache.kafka.common.requests.RemoveRaftVoterResponse;

/**
 * Sends administrative requests to one controller. Each is sent once: a broker or an admin client would repeat it, and
 * a delayed copy could then undo a later change. After an {@link IOException}, the outcome is unknown.
 */
public final class QuorumClient implements Closeable {
    private final BrokerConnection connection;
    private final Duration timeout;

    /** Creates a client that connects lazily. */
    public QuorumClient(InetSocketAddress controller, Duration timeout) {
        this.connection = new BrokerConnection(BrokerEndpoint.plain(controller), "sunder-admin", timeout);
        this.timeout = timeout;
    }

    /** Describes the quorum. Returns empty if the controller is not the leader. */
    public Optional<QuorumDescription> describe() throws IOException {
        return QuorumDescription.of(connection.send(QuorumDescription.request(), DescribeQuorumResponse.class));
    }

    /** Removes a voter. Without an error, the change is committed. */
    public Errors removeVoter(VotersRecord.Voter voter) throws IOException {
        var request = new RemoveRaftVoterRequestData()
                .setClusterId(null)
                .setVoterId(voter.voterId())
                .setVoterDirectoryId(voter.voterDirectoryId());
        return Errors.forCode(connection
                .send(new RemoveRaftVoterRequest.Builder(request), RemoveRaftVoterResponse.class)
                .data()
                .errorCode());
    }

    /** Adds a voter, which must have caught up as an observer. Without an error, the change is committed. */
    public Errors addVoter(VotersRecord.Voter voter) throws IOException {
        var request = new AddRaftVoterRequestData()
                .setClusterId(null)
                .setTimeoutMs(Math.toIntExact(timeout.toMillis()))
                .setVoterId(voter.voterId())
                .setVoterDirectoryId(voter.voterDirectoryId());
        voter.endpoints()
                .forEach(endpoint -> request.listeners()
                        .add(new AddRaftVoterRequestData.Listener()
                                .setName(endpoint.name())
                                .setHost(endpoint.host())
                                .setPort(endpoint.port())));
        return Errors.forCode(connection
                .send(new AddRaftVoterRequest.Builder(request), AddRaftVoterResponse.class)
                .data()
                .errorCode());
    }

    /** Creates and deletes keys, and returns whether all changes were acknowledged. Otherwise they may still commit. */
    public boolean write(MetadataKeys keys, List<Integer> created, List<Integer> deleted) throws IOException {
        var entries = connection
                .send(keys.write(created, deleted), AlterClientQuotasResponse.class)
                .data()
                .entries();
        return entries.size() == created.size() + deleted.size()
                && entries.stream().allMatch(entry -> entry.errorCode() == Errors.NONE.code());
    }

    @Override
    public void close() {
        connection.close();
    }
}
