package io.sunder.harness.run.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.link.BlockedLinks;
import io.sunder.harness.link.LinkId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectivityTest {
    private static final String BROKER_1 = "1>101 1>102 1>103 1>2 1>3 2>1 3>1";
    private static final String QUORUM_101 = "101>102 101>103 102>101 103>101";

    private final Map<Integer, Integer> running = new HashMap<>(Map.of(1, 1, 2, 2, 3, 3, 101, 101, 102, 102, 103, 103));
    private List<Integer> voters = List.of(101, 102, 103);

    private static Set<LinkId> links(String names) {
        return Stream.of(names.split(" "))
                .filter(name -> !name.isEmpty())
                .map(name -> name.split(">"))
                .map(ends -> new LinkId(ends[0], ends[1]))
                .collect(Collectors.toSet());
    }

    private Connectivity blocking(String requests, String onlyResponses) {
        return new Connectivity(
                running,
                voters,
                links("client>1 client>2 client>3"),
                new BlockedLinks(links(requests + " " + onlyResponses), links(requests)));
    }

    private static void assertPromisedWithout(Connectivity network, Integer... cutOff) {
        assertEquals(Optional.empty(), network.obstacle());
        assertEquals(Set.of(cutOff), network.cutOff());
    }

    @Test
    void theRestMustDoWithoutWhatIsCutOffFromTheMajority() {
        assertPromisedWithout(blocking("", ""));
        assertPromisedWithout(blocking(BROKER_1 + " client>1", ""), 1);
        assertPromisedWithout(blocking("1>101 1>102 1>103", "client>1"), 1);
        assertPromisedWithout(blocking(QUORUM_101, ""), 101);
        assertPromisedWithout(blocking("101>102 101>103", "102>101 103>101"), 101);
    }

    @Test
    void reachingOnlyTheMinorityOfTheControllersDoesNotHelpABroker() {
        assertPromisedWithout(blocking(QUORUM_101 + " 1>102 1>103 client>1 2>101", ""), 1, 101);
    }

    @Test
    void aCombinedNodeIsCutOffInBothRoles() {
        running.putAll(Map.of(101, 1, 102, 2, 103, 3));

        assertPromisedWithout(blocking("1>102 1>103 2>101 3>101 1>2 1>3 2>1 3>1 client>1", ""), 1, 101);
    }

    @ParameterizedTest
    @CsvSource({
        BROKER_1 + ", '', clients still reach broker 1",
        "client>1, '', the link client-to-1",
        "2>1 3>1, '', the link 2-to-1",
        "1>101 client>1, '', the link 1-to-101",
        "client>1, 1>101 1>102 1>103, the link 1-to-101",
        "101>102 102>101, '', the link 101-to-102",
        "101>102 101>103, '', the link 101-to-102",
        QUORUM_101 + " 102>103, '', no majority",
        BROKER_1 + " client>1 2>3, '', the link 2-to-3",
    })
    void nothingIsPromisedForOtherCuts(String requests, String onlyResponses, String reason) {
        String obstacle = blocking(requests, onlyResponses).obstacle().orElseThrow();

        assertTrue(obstacle.startsWith(reason), obstacle);
    }

    @Test
    void onlyRunningVotersCountForTheMajority() {
        running.remove(102);
        assertPromisedWithout(blocking("1>102", ""));
        assertTrue(blocking(QUORUM_101, "").obstacle().isPresent());

        voters = List.of(101, 102);
        assertTrue(blocking("", "").obstacle().isPresent());
    }

    @Test
    void withoutControllersNoCutHasAPromise() {
        voters = List.of();

        assertPromisedWithout(blocking("", ""));
        assertTrue(blocking(BROKER_1 + " client>1", "").obstacle().isPresent());
    }
}
