package io.sunder.harness.fault.link;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.FakeAdministrator;
import io.sunder.harness.fault.FakeCluster;
import io.sunder.harness.fault.FakeRoles;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultFixture;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.PauseFault;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.histories.history.event.FaultEffects;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which links and nodes a fault affects, on a real mesh of sockets. */
class FaultContextTest {
    private static final List<String> NODES = List.of("1", "2", "3", "101");

    private final FakeCluster cluster = new FakeCluster();
    private final FakeRoles roles = new FakeRoles();
    private final LinkMesh mesh = LinkMesh.embedded();
    private ServerSocket server = open();

    private static ServerSocket open() {
        try {
            return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @BeforeEach
    void addLinks() {
        roles.isr = List.of(1, 3);
        InetSocketAddress upstream = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort());
        InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        List<LinkEndpoint> endpoints = new ArrayList<>();
        for (String to : NODES) {
            for (String from : NODES) {
                if (!from.equals(to) && !from.equals("101")) {
                    endpoints.add(new LinkEndpoint(new LinkId(from, to), free, upstream));
                }
            }
            if (!to.equals("101")) {
                endpoints.add(new LinkEndpoint(new LinkId("client", to), free, upstream));
            }
        }
        mesh.add(endpoints);
    }

    @AfterEach
    void close() throws IOException {
        mesh.close();
        server.close();
    }

    private final FakeAdministrator administrator = new FakeAdministrator();

    private Prepared prepared(Fault fault, int seed) {
        return new FaultContext(cluster, mesh, roles, administrator)
                .prepare(fault, () -> new SplittableRandom(seed))
                .orElseThrow();
    }

    private Injection build(String fault) {
        return prepared(FaultFixture.read(fault, 1), 1).injection();
    }

    private Fault settled(String fault) {
        return prepared(FaultFixture.read(fault, 1), 1).fault();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            cut: 2>1                                               | 2>1
            cut: 2>101                                             | 2>101
            cut: client>3                                          | client>3
            cut: {from: client, to: leader(orders-0)}              | client>1
            cut: {from: followers(orders-0), to: leader(orders-0)} | 2>1 3>1
            cut: {from: isr-follower(orders-0), to: [1, controller]}| 3>1 3>101
            isolate: leader(orders-0)                              | 1>101 1>2 1>3 2>1 3>1
            isolate: {node: 1, clients: true}                      | 1>101 1>2 1>3 2>1 3>1 client>1
            halves: [1, 2]                                         | 1>101 1>3 2>101 2>3 3>1 3>2
            stop: leader(orders-0)                                 | broker-1
            rolling-restart: [3, leader(orders-0)]                 | broker-3 broker-1
            upgrade: kafka:4.4.0                                   | controller-101 broker-1 broker-2 broker-3
            isolate: {node: 1, links: client}                      | client>1
            isolate: {node: 1, links: fetch}                       | 1>2 1>3 2>1 3>1
            isolate: {node: 1, links: controller}                  | 1>101
            halves: {side: 1, links: fetch}                        | 1>2 1>3 2>1 3>1
            bridge: 1                                              | 2>3 3>101 3>2
            bridge: {node: 1, links: fetch}                        | 2>3 3>2
            bridge: controller                                     | 1>2 1>3 2>1 3>1
            bridge: {node: 1, sides: [[2], [3]], links: fetch}     | 2>3 3>2
            bridge: {node: 1, sides: [[2, 3], [101]]}              | 2>101 3>101
            delay: {links: fetch, latency: 1ms}                    | 1>2 1>3 2>1 2>3 3>1 3>2
            cut: {links: controller}                               | 1>101 2>101 3>101
            stall: {links: client}                                 | client>1 client>2 client>3
            cut: {links: fetch, node: leader(orders-0)}            | 1>2 1>3 2>1 3>1
            hold: {links: controller, api: AlterPartition, message: request} | 1>101 2>101 3>101
            cut: {from: coordinator(g), to: txn-coordinator(t)}    | 2>3
            kill: leader(orders-0)                                 | broker-1
            pause: [2, controller]                                 | broker-2 controller-101
            elect: {partition: orders-0, leader: 2}                | broker-2
            """)
    void hitsExactlyTheTargets(String fault, String targets) {
        assertEquals(targets, String.join(" ", build(fault).targets()));
    }

    /** Describes the affected directions, such as {@code 1>2 request}. */
    private static String ways(Injection fault) {
        return ((LinkInjection) fault)
                .links().entrySet().stream()
                        .map(link ->
                                link.getKey() + " " + link.getValue().name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(", "));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            isolate: {node: 1, links: fetch, direction: in}  | 1>2 response, 1>3 response, 2>1 request, 3>1 request
            isolate: {node: 1, links: fetch, direction: out} | 1>2 request, 1>3 request, 2>1 response, 3>1 response
            isolate: {node: 1, links: fetch}                 | 1>2 both, 1>3 both, 2>1 both, 3>1 both
            halves: {side: 1, other: 2}                      | 1>2 both, 2>1 both
            halves: {side: 1, other: [2, controller], direction: in} | 1>101 response, 1>2 response, 2>1 request
            halves: {side: controller, direction: out}       | 1>101 response, 2>101 response, 3>101 response
            cut: {links: controller, direction: response}    | 1>101 response, 2>101 response, 3>101 response
            """)
    void affectsOnlyTheSpecifiedDirection(String fault, String ways) {
        assertEquals(ways, ways(build(fault)));
    }

    @Test
    void inARingOfThreeEachBrokerReceivesFromOneOther() {
        String ways = ways(build("majority-ring: {links: fetch}"));
        Set<String> oneRound = Set.of(
                "1>2 response, 1>3 request, 2>1 request, 2>3 response, 3>1 response, 3>2 request",
                "1>2 request, 1>3 response, 2>1 response, 2>3 request, 3>1 request, 3>2 response");
        assertTrue(oneRound.contains(ways), ways);
    }

    @Test
    void aPreparedFaultHasItsRolesResolved() {
        assertEquals(new KillFault(Selector.of(List.of(2, 3))), settled("kill: followers(orders-0)"));
        assertEquals(new PauseFault(new Selector.ById(1)), settled("pause: leader(orders-0)"));
    }

    /** A replay must not depend on new random choices. */
    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"bridge: any", "majority-ring: {links: fetch}", "majority-ring: {}"})
    void aPreparedFaultKeepsItsRandomShape(String fault) {
        Prepared drawn = prepared(FaultFixture.read(fault, 1), 1);
        for (int seed = 2; seed < 12; seed++) {
            Injection again = prepared(drawn.fault(), seed).injection();
            assertEquals(drawn.injection().targets(), again.targets());
            assertEquals(ways(drawn.injection()), ways(again));
        }
    }

    @Test
    void anElectionIsWitnessedByTheControllersResponse() {
        Injection fault = build("elect: {partition: orders-0, leader: isr-follower(orders-0)}");
        assertTrue(fault.witness().isEmpty());
        fault.start();
        fault.heal();
        assertEquals(List.of(3, 1, 2), administrator.replicas);
        assertEquals(List.of("preferred orders-0"), administrator.elections);
        assertEquals(Optional.of("the controller elected broker-3 leader of orders-0"), fault.witness());
    }

    @Test
    void aRefusedElectionHasNoWitness() {
        administrator.trouble = Optional.of(new IllegalStateException("2 is not in the ISR"));
        Injection fault = build("elect: {partition: orders-0, leader: 2}");
        assertThrows(IllegalStateException.class, fault::start);
        fault.heal();
        assertTrue(fault.witness().isEmpty());
    }

    @Test
    void aStalledLinkIsAWitnessedFaultOnlyOnceBytesAreHeld() throws IOException {
        Injection stall = build("stall: {link: 2>1, direction: request}");
        try (Socket client = connect("2", "1");
                Socket accepted = server.accept()) {
            stall.start();
            assertTrue(stall.witness().isEmpty());
            client.getOutputStream().write(new byte[] {1, 2, 3});

            await().atMost(60, SECONDS).until(() -> stall.witness().isPresent());
            assertEquals(0, accepted.getInputStream().available());
            stall.heal();
            stall.heal();
            InputStream in = accepted.getInputStream();
            assertEquals(List.of(1, 2, 3), List.of(in.read(), in.read(), in.read()));
        }
    }

    private Socket connect(String from, String to) throws IOException {
        InetSocketAddress link = mesh.endpoint(new LinkId(from, to)).listen();
        return new Socket(link.getAddress(), link.getPort());
    }

    @Test
    void killsAndStartsAgain() {
        Injection kill = build("kill: 2");
        kill.start();

        assertEquals(NodeState.STOPPED, cluster.state(2));
        assertTrue(kill.witness().isPresent());
        kill.heal();
        assertEquals(NodeState.RUNNING, cluster.state(2));
    }

    /** The signal was sent, but waiting for its effect failed. */
    @ParameterizedTest
    @ValueSource(strings = {"kill", "pause"})
    void aNodeIsRestoredEvenIfTheSignalTimedOut(String kind) {
        cluster.afterSignal = () -> {
            throw new IllegalStateException("no sign of it within 5 s");
        };
        Injection fault = build(kind + ": 2");
        assertThrows(IllegalStateException.class, fault::start);
        fault.heal();
        assertEquals(NodeState.RUNNING, cluster.state(2));
    }

    @Test
    void cannotKillAStoppedNode() {
        cluster.node(2).kill();

        Injection second = build("kill: 2");
        assertThrows(FaultException.class, second::start);
        assertTrue(second.witness().isEmpty(), "another fault killed the node");
        second.heal();
        assertEquals(NodeState.STOPPED, cluster.state(2));
    }

    @Test
    void pausesAndResumes() {
        Injection pause = build("pause: 2");
        pause.start();

        assertEquals(NodeState.PAUSED, cluster.state(2));
        assertTrue(pause.witness().isPresent());
        pause.heal();
        assertEquals(NodeState.RUNNING, cluster.state(2));
    }

    @Test
    void doesNotResumeANodeThatWasKilledWhilePaused() {
        Injection pause = build("pause: 2");
        pause.start();
        cluster.node(2).kill();
        pause.heal();

        assertEquals(NodeState.STOPPED, cluster.state(2));
    }

    @Test
    void anInjectionWithAnUndeclaredEffectIsRefused() {
        Fault kill = FaultFixture.read("kill: 1", 1);
        Fault understated = (Fault) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Fault.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "declaration" -> Declaration.confined(PossibleEffects.of(FaultEffects.Effect.PAUSE));
                    case "mapSelectors", "resolve" -> self;
                    default -> method.invoke(kill, arguments);
                });
        FaultException refusal = assertThrows(
                FaultException.class,
                () -> FaultFixture.prepare(new FaultContext(cluster, mesh, roles, administrator), understated));
        assertEquals("kill has the effect CRASH, which its declaration lacks", refusal.getMessage());
    }
}
