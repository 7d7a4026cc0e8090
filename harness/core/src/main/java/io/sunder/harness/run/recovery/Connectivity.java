package io.sunder.harness.run.recovery;

import io.sunder.harness.broker.Node;
import io.sunder.harness.link.BlockedLinks;
import io.sunder.harness.link.LinkId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives from the blocked links whether Kafka promises to recover during an outage, and without which nodes. A
 * connected majority of the voters elects a leader (KIP-595), which fences each broker whose heartbeats do not arrive
 * (KIP-631). Kafka works around no other loss of a link, and a fenced broker keeps giving clients its stale metadata.
 *
 * @param running for each running node, the id under which it opens connections: on a combined node, the broker's
 * @param voters the controllers that vote, whether they run or not; none if the target has no controllers
 * @param links all links of the run
 */
public record Connectivity(
        Map<Integer, Integer> running, List<Integer> voters, Set<LinkId> links, BlockedLinks blocked) {
    /** Returns the running nodes that the cluster must do without. */
    public Set<Integer> cutOff() {
        List<Integer> majority = majority();
        return running.keySet().stream()
                .filter(node -> !majority.isEmpty() && majority.stream().allMatch(voter -> isCutOff(node, voter)))
                .collect(Collectors.toSet());
    }

    /** Returns a clause that says why Kafka need not recover; empty if it must. */
    public Optional<String> obstacle() {
        if (!voters.isEmpty() && majority().isEmpty()) {
            return Optional.of("no majority of the controllers is running and connected");
        }
        Set<Integer> cutOff = cutOff();
        List<Integer> rest =
                running.keySet().stream().filter(node -> !cutOff.contains(node)).toList();
        Stream<String> withinRest = blocked.all().stream()
                .filter(link -> link.isFromClient() || rest.stream().anyMatch(node -> startsAt(link, node)))
                .filter(link -> rest.stream().anyMatch(node -> endsAt(link, node)))
                .sorted()
                .map(link -> "the link " + link.printed()
                        + " is blocked, but neither end is cut off from the majority of the controllers");
        Stream<String> ofClients = links.stream()
                .filter(link -> link.isFromClient() && !blocked.all().contains(link))
                .filter(link -> cutOff.stream().anyMatch(node -> endsAt(link, node)))
                .sorted()
                .map(link -> "clients still reach broker " + link.to()
                        + ", which is cut off; block them too, as with 'clients: true'");
        return Stream.concat(withinRest, ofClients).findFirst();
    }

    /** Returns a majority of the voters that all reach each other, or none. */
    private List<Integer> majority() {
        List<Integer> alive = voters.stream().filter(running::containsKey).toList();
        return alive.stream()
                .map(one ->
                        alive.stream().filter(other -> areConnected(one, other)).toList())
                .filter(group -> 2 * group.size() > voters.size())
                .filter(group ->
                        group.stream().allMatch(one -> group.stream().allMatch(other -> areConnected(one, other))))
                .findFirst()
                .orElse(List.of());
    }

    private boolean areConnected(int one, int other) {
        return !blocked.all().contains(link(one, other)) && !blocked.all().contains(link(other, one));
    }

    /**
     * Returns whether a node is cut off from a voter. A heartbeat counts even if its response is lost, and a controller
     * can still lead as long as voters fetch from it.
     */
    private boolean isCutOff(int node, int voter) {
        return blocked.withoutRequests().contains(link(node, voter))
                && (Node.Role.of(node) == Node.Role.BROKER || blocked.all().contains(link(voter, node)));
    }

    private LinkId link(int from, int to) {
        return new LinkId(String.valueOf(running.get(from)), String.valueOf(to));
    }

    private boolean startsAt(LinkId link, int node) {
        return link.from().equals(String.valueOf(running.get(node)));
    }

    private static boolean endsAt(LinkId link, int node) {
        return link.to().equals(String.valueOf(node));
    }
}
