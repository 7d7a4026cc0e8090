package io.sunder.histories.check.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.event.LoggedChange.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Several leaders write at offset 5. Each election is at the time of ten times its epoch. */
class LogLineageTest {
    private final List<ReplicaReport> reports = new ArrayList<>();

    private void role(int broker, Role role, int epoch, long logEnd) {
        long absent = ReplicaTimeline.ABSENT;
        reports.add(new ReplicaReport(0, 10L * epoch, broker, Optional.of(role), epoch, logEnd, 0, absent, 0, false));
    }

    /** Returns the epochs of the elections that lost a record which a broker has acknowledged at a time. */
    private List<Long> lostIn(long nanos, Optional<Integer> broker) {
        return new LogLineage(reports, List.of())
                .takeoversWithout(new LogLineage.Sighting(5, nanos, nanos + 1, true, () -> broker)).stream()
                        .map(ReplicaReport::epoch)
                        .toList();
    }

    private List<Long> lostIn(long nanos) {
        return lostIn(nanos, Optional.empty());
    }

    @Test
    void theBrokerThatRespondedDecidesWhileADeposedLeaderServes() {
        role(1, Role.LEADER, 0, 0);
        role(2, Role.LEADER, 1, 0);
        role(1, Role.FOLLOWER, 2, 9);
        role(2, Role.FOLLOWER, 2, 9);
        role(3, Role.LEADER, 2, 0);
        assertThat(lostIn(13, Optional.of(1))).containsExactly(1L);
        assertThat(lostIn(13, Optional.of(2))).containsExactly(2L);
    }

    @Test
    void eachRecordIsLostByTheElectionThatFollowsItsLeader() {
        role(1, Role.LEADER, 0, 0);
        role(1, Role.FOLLOWER, 1, 9);
        role(2, Role.LEADER, 1, 0);
        role(2, Role.FOLLOWER, 2, 9);
        role(3, Role.LEADER, 2, 0);
        assertThat(lostIn(3)).containsExactly(1L);
        assertThat(lostIn(13)).containsExactly(2L);
    }

    @Test
    void aLongerLogWithAnotherRecordAtTheOffsetLosesItToo() {
        role(1, Role.LEADER, 0, 0);
        role(1, Role.FOLLOWER, 1, 9);
        role(2, Role.LEADER, 1, 0);
        role(2, Role.FOLLOWER, 2, 7);
        role(1, Role.LEADER, 2, 9);
        assertThat(lostIn(13)).containsExactly(2L);
    }

    @Test
    void aLeaderThatResignsWithAWipedDiskHasStillWritten() {
        role(1, Role.LEADER, 0, 0);
        role(1, Role.FOLLOWER, 1, 9);
        role(2, Role.LEADER, 1, 0);
        role(2, Role.FOLLOWER, 2, 0);
        role(3, Role.LEADER, 2, 0);
        assertThat(lostIn(13)).containsExactly(2L);
    }

    @Test
    void aFollowerThatHasCopiedTheRecordKeepsIt() {
        role(1, Role.LEADER, 0, 0);
        role(2, Role.FOLLOWER, 0, 0);
        role(1, Role.FOLLOWER, 1, 9);
        role(2, Role.LEADER, 1, 8);
        role(3, Role.LEADER, 2, 0);
        assertThat(lostIn(3)).containsExactly(2L);
    }
}
