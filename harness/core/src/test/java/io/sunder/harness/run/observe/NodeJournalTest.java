package io.sunder.harness.run.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.FakeCluster;
import io.sunder.harness.run.plan.ClusterTimeouts;
import io.sunder.histories.history.event.EventJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

class NodeJournalTest {
    private final FakeCluster cluster = new FakeCluster();
    private final List<Map<String, Object>> events = new ArrayList<>();
    private long nanos;
    private boolean responded;
    private final NodeJournal journal = open();

    private NodeJournal open() {
        return new NodeJournal(
                cluster,
                node -> Duration.ofSeconds(60),
                (node, since) -> responded,
                () -> nanos,
                event -> events.add(JsonMapper.shared()
                        .convertValue(EventJson.write(event), new TypeReference<Map<String, Object>>() {})));
    }

    private List<String> eventsOf(int node) {
        return events.stream()
                .filter(event -> event.get("node").equals(node))
                .map(event -> (event.get("incarnation") + " " + event.get("state") + " "
                                + event.getOrDefault("cause", ""))
                        .strip())
                .toList();
    }

    @Test
    void recordsTheRunningNodesFirst() {
        assertThat(events)
                .hasSize(4)
                .endsWith(Map.of("node", 101, "incarnation", 1, "state", "started", "role", "controller"));
    }

    @Test
    void recordsAnExitAfterTheProcessIsGoneAndAStartBeforeTheLaunch() {
        List<List<String>> atLaunch = new ArrayList<>();
        cluster.onStart(() -> atLaunch.add(eventsOf(2)));

        cluster.node(2).kill();
        assertThat(eventsOf(2)).containsExactly("1 started", "1 exited harness");
        cluster.node(2).start();
        cluster.node(2).stop();

        assertThat(atLaunch).containsExactly(List.of("1 started", "1 exited harness", "2 started"));
        assertThat(eventsOf(2)).endsWith("2 started", "2 exited harness");
    }

    @ParameterizedTest
    @CsvSource({
        "0, self",
        "1, self",
        "255, self",
        "134, self",
        "137, signal",
        "143, signal",
        "3, out-of-memory",
        "85, runtime"
    })
    void classifiesAnUnexpectedExitOnce(int status, String cause) {
        cluster.exit(2, status);
        journal.poll();
        journal.poll();

        assertThat(eventsOf(2)).containsExactly("1 started", "1 exited " + cause);
        assertThat(events.getLast()).containsEntry("status", status);
    }

    @ParameterizedTest
    @CsvSource({"2, false, true", "2, true, false", "101, false, false"})
    void recordsThatARestartedBrokerWasStoppedBeforeItResponded(int node, boolean served, boolean starting) {
        responded = served;
        cluster.node(node).stop();
        assertThat(events.getLast()).doesNotContainKey("starting");

        cluster.node(node).start();
        cluster.node(node).stop();
        assertThat(events.getLast().getOrDefault("starting", false)).isEqualTo(starting);
    }

    @Test
    void aRestartBeforeTheNextPollDoesNotHideAnExit() {
        cluster.exit(2, 1);
        cluster.node(2).start();

        assertThat(eventsOf(2)).containsExactly("1 started", "1 exited self", "2 started");
    }

    @ParameterizedTest
    @CsvSource({"2, 60, false, registration-timeout", "2, 59, false, self", "2, 60, true, self", "101, 60, false, self"
    })
    void onlyABrokerThatNeverServedCanTimeOutOnRegistration(int node, int seconds, boolean served, String cause) {
        cluster.node(node).kill();
        cluster.node(node).start();
        nanos += Duration.ofSeconds(seconds).toNanos();
        responded = served;
        cluster.exit(node, 1);
        journal.poll();

        assertThat(eventsOf(node)).endsWith("2 exited " + cause);
    }

    @Test
    void distinguishesAnExitAfterADowngradeFromOneAfterAnUpgrade() {
        for (String target : List.of("kafka:4.4.0", "kafka:4.3.1")) {
            cluster.node(2).kill();
            cluster.node(2).switchTarget(Target.parse(target));
            cluster.node(2).start();
            cluster.exit(2, 1);
        }
        journal.poll();

        assertThat(eventsOf(2)).endsWith("2 exited self", "3 started", "3 exited downgrade");
    }

    @Test
    void theNextRunOnAClusterStartsWithItsCurrentIncarnations() {
        cluster.node(2).kill();
        cluster.node(2).start();
        journal.close();
        events.clear();

        try (NodeJournal next = open()) {
            assertThat(eventsOf(2)).containsExactly("2 started");
            assertThat(next.isStarting(2)).isFalse();
        }
    }

    @Test
    void timeoutsFollowTheSettingsOfEachNode() {
        ClusterTimeouts timeouts = new ClusterTimeouts(ClusterSpec.of(Target.parse("kafka:4.4.0"))
                .withProperties(Map.of(
                        "initial.broker.registration.timeout.ms@2", "5000", "replica.socket.timeout.ms@3", "90000")));

        assertThat(timeouts.registration(Node.broker(1))).hasSeconds(60);
        assertThat(timeouts.registration(Node.broker(2))).hasSeconds(5);
        assertThat(timeouts.longestRetry()).hasSeconds(90);
    }

    @Test
    void theLongestRetryIsShortOnlyIfEveryLongDefaultIsReplaced() {
        ClusterSpec cluster = ClusterSpec.of(Target.parse("kafka:4.4.0"))
                .withProperties(Map.of(
                        "request.timeout.ms", "2000",
                        "replica.socket.timeout.ms", "2000",
                        "replica.lag.time.max.ms", "1000",
                        "controller.socket.timeout.ms", "1000"));
        Map<String, String> all = new HashMap<>(cluster.properties());
        all.put("socket.connection.setup.timeout.max.ms", "2000");

        assertThat(new ClusterTimeouts(cluster).longestRetry()).hasSeconds(30);
        assertThat(new ClusterTimeouts(cluster.withProperties(all)).longestRetry())
                .as("the default of broker.session.timeout.ms")
                .hasSeconds(9);
    }
}
