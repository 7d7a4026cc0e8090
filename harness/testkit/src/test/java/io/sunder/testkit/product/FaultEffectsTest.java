package io.sunder.testkit.product;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.extension.application.fault.CrashFault;
import io.sunder.extension.simulation.runtime.SimulatedMachine;
import io.sunder.harness.broker.Node;
import io.sunder.harness.fault.FakeAdministrator;
import io.sunder.harness.fault.FakeCluster;
import io.sunder.harness.fault.FakeRoles;
import io.sunder.harness.fault.FakeTopics;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultFixture;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.nemesis.FaultKinds;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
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

/** Tests the effects that a fault's begin event declares. */
public class FaultEffectsTest {
    /** Must list every kind of fault. A test below reports missing kinds. */
    public static final List<String> ALL_KINDS = """
            cut: 2>1                                                  | {"partition":["2>1"]}
            cut: 2>101                                                | {"partition":["2>101"],"controller-partition":[2]}
            cut: 101>102                                              | {"partition":["101>102"]}
            cut: client>3                                             | {"partition":["client>3"]}
            blackhole: {link: 2>1, direction: response}               | {"partition":["2>1"]}
            stall: {links: controller}                                | {"partition":["1>101","1>102","2>101","2>102","3>101","3>102"],"controller-partition":[1,2,3]}
            delay: {link: 2>1, latency: 1s}                           | {"partition":["2>1"]}
            throttle: {link: 2>1, kilobytes-per-second: 1}            | {"partition":["2>1"]}
            limit: {link: 2>1, bytes: 9}                              | {"partition":["2>1"]}
            reset: {link: 2>1, after: 1s}                             | {"partition":["2>1"]}
            packet-loss: {link: 2>1, percent: 5}                      | {"partition":["2>1"]}
            silence: {link: 2>1, idle: 5s}                            | {"partition":["2>1"]}
            slice: {link: 2>101, average-bytes: 9, pause: 1ms}        | {}
            slow-close: {link: 2>101, delay: 1s}                      | {}
            hold: {link: 2>1, api: Fetch, message: response}          | {"partition":["2>1"]}
            drop: {link: 2>101, api: AlterPartition, message: request}| {"partition":["2>101"],"controller-partition":[2]}
            close: {link: client>1, api: Produce, message: request}   | {"partition":["client>1"]}
            delay: {link: 2>1, api: Fetch, message: request, latency: 2s} | {"partition":["2>1"]}
            error: {link: client>1, api: EndTxn, code: not_coordinator}| {"partition":["client>1"],"injected-error":["client>1"]}
            error: {link: 2>101, api: Fetch, code: inconsistent_cluster_id} | {"partition":["2>101"],"controller-partition":[2],"exit":[2]}
            isolate: {node: 1, effect: cut, clients: true}            | {"partition":["1>101","1>102","1>2","1>3","2>1","3>1","client>1"],"controller-partition":[1]}
            isolate: {node: 101, effect: cut}                         | {"partition":["1>101","101>102","102>101","2>101","3>101"],"controller-partition":[1,2,3]}
            halves: {side: [1, 101], effect: cut, links: fetch}       | {"partition":["1>2","1>3","2>1","3>1"]}
            bridge: {node: 1, sides: [[2], [3, 101]], effect: cut}    | {"partition":["2>101","2>3","3>2"],"controller-partition":[2]}
            majority-ring: {order: [3, 1, 2], links: fetch}           | {"partition":["1>2","1>3","2>1","2>3","3>1","3>2"]}
            kill: [2, controller]                                     | {"crash":[2,101]}
            stop: leader(orders-0)                                    | {"shutdown":[1]}
            rolling-restart: [3, 2]                                   | {"shutdown":[3,2]}
            upgrade: {to: kafka:4.4.0, nodes: [1]}                    | {"shutdown":[1]}
            run: {command: a, heal: b, witness: c}                    | {"shutdown":[1,2,3],"controller-partition":[1,2,3],"exit":[1,2,3]}
            run: {command: a, heal: b, witness: c, node: 2, effects: [data-loss]} | {"data-loss":[2],"exit":[2]}
            run: {command: a, heal: b, witness: c, node: 2, effects: [pause]} | {"pause":[2]}
            pause: 2                                                  | {"pause":[2]}
            wipe: 2                                                   | {"crash":[2],"data-loss":[2]}
            lose-unflushed: [1, 2]                                    | {"crash":[1,2],"data-loss":[1,2]}
            corrupt: {node: 2, partition: orders-0}                   | {"crash":[2],"corruption":[2]}
            tear-files: 2                                             | {"crash":[2]}
            fail-log-dir: leader(orders-0)                            | {"log-dir-failure":[1],"crash":[1]}
            fail-log-dir: {nodes: 2, log-dir: a, replace: true}       | {"log-dir-failure":[2],"crash":[2],"data-loss":[2]}
            move-replicas: [1, 2]                                     | {"log-dir-move":[1,2]}
            disk-full: {nodes: 2, megabytes: 32}                      | {"shutdown":[2],"exit":[2]}
            power-loss: [1, 2]                                        | {"crash":[1,2],"data-loss":[1],"power-loss":[1]}
            disk-error: {nodes: 2, operation: write}                  | {"crash":[2],"exit":[2]}
            slow-disk: {nodes: 2}                                     | {"slowdown":[2]}
            remote-store-error: [1, 2]                                | {}
            slow-remote-store: {nodes: 2, operations: [read]}         | {"slowdown":[2]}
            preempt: {nodes: 2}                                       | {"slowdown":[2]}
            stall-threads: {nodes: 2}                                 | {"slowdown":[2]}
            clock-skew: {nodes: 2, by: 5s}                            | {"clock-skew":[2]}
            elect: {partition: orders-0, leader: 2}                   | {"election":["orders-0"]}
            remove-voter: 102                                         | {}
            shuffle-voters: {every: 1s}                               | {}
            shuffle-leaders: {topic: orders}                          | {"election":["orders-0"]}
            elect: {partition: orders-0, type: preferred}             | {"election":["orders-0"]}
            elect: {partition: orders-0, type: unclean}               | {"unclean-election":["orders-0"]}
            reassign: {partition: orders-0, to: rotate}               | {"reassignment":["orders-0"]}
            add-partitions: {topic: orders, to: 4}                    | {}
            add-partitions: {topic: orders, by: 1}                    | {}
            delete-records: {partition: orders-1, keep: 10}           | {"record-deletion":[{"before":90,"partition":"orders-1"}]}
            delete-records: {topic: orders}                           | {"record-deletion":[{"before":100,"partition":"orders-0"},{"before":100,"partition":"orders-1"}]}
            shuffle-replicas: {topic: orders}                         | {"reassignment":["orders-0","orders-1"]}
            recreate-topic: orders                                    | {"topic-deletion":["orders-0","orders-1","orders-2","orders-3"]}
            throttle-replication: {partition: orders-0, bytes-per-second: 9} | {}
            raise-metadata-version: latest                            | {}
            config: {topic: orders, set: {flush.ms: 5}}               | {}
            config: {topic: orders, set: {segment.bytes: 2000000}}    | {"segment-resize":["orders"]}
            config: {brokers: 2, set: {num.io.threads: 5}}            | {}
            clean: {topic: orders, segment: 1s, delete-retention: 2s} | {}
            """.lines().toList();

    /** A cluster in which only broker 1 has writes that were not fsynced. */
    private static final class OnFakeMachines extends FakeCluster {
        private final class OnMachine extends FakeNode implements SimulatedMachine.Owner {
            OnMachine(int id) {
                super(id);
            }

            @Override
            public SimulatedMachine machine() {
                return new FakeMachine(node().id() == 1);
            }
        }

        @Override
        protected FakeNode newNode(int id) {
            return new OnMachine(id);
        }
    }

    private final FakeCluster cluster = new OnFakeMachines();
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
    void theBeginEventListsTheEffectsAndTheirTargets(String line) {
        int bar = line.indexOf('|');
        Fault fault = FaultFixture.read(line.substring(0, bar).strip(), 3);
        roles.leader = line.contains("unclean") ? OptionalInt.empty() : OptionalInt.of(1);

        assertEquals(line.substring(bar + 1).strip(), new JsonMapper().writeValueAsString(does(fault)));
    }

    private Map<String, List<?>> does(Fault fault) {
        FaultContext context =
                new FaultContext(cluster, mesh, roles, new FakeAdministrator()).withTopics(new FakeTopics());
        return FaultFixture.prepare(context, fault).effects().json();
    }

    @Test
    void everyKindIsCovered() {
        assertEquals(
                FaultKinds.ALL.stream()
                        .filter(kind -> !kind.equals(CrashFault.KIND)) // it needs an application; see CrashPointsIT
                        .map(FaultKind::name)
                        .collect(Collectors.toCollection(TreeSet::new)),
                new TreeSet<>(ALL_KINDS.stream()
                        .map(line -> line.substring(0, line.indexOf(':')))
                        .toList()));
    }

    @Test
    void aBandwidthOfZeroIsAStall() {
        assertEquals(
                FaultFixture.read("stall: 2>1", 1),
                FaultFixture.read("throttle: {link: 2>1, kilobytes-per-second: 0}", 1));
    }
}
