package io.sunder.extension.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.broker.Node;
import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultFixture;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.VoterChanges;
import io.sunder.harness.link.LinkMesh;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VoterFaultsTest implements VoterChanges {
    private final FaultFixture fixture = new FaultFixture();
    private final List<Integer> voters = fixture.roles.voters;
    private final LinkMesh mesh = LinkMesh.embedded();
    private final Semaphore attempts = new Semaphore(0);
    private volatile boolean hasLeader = true;
    private volatile int fewestVoters = 4;

    @BeforeEach
    void addControllers() {
        voters.addAll(List.of(102, 103, 104));
        fixture.cluster.nodes = voters.stream().map(Node::controller).toList();
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    @Override
    public boolean tryRemove(int controller) {
        boolean removed = hasLeader && voters.remove(Integer.valueOf(controller));
        fewestVoters = Math.min(fewestVoters, voters.size());
        attempts.release();
        return removed;
    }

    @Override
    public boolean tryAdd(int controller) {
        return hasLeader && (voters.contains(controller) || voters.add(controller));
    }

    private Injection start(String fault) {
        Injection injection =
                FaultFixture.prepare(fixture.on(mesh).withVoterChanges(this), FaultFixture.read(fault, 4));
        injection.start();
        return injection;
    }

    @Test
    void aHealFailsUntilTheRemovedVotersAreBack() throws InterruptedException {
        Injection removal = start("remove-voter: [103, 104]");
        attempts.acquire(2);
        assertThat(removal.witness()).contains("the quorum has committed the voters [101, 102]");

        hasLeader = false;
        assertThatThrownBy(removal::heal).isInstanceOf(AdminException.class).hasMessageContaining("[103, 104]");
        hasLeader = true;
        removal.heal();
        assertThat(voters).containsExactlyInAnyOrder(101, 102, 103, 104);
    }

    @Test
    void aRemovalThatIsNeverCommittedHasNoWitness() throws InterruptedException {
        hasLeader = false;
        Injection removal = start("remove-voter: 103");
        attempts.acquire(2);
        assertThat(removal.witness()).isEmpty();

        hasLeader = true;
        removal.heal();
    }

    @Test
    void theRemovalByAnotherFaultIsNoWitness() throws InterruptedException {
        FaultContext context = fixture.on(mesh).withVoterChanges(this);
        Injection first = FaultFixture.prepare(context, FaultFixture.read("remove-voter: 103", 4));
        Injection second = FaultFixture.prepare(context, FaultFixture.read("remove-voter: 103", 4));
        first.start();
        attempts.acquire();

        assertThatThrownBy(second::start).isInstanceOf(FaultException.class);
        assertThat(second.witness()).isEmpty();
        second.heal();
        first.heal();
    }

    @Test
    void aShuffleKeepsTwoVotersAndRestoresAll() throws InterruptedException {
        Injection shuffle = start("shuffle-voters: {every: 10ms}");
        attempts.acquire(30);
        shuffle.heal();

        assertThat(fewestVoters).isEqualTo(2);
        assertThat(shuffle.witness()).isPresent();
        assertThat(voters).containsExactlyInAnyOrder(101, 102, 103, 104);
    }

    @Test
    void aQuorumThatIsTooSmallIsRejected() {
        assertThatThrownBy(() -> FaultFixture.read("remove-voter: controller", 1))
                .hasMessageContaining("at least 2 controllers");
        assertThatThrownBy(() -> FaultFixture.read("shuffle-voters: {every: 1s}", 2))
                .hasMessageContaining("at least 3 controllers");
        assertThatThrownBy(() -> FaultFixture.read("remove-voter: 2", 3))
                .hasMessageContaining("only controllers are voters");
    }

    @Test
    void aShuffleWithoutAPauseIsRejected() {
        assertThatThrownBy(() -> FaultFixture.read("shuffle-voters: {every: 0s}", 3))
                .hasMessageContaining("at least 10ms");
    }
}
