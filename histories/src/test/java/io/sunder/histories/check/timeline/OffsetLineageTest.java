package io.sunder.histories.check.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.history.event.LoggedChange.Role;
import io.sunder.histories.verdict.Extent.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Several leaders write at offset 5. Each election is at the time of ten times its epoch. */
class OffsetLineageTest {
    private final List<ReplicaReport> reports = new ArrayList<>();

    private void role(int broker, Role role, int epoch, long logEnd) {
        long absent = ReplicaTimeline.ABSENT;
        reports.add(new ReplicaReport(0, 10L * epoch, broker, Optional.of(role), epoch, logEnd, 0, absent, 0, false));
    }

    /** Returns the epoch of the election that lost a record, if it is not the one that was blamed. */
    private Optional<Long> insteadOf(int blamedEpoch, long sentNanos) {
        Cause blamed = new Cause(0, OptionalLong.of(blamedEpoch), 10L * blamedEpoch, "");
        return new OffsetLineage(5, reports, List.of())
                .insteadOf(blamed, sentNanos, sentNanos + 1, true, 100)
                .map(ReplicaReport::epoch);
    }

    @Test
    void eachRecordIsLostByTheElectionThatFollowsItsLeader() {
        role(1, Role.LEADER, 0, 0);
        role(1, Role.FOLLOWER, 1, 9);
        role(2, Role.LEADER, 1, 0);
        role(2, Role.FOLLOWER, 2, 9);
        role(3, Role.LEADER, 2, 0);
        assertThat(insteadOf(1, 3)).isEmpty();
        assertThat(insteadOf(2, 3)).contains(1L);
        assertThat(insteadOf(1, 13)).contains(2L);
    }

    @Test
    void aLongerLogWithAnotherRecordAtTheOffsetLosesItToo() {
        role(1, Role.LEADER, 0, 0);
        role(1, Role.FOLLOWER, 1, 9);
        role(2, Role.LEADER, 1, 0);
        role(2, Role.FOLLOWER, 2, 7);
        role(1, Role.LEADER, 2, 9);
        assertThat(insteadOf(1, 13)).contains(2L);
    }

    @Test
    void aFollowerThatHasCopiedTheRecordKeepsIt() {
        role(1, Role.LEADER, 0, 0);
        role(2, Role.FOLLOWER, 0, 0);
        role(1, Role.FOLLOWER, 1, 9);
        role(2, Role.LEADER, 1, 8);
        role(3, Role.LEADER, 2, 0);
        assertThat(insteadOf(1, 3)).contains(2L);
    }
}
