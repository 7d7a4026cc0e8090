package io.sunder.harness.run.observe;

import io.sunder.harness.broker.metadata.QuorumClient;
import io.sunder.harness.broker.metadata.QuorumView;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.fault.VoterChanges;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.protocol.Errors;

/** Sends voter changes to the controller that the observer last found to be active. */
public record QuorumAdmin(BrokerCluster cluster, ControllerObserver observer) implements VoterChanges {
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private interface Request {
        Errors send(QuorumClient leader, VotersRecord.Voter voter) throws IOException;
    }

    @Override
    public boolean tryRemove(int controller) {
        return send(controller, QuorumClient::removeVoter) == Errors.NONE;
    }

    /** A deposed leader also reports a duplicate, so a majority must confirm that result. */
    @Override
    public boolean tryAdd(int controller) {
        Errors result = send(controller, QuorumClient::addVoter);
        return result == Errors.NONE
                || (result == Errors.DUPLICATE_VOTER
                        && observer.quorum()
                                .filter(quorum ->
                                        quorum.confirmed() && quorum.voters().contains(cluster.kafkaId(controller)))
                                .isPresent());
    }

    private Errors send(int controller, Request request) {
        OptionalInt leader = observer.quorum().map(QuorumView::leader).orElseGet(OptionalInt::empty);
        Optional<VotersRecord.Voter> voter = observer.voter(cluster.kafkaId(controller));
        if (leader.isEmpty() || voter.isEmpty()) {
            return Errors.NOT_LEADER_OR_FOLLOWER;
        }
        try (QuorumClient client = new QuorumClient(
                Objects.requireNonNull(cluster.controllerAddresses().get(leader.getAsInt())), TIMEOUT)) {
            return request.send(client, voter.get());
        } catch (IOException e) {
            return Errors.NETWORK_EXCEPTION;
        }
    }
}
