package io.sunder.harness.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.target.Node;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.json.JsonMapper;

/** The row in which a fault begins says what it does to whom. */
class FaultEffectsTest {
    /** Every kind of fault has to stand in here: a test below says which one is missing. */
    static final List<String> ALL_KINDS = """
            cut: 2>1                                                  | {"parts":["2>1"]}
            cut: 2>101                                                | {"parts":["2>101"],"deafens":[2]}
            cut: 101>102                                              | {"parts":["101>102"]}
            cut: client>3                                             | {"parts":["client>3"]}
            blackhole: {link: 2>1, direction: response}               | {"parts":["2>1"]}
            stall: {links: controller}                                | {"parts":["1>101","1>102","2>101","2>102","3>101","3>102"],"deafens":[1,2,3]}
            delay: {link: 2>1, latency: 1s}                           | {"parts":["2>1"]}
            throttle: {link: 2>1, kilobytes-per-second: 1}            | {"parts":["2>1"]}
            limit: {link: 2>1, bytes: 9}                              | {"parts":["2>1"]}
            reset: {link: 2>1, after: 1s}                             | {"parts":["2>1"]}
            slice: {link: 2>101, average-bytes: 9, pause: 1ms}        | {}
            slow-close: {link: 2>101, delay: 1s}                      | {}
            hold: {link: 2>1, api: Fetch, message: response}          | {"parts":["2>1"]}
            drop: {link: 2>101, api: AlterPartition, message: request}| {"parts":["2>101"],"deafens":[2]}
            close: {link: client>1, api: Produce, message: request}   | {"parts":["client>1"]}
            delay: {link: 2>1, api: Fetch, message: request, latency: 2s} | {"parts":["2>1"]}
            error: {link: client>1, api: EndTxn, code: not_coordinator}| {"parts":["client>1"]}
            isolate: {node: 1, effect: cut, clients: true}            | {"parts":["1>101","1>102","1>2","1>3","2>1","3>1","client>1"],"deafens":[1]}
            isolate: {node: 101, effect: cut}                         | {"parts":["1>101","101>102","102>101","2>101","3>101"],"deafens":[1,2,3]}
            halves: {side: [1, 101], effect: cut, links: fetch}       | {"parts":["1>2","1>3","2>1","3>1"]}
            bridge: {node: 1, sides: [[2], [3, 101]], effect: cut}    | {"parts":["2>101","2>3","3>2"],"deafens":[2]}
            majority-ring: {order: [3, 1, 2], links: fetch}           | {"parts":["1>2","1>3","2>1","2>3","3>1","3>2"]}
            kill: [2, controller]                                     | {"ends":[2,101]}
            stop: leader(orders-0)                                    | {"shuts-down":[1]}
            rolling-restart: [3, 2]                                   | {"shuts-down":[3,2]}
            upgrade: {to: kafka:4.4.0, nodes: [1]}                    | {"shuts-down":[1]}
            run: {command: a, heal: b, witness: c}                    | {"shuts-down":[1,2,3],"deafens":[1,2,3]}
            run: {command: a, heal: b, witness: c, node: 2, does: [takes]} | {"takes":[2]}
            pause: 2                                                  | {"stills":[2]}
            wipe: 2                                                   | {"ends":[2],"takes":[2]}
            lose-unflushed: [1, 2]                                    | {"ends":[1,2],"takes":[1,2]}
            corrupt: {node: 2, partition: orders-0}                   | {"ends":[2],"damages":[2]}
            disk-full: {nodes: 2, megabytes: 32}                      | {"shuts-down":[2]}
            clock-skew: {nodes: 2, by: 5s}                            | {}
            elect: {partition: orders-0, leader: 2}                   | {"elects":["orders-0"]}
            shuffle-leaders: {topic: orders}                          | {"elects":["orders-0"]}
            elect: {partition: orders-0, type: preferred}             | {"elects":["orders-0"]}
            elect: {partition: orders-0, type: unclean}               | {"elects-unclean":["orders-0"]}
            reassign: {partition: orders-0, to: rotate}               | {"moves":["orders-0"]}
            throttle-replication: {partition: orders-0, bytes-per-second: 9} | {}
            config: {topic: orders, set: {flush.ms: 5}}               | {}
            config: {brokers: 2, set: {num.io.threads: 5}}            | {}
            """.lines().toList();

    private final FakeCluster cluster = new FakeCluster();
    private final FakeRoles roles = new FakeRoles();
    private final LinkMesh mesh = LinkMesh.embedded();

    @BeforeEach
    void addLinks() {
        cluster.nodes =
                List.of(Node.broker(1), Node.broker(2), Node.broker(3), Node.controller(101), Node.controller(102));
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        InetSocketAddress nowhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        List<LinkEndpoint> links = new ArrayList<>();
        for (String from : List.of("1", "2", "3", "101", "102", "client")) {
            for (String to : List.of("1", "2", "3", "101", "102")) {
                boolean broker = to.length() == 1;
                boolean exists = !from.equals(to) && (broker ? !from.startsWith("10") : !from.equals("client"));
                if (exists) {
                    links.add(new LinkEndpoint(new LinkId(from, to), any, nowhere));
                }
            }
        }
        mesh.add(links);
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    @ParameterizedTest(name = "{0}")
    @FieldSource("ALL_KINDS")
    void theRowOfTheBeginSaysWhatTheFaultDoesToWhom(String line) {
        int bar = line.indexOf('|');
        Fault fault = FaultFixture.read(line.substring(0, bar).strip(), 3);
        roles.leader = line.contains("unclean") ? OptionalInt.empty() : OptionalInt.of(1);

        assertEquals(line.substring(bar + 1).strip(), new JsonMapper().writeValueAsString(does(fault)));
    }

    private Map<String, List<?>> does(Fault fault) {
        FaultContext context = new FaultContext(cluster, mesh, roles, new FakeAdministrator());
        return FaultFixture.prepare(context, fault).does().json();
    }

    @Test
    void everyKindThatAScheduleMayNameIsTriedAbove() {
        assertEquals(
                FaultKinds.ALL.stream().map(FaultKind::word).collect(Collectors.toCollection(TreeSet::new)),
                new TreeSet<>(ALL_KINDS.stream()
                        .map(line -> line.substring(0, line.indexOf(':')))
                        .toList()));
    }
}
