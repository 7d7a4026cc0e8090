package io.sunder.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.LinkGroup;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Selector.ById;
import io.sunder.harness.fault.Selector.ByPartitionRole;
import io.sunder.harness.fault.Selector.PartitionRole;
import io.sunder.harness.fault.admin.ElectFault;
import io.sunder.harness.fault.link.BridgeFault;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.link.MajorityRingFault;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.nemesis.Anchor;
import io.sunder.harness.fault.nemesis.Condition;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.PartitionCondition;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.fault.random.NemesisSpec;
import io.sunder.harness.link.Blackhole;
import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.Stall;
import io.sunder.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioFileTest {
    private static Scenario parse(String text) {
        return ScenarioFile.parse("s.yaml", text);
    }

    @Test
    void readsTheExampleOfTheDesign() {
        Scenario scenario = parse("""
                name: leader-isolated-then-killed
                target: kafka:4.4.0
                brokers: 3
                topics: [{name: orders, partitions: 2, replication-factor: 3, config: {min.insync.replicas: 2}}]
                workload: {name: log, producers: 4, consumers: 3, rate: 500, producer: {acks: all}}
                time-limit: 45s
                faults:
                  - {id: f1, at: 5s, blackhole: {from: follower(orders-0), to: leader(orders-0), direction: response}, for: 8s}
                  - {id: f2, at: 14s, kill: leader(orders-0), restart-after: 6s}
                expect: valid
                """);

        assertEquals(List.of("orders-0", "orders-1"), scenario.partitions());
        assertEquals(Map.of("acks", "all"), scenario.workload().get(Workload.PRODUCER));
        assertEquals(Duration.ofSeconds(45), scenario.limits().time());
        assertEquals(
                LinkFault.between(
                        new Blackhole(),
                        Direction.RESPONSE,
                        new ByPartitionRole(PartitionRole.FOLLOWER, "orders-0"),
                        new ByPartitionRole(PartitionRole.LEADER, "orders-0")),
                scenario.faults().get(0).fault());
        assertEquals(Duration.ofSeconds(6), scenario.faults().get(1).duration());
        assertEquals("kill", scenario.faults().get(1).fault().name());
    }

    @Test
    void readsLinksByIdWithSettingsOfTheEffect() {
        FaultSpec fault = parse("""
                        name: x
                        faults: [{at: 500ms, delay: {link: client>2, latency: 200ms, jitter: 50ms}, for: 1m}]
                        """).faults().get(0);

        assertEquals("f1", fault.id());
        assertEquals(
                LinkFault.fromClients(
                        new Delay(Duration.ofMillis(200), Duration.ofMillis(50)), Direction.BOTH, new ById(2)),
                fault.fault());
    }

    @Test
    void isolatesByStallByDefault() {
        List<FaultSpec> faults = parse("""
                        name: x
                        faults:
                          - {at: 1s, isolate: 1}
                          - {at: 1s, halves: {side: [1, 101], effect: cut}}
                        """).faults();

        assertEquals(
                NetworkPartitionFault.isolate(new ById(1), new Stall(), false),
                faults.get(0).fault());
        assertEquals(
                "[1, 101]",
                ((NetworkPartitionFault) faults.get(1).fault()).group().toString());
    }

    @Test
    void deepNestingIsRejected() {
        ScenarioException thrown =
                assertThrows(ScenarioException.class, () -> parse("name: x\nfaults: " + "[".repeat(50_000)));
        assertEquals("s.yaml: is nested too deeply for a scenario", thrown.getMessage());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "name: x\\nbrokrs: 3"                                          | s.yaml:2:1: scenario.brokrs: unknown key 'brokrs'; did you mean 'brokers'?
            "name: x\\nbrokers: three"                                     | s.yaml:2:10: scenario.brokers: 'three' is not an integer
            "name: x\\nbrokers: 0"                                         | s.yaml:2:10: scenario.brokers: 0 is out of range
            "name: x\\ntopics: [{name: a, config: {min.insync.replcas: 2}}]"  | s.yaml:2:29: scenario.topics[0].config.min.insync.replcas: not a topic setting; did you mean 'min.insync.replicas'?
            "name: ../x"                                                   | s.yaml:1:7: scenario.name: '../x' is not a valid directory name
            "name: latest"                                                 | s.yaml:1:7: scenario.name: 'latest' is reserved for run directories
            "name: 20261204T220000.000Z"                                   | s.yaml:1:7: scenario.name: '20261204T220000.000Z' is reserved for run directories
            "name: x\\ntime-limit: 45"                                     | s.yaml:2:13: scenario.time-limit: '45' is not a duration
            "name: x\\nname: y"                                            | s.yaml:2:1
            "name: [x"                                                     | s.yaml:1:
            "name: x\\nexpect: ok"                                         | s.yaml:2:9: scenario.expect: 'ok' is not a verdict
            "name: x\\nbrokers: 2\\ntopics: [{name: t}]"                   | replication factor 3 needs as many brokers; there are 2
            "name: x\\nfaults: [{at: 1s}]"                                 | no fault kind
            "name: x\\nfaults: [{at: 1s, kil: 1}]"                         | unknown fault kind 'kil'
            "name: x\\nfaults: [{at: 1s, kill: 1, pause: 2}]"              | several fault kinds
            "name: x\\nfaults: [{at: 1s, kill: 9}]"                        | there is no node 9; brokers are 1..3, controllers 101..101
            "name: x\\nfaults: [{at: 1s, kill: leader(nope-0)}]"           | no topic of this scenario has a partition 'nope-0'
            "name: x\\nfaults: [{at: 1s, kill: boss}]"                     | 'boss' is not a node
            "name: x\\nfaults: [{at: 1s, cut: 2-1}]"                       | '2-1' is not a link
            "name: x\\nfaults: [{at: 1s, delay: 2>1}]"                     | the key 'latency' is missing
            "name: x\\nfaults: [{at: 1s, cut: {link: 2>1, latency: 3s}}]"  | unknown key 'latency'; known: link, from, to, links, node, direction
            "name: x\\nfaults: [{at: 1s, cut: {link: 2>1, direction: up}}]"| 'up' is not a direction
            "name: x\\nfaults: [{at: 1s, pause: 1, restart-after: 3s}]"    | applies only to kill
            "name: x\\nfaults: [{id: a, at: 1s, kill: 1}, {id: a, at: 1s, kill: 1}]" | the fault id 'a' appears twice
            "name: x\\nfaults: [{at: 1s, hold: {link: 2>1, api: Fetsch, message: request}}]" | s.yaml:2:42: scenario.faults[0].hold.api: Kafka has no API 'Fetsch'; one such as Fetch, FetchSnapshot was expected
            "name: x\\nfaults: [{at: 1s, hold: {link: 2>1, api: Fetch}}]"  | the key 'message' is missing
            "name: x\\nfaults: [{at: 1s, hold: 2>1}]"                     | a mapping (key: value) was expected
            "name: x\\nfaults: [{at: 1s, drop: {link: 2>1, api: Fetch, message: both}}]" | 'both' is not a message type; request or response was expected
            "name: x\\nfaults: [{at: 1s, close: {link: 2>1, api: Fetch, message: request, latency: 1s}}]" | close.latency: unknown key 'latency'
            "name: x\\nfaults: [{at: 1s, hold: {link: 2>1, api: Metadata, message: request, partition: orders-0}}]" | partitions can be matched only in Fetch and Produce frames, not in Metadata
            "name: x\\nfaults: [{at: 1s, hold: {link: 2>1, api: Fetch, message: request, partition: nope-0}}]" | no topic of this scenario has a partition 'nope-0'
            "name: x\\nfaults: [{at: 1s, hold: {link: 2>1, api: Fetch, message: request, nth: 0}}]" | 0 is out of range
            "name: x\\nfaults: [{at: 1s, delay: {link: 2>1, api: Fetch, message: request}}]" | the key 'latency' is missing
            "name: x\\nimages: {zoo: a}"                                   | unknown key 'zoo'; known: kafka, target-broker, toxiproxy
            "name: x\\nimages: {kafka: ''}"                                | s.yaml:2:17: scenario.images.kafka: '' is not the name of an image
            "name: x\\ncontract: {ack: all}"                                  | unknown key 'ack'
            "name: x\\nworkload: {name: queue}"                            | 'queue' is not a workload
            "name: x\\ntopics: [{name: 'a b'}]"                            | 'a b' is not a valid topic name
            "name: x\\ntime-limit: 5s\\nfaults: [{at: 5s, kill: 1}]"       | s.yaml:3:15: scenario.faults[0].at: the fault would be injected after the end of the run: the time limit is 5s
            "name: x\\nfaults: [{at: 1s, delay: {link: 2>1, latancy: 3s}}]" | unknown key 'latancy'; did you mean 'latency'?
            "name: x\\nfaults: [{at: 1s, cut: {from: clients, to: 1}}]"    | did you mean 'client'?
            "name: x\\ntopics: [{name: a}, {name: a}]"                     | the topic 'a' appears twice
            "name: x\\ntopics: [{name: a}, {name: b, config: {retention.ms: soon}}]" | retention.ms must be an integer, but is 'soon'
            "name: x\\nfaults: [{at: 1s, after: f2, kill: 1}]"              | s.yaml:2:10: scenario.faults[0]: 'at' and 'after' cannot be combined
            "name: x\\nfaults: [{at: 1s, within: 2s, kill: 1}]"             | s.yaml:2:27: scenario.faults[0].within: applies only to 'after' and 'when'
            "name: x\\nfaults: [{at: 1s, not-before: 1s, kill: 1}]"         | s.yaml:2:31: scenario.faults[0].not-before: applies only to 'after' and 'when'
            "name: x\\nfaults: [{when: {acked: 5}, not-before: 9s, within: 9s, kill: 1}]" | 'not-before' must be earlier than 'within'
            "name: x\\nfaults: [{at: 1s, optional: perhaps, kill: 1}]"     | s.yaml:2:29: scenario.faults[0].optional
            "name: x\\nnemesis: {interval: 5s}"                            | s.yaml:2:10: scenario.nemesis: the key 'kinds' is missing
            "name: x\\nnemesis: {kinds: [kill, boom]}"                     | s.yaml:2:25: scenario.nemesis.kinds[1]: 'boom' is not a kind of random faults
            "name: x\\ntime-limit: 3s\\nnemesis: {kinds: kill}"           | s.yaml:3:10: scenario.nemesis: random faults need a time limit of more than 4s, not 3s
            "name: x\\nnemesis: {kinds: []}"                               | nemesis.kinds: at least one item was expected
            "name: x\\nnemesis: {kinds: kill, interval: 50ms}"             | a random nemesis's interval must be at least 100 ms
            "name: x\\nfaults: [{after: f9, kill: 1}]"                      | s.yaml:2:18: scenario.faults[0].after: there is no fault 'f9'
            "name: x\\nfaults: [{after: f1, kill: 1}]"                      | these faults wait for each other: f1
            "name: x\\nfaults: [{after: f2, kill: 1}, {when: {healed: f1}, kill: 1}]" | these faults wait for each other: f1, f2
            "name: x\\nfaults: [{after: {fault: f1, dely: 1s}, kill: 1}]"   | unknown key 'dely'; did you mean 'delay'?
            "name: x\\nfaults: [{when: {isr-shrunk: nope-0}, kill: 1}]"     | s.yaml:2:30: scenario.faults[0].when.isr-shrunk: no topic of this scenario has a partition 'nope-0'
            "name: x\\nfaults: [{when: {acked: 0}, kill: 1}]"               | 0 is out of range
            "name: x\\nfaults: [{when: {aked: 5}, kill: 1}]"                | unknown key 'aked'
            "name: x\\nfaults: [{when: {}, kill: 1}]"                       | 'witnessed', 'healed', 'faults' or 'event' is missing
            "name: x\\nfaults: [{when: {acked: 5}, within: 50s, kill: 1}]"  | is after the end of the run: the time limit is 45s
            "name: x\\nfaults: [{at: 1s, isolate: {node: 1, direction: up}}]" | 'up' is not a direction of a group; in, out or both was expected
            "name: x\\nfaults: [{at: 1s, isolate: {node: 1, direction: in, effect: cut}}]" | s.yaml:2:61: scenario.faults[0].isolate.effect: cut blocks both directions
            "name: x\\nfaults: [{at: 1s, isolate: {node: 1, links: fetch, clients: true}}]" | cannot be combined with 'clients'
            "name: x\\nfaults: [{at: 1s, bridge: {node: 1, sides: [[2], [2, 3]]}}]" | a node appears twice: [2, 2, 3]
            "name: x\\nfaults: [{at: 1s, bridge: {node: 1, sides: [[2]]}}]" | at least 2 items were expected
            "name: x\\nfaults: [{at: 1s, majority-ring: {order: [1, 9, 2]}}]" | there is no node 9
            "name: x\\nfaults: [{at: 1s, majority-ring: {order: [1, 2]}}]" | a ring has at least 3 nodes
            "name: x\\nfaults: [{at: 1s, majority-ring: {order: [1, any, 2]}}]" | the id of a node was expected
            "name: x\\nfaults: [{at: 1s, cut: {links: fetches}}]"           | 'fetches' is not a group of links; did you mean 'fetch'?
            "name: x\\nfaults: [{at: 1s, cut: {links: fetch, from: 1}}]"    | 'from' and 'links' cannot be combined
            "name: x\\nfaults: [{at: 1s, cut: {node: 1}}]"                  | requires 'links'
            "name: x\\nfaults: [{at: 1s, bridge: [1, 2]}]"                  | was expected, not a list
            "name: x\\nfaults: [{at: 1s, bridge: {links: quorum}}]"         | needs 3 nodes, and 1 have links of 'quorum'
            "name: x\\nfaults: [{at: 1s, majority-ring: cut}]"              | cut blocks both directions
            "name: x\\nfaults: [{at: 1s, majority-ring: {links: client}}]"  | this fault partitions nodes, so it cannot be limited to client links
            "name: x\\nfaults: [{at: 1s, kill: last-in-isr(nope-0)}]"       | no topic of this scenario has a partition 'nope-0'
            "name: x\\nfaults: [{at: 1s, elect: {partition: orders-0}}]"    | the key 'leader' or 'type' is missing
            "name: x\\nfaults: [{at: 1s, elect: {partition: orders-0, type: clean}}]" | 'clean' is not a type of election
            "name: x\\nfaults: [{at: 1s, elect: {partition: orders-0, type: unclean, leader: 1}}]" | 'leader' and 'type' cannot be combined
            ""                                                             | the file is empty
            """)
    void saysWhereAndWhatIsWrong(String text, String problem) {
        ScenarioException error =
                assertThrows(ScenarioException.class, () -> parse(text == null ? "" : text.replace("\\n", "\n")));

        assertTrue(error.getMessage().contains(problem), error.getMessage());
    }

    @Test
    void topicsThatInheritTheSameGuaranteesAreAccepted() {
        Scenario scenario = parse("""
                name: x
                properties: {min.insync.replicas: 2}
                topics: [{name: a, config: {min.insync.replicas: 2}}, {name: b}]
                """);

        assertEquals(List.of("a-0", "b-0"), scenario.partitions());
    }

    @Test
    void readsARandomNemesis() {
        assertEquals(
                Optional.of(new NemesisSpec(
                        List.of(NemesisKinds.named("kill"), NemesisKinds.named("link")), Duration.ofSeconds(3))),
                parse("{name: x, nemesis: {kinds: [kill, link], interval: 3s}}").nemesis());
        assertEquals(
                Optional.of(new NemesisSpec(List.of(NemesisKinds.named("pause")), Duration.ofSeconds(5))),
                parse("{name: x, nemesis: {kinds: pause}}").nemesis());
    }

    @Test
    void namesImages() {
        assertEquals(
                Map.of("kafka", "mine/kafka:7"),
                parse("{name: x, images: {kafka: 'mine/kafka:7'}}").cluster().images());
        assertEquals(Map.of(), parse("name: x").cluster().images());
    }

    @Test
    void readsEffectsOnKafkaFrames() {
        Scenario scenario = parse("""
                name: x
                faults:
                  - {at: 1s, hold: {from: 2, to: controller, api: alterpartition, message: request, nth: 2, count: all}}
                  - {at: 1s, delay: {link: 2>1, api: Fetch, message: response, latency: 2s, jitter: 1s, percent: 5, client-id: c, partition: orders-0}}
                """);

        LinkFault hold = (LinkFault) scenario.faults().get(0).fault();
        assertEquals(Direction.REQUEST, hold.direction());
        assertEquals(
                new FrameEffect(
                        FrameEffect.Action.HOLD,
                        new FrameEffect.FrameFilter("AlterPartition", 2, 0, "", ""),
                        Duration.ZERO),
                hold.effect());
        LinkFault delay = (LinkFault) scenario.faults().get(1).fault();
        assertEquals(Direction.RESPONSE, delay.direction());
        assertEquals(
                FrameEffect.delay(
                        new FrameEffect.FrameFilter("Fetch", 1, 1, "c", "orders-0", "", 5),
                        new Delay(Duration.ofSeconds(2), Duration.ofSeconds(1))),
                delay.effect());
        assertEquals(scenario.faults(), parse(ScenarioWriter.text(scenario)).faults());
    }

    private static Fault fault(String fault) {
        return parse("name: x\nfaults: [{at: 1s, " + fault + "}]")
                .faults()
                .get(0)
                .fault();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kill: [broker-1, controller-101]                | kill: [1, 101]
            pause: not(broker-2)                            | pause: not(2)
            bridge: {node: broker-1, sides: [[broker-2], [3]]} | bridge: {node: 1, sides: [[2], [3]]}
            cut: 2-to-1                                     | cut: 2>1
            cut: broker-2-to-controller-101                 | cut: 2>101
            cut: client-to-leader(orders-0)                 | cut: {from: client, to: leader(orders-0)}
            cut: coordinator(a-to-b)-to-coordinator(b-to-a) | cut: {from: coordinator(a-to-b), to: coordinator(b-to-a)}
            cut: 1-to-s3                                    | cut: {from: 1, to: service(s3)}
            """)
    void acceptsTheNamesThatSunderPrints(String printed, String plain) {
        assertEquals(fault(plain), fault(printed));
    }

    @Test
    void acceptsTheNameOfABrokerOutsideFaultsToo() {
        String text = """
                name: x
                properties: {num.io.threads@%2: 4}
                topics: [{name: a, replicas: [[%3, %1, %2]]}]
                faults: [{when: {lag: {partition: a-0, over: 5, replica: %2}}, kill: 1}]
                """;

        assertEquals(parse(text.replace("%", "")), parse(text.replace("%", "broker-")));
    }

    @Test
    void readsPartitionsOfEveryShape() {
        ById one = new ById(1);
        assertEquals(
                new NetworkPartitionFault(
                        NetworkPartitionFault.Shape.ISOLATE,
                        one,
                        new Stall(),
                        false,
                        NetworkPartitionFault.Flow.IN,
                        LinkGroup.NODES),
                fault("isolate: {node: 1, direction: in}"));
        assertEquals(
                new NetworkPartitionFault(
                        NetworkPartitionFault.Shape.HALVES,
                        one,
                        new Blackhole(),
                        false,
                        NetworkPartitionFault.Flow.OUT,
                        LinkGroup.FETCH),
                fault("halves: {side: 1, effect: blackhole, direction: out, links: fetch}"));
        assertEquals(
                new BridgeFault(
                        new Selector.ByClusterRole(Selector.ClusterRole.ANY),
                        Optional.empty(),
                        new Stall(),
                        LinkGroup.NODES),
                fault("bridge: any"));
        assertEquals(
                new BridgeFault(
                        one,
                        Optional.of(new BridgeFault.Sides(List.of(2), List.of(3, 101))),
                        new Stall(),
                        LinkGroup.NODES),
                fault("bridge: {node: 1, sides: [[2], [3, 101]]}"));
        assertEquals(fault("bridge: any"), fault("bridge: {}"));
        assertEquals(new MajorityRingFault(List.of(), new Stall(), LinkGroup.NODES), fault("majority-ring: {}"));
        assertEquals(
                new MajorityRingFault(List.of(2, 101, 1), new Stall(), LinkGroup.NODES),
                fault("majority-ring: {order: [2, 101, 1]}"));
        assertEquals(
                new LinkFault(
                        new Blackhole(),
                        Direction.REQUEST,
                        new LinkFault.OfGroup(LinkGroup.CONTROLLER, Optional.of(one))),
                fault("blackhole: {links: controller, node: 1, direction: request}"));
    }

    @Test
    void readsFaultsThatWaitForEvents() {
        List<FaultSpec> faults = parse("""
                        name: x
                        faults:
                          - {id: f1, when: {isr-shrunk: orders-0}, within: 20s, kill: 1}
                          - {id: f2, after: f1, kill: 1}
                          - {id: f3, after: {fault: f1, delay: 2s}, kill: 1}
                          - {id: f4, when: {acked: 500}, kill: 1}
                          - {id: f5, when: {leader-changed: orders-0}, not-before: 12s, optional: true, kill: 1}
                        """).faults();

        assertEquals(
                List.of(
                        new Anchor.On(
                                new PartitionCondition.IsrShrunk("orders-0"), Duration.ZERO, Duration.ofSeconds(20)),
                        new Anchor.On(
                                new Condition.Reached(Condition.Stage.HEALED, "f1"),
                                Duration.ZERO,
                                Duration.ofSeconds(45)),
                        new Anchor.On(
                                new Condition.Reached(Condition.Stage.HEALED, "f1"),
                                Duration.ofSeconds(2),
                                Duration.ofSeconds(45)),
                        new Anchor.On(new Condition.Acked(500), Duration.ZERO, Duration.ofSeconds(45)),
                        new Anchor.On(
                                new PartitionCondition.LeaderChanged("orders-0"),
                                Duration.ofSeconds(12),
                                Duration.ZERO,
                                Duration.ofSeconds(45))),
                faults.stream().map(FaultSpec::anchor).toList());
        assertEquals(
                List.of(false, false, false, false, true),
                faults.stream().map(FaultSpec::optional).toList());
    }

    @Test
    void leavesOutWhatWaitsForAFaultThatIsTooLate() {
        List<FaultSpec> faults = parse("""
                        name: x
                        faults:
                          - {id: third, after: second, kill: 1}
                          - {id: second, after: first, kill: 1}
                          - {id: first, at: 30s, kill: 1}
                          - {id: other, at: 5s, kill: 1}
                          - {id: waits, when: {acked: 1}, not-before: 10s, kill: 1}
                        """).faults();

        assertEquals(
                List.of("third", "second", "first", "waits"),
                FaultSpec.tooLate(faults, Duration.ofSeconds(10)).stream()
                        .map(FaultSpec::id)
                        .toList());
    }

    @Test
    void saysThatAFileIsMissing() {
        assertTrue(assertThrows(ScenarioException.class, () -> ScenarioFile.text(Path.of("nowhere.yaml")))
                .getMessage()
                .contains("nowhere.yaml: there is no such file"));
    }

    @Test
    void acceptsManyAliases() {
        String text = "name: x\nfaults: [&f {at: 1s, kill: 1}" + ", *f".repeat(200) + "]";

        assertEquals(201, parse(text).faults().size());
    }

    @Test
    void limitsTheExpansionOfAliases() {
        StringBuilder billion = new StringBuilder("a0: &a0 [x]\n");
        for (int i = 1; i <= 30; i++) {
            billion.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        for (String text : List.of(billion.toString(), "faults: &f [*f]")) {
            assertEquals(
                    "s.yaml: has over a million values when its aliases are expanded",
                    assertThrows(ScenarioException.class, () -> parse(text)).getMessage());
        }
    }

    @Test
    void readsElections() {
        assertEquals(
                new ElectFault.ByType("orders-0", ElectFault.Type.UNCLEAN),
                fault("elect: {partition: orders-0, type: unclean}"));
        assertEquals(
                new ElectFault.ByType("orders-0", ElectFault.Type.PREFERRED),
                fault("elect: {partition: orders-0, type: preferred}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tests/lost-write.yaml | seed: 1     | lost-write
            a.b/KAFKA 42.v2.yml   | seed: 1     | KAFKA-42.v2
            tests/lost-write.yaml | name: other | other
            latest.yaml           | seed: 1     | unnamed
            settings of a test    | seed: 1     | unnamed
            """)
    void theNameOfTheFileIsTheDefaultName(String source, String text, String name) {
        assertThat(ScenarioFile.parse(source, text).name()).isEqualTo(name);
    }
}
