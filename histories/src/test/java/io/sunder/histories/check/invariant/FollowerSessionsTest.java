package io.sunder.histories.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FollowerSessionsTest {
    private final TraceBuilder trace = new TraceBuilder();
    private final List<String> passed = new ArrayList<>();
    private final FollowerSessions sessions = new FollowerSessions((request, position) ->
            passed.add(request.sequence() + ": " + position.partition() + " at " + position.fetchOffset()));

    /** Adds a request with the offsets of the partitions a and b. */
    private void fetch(long brokerEpoch, long a, long b) {
        var fetch = new FetchApi.Request(
                2,
                brokerEpoch,
                false,
                500,
                1,
                1024,
                List.of(new FetchApi.Position("a", a, 0, 0, 0, 1024), new FetchApi.Position("b", b, 0, 0, 0, 1024)));
        sessions.onRequest(trace.request(2, 1, fetch), fetch);
    }

    @Test
    void onlyTheRepetitionsAroundAnEventOfThePartitionArePassedOn() {
        for (int i = 0; i < 10; i++) {
            fetch(7, 5, 5);
        }
        sessions.touch("a");
        for (int i = 0; i < 10; i++) {
            fetch(7, 5, 5);
        }
        sessions.touchAll();

        assertThat(passed)
                .containsExactlyInAnyOrder(
                        "0: a at 5", "0: b at 5", "9: a at 5", "10: a at 5", "19: a at 5", "19: b at 5");
    }

    @Test
    void aNewPositionFollowsTheLastRepetitionOfTheOldOne() {
        fetch(7, 5, 5);
        fetch(7, 5, 5);
        passed.clear();

        fetch(7, 5, 6);

        assertThat(passed).containsExactly("1: b at 5", "2: b at 6");
    }

    @Test
    void aRestartedFollowerRepeatsNothing() {
        fetch(7, 5, 5);
        passed.clear();

        fetch(8, 5, 5);

        assertThat(passed).containsExactly("1: a at 5", "1: b at 5");
    }
}
