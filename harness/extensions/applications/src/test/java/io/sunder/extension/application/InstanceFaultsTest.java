package io.sunder.extension.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.extension.application.deployment.ApplicationInstance;
import io.sunder.extension.application.deployment.Deployments;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultFixture;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.InstanceSelector;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkIds;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.history.InstanceNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class InstanceFaultsTest {
    private static final String AT_COMMIT = "when: {event: {is: request, api: OffsetCommit, sender: instance(any)}}";

    private static Scenario scenario(String more) {
        return ScenarioFile.parse(
                "s",
                "{name: s, time-limit: 5m, workload: {name: application, command: a, instances: 2, reads: orders,"
                        + " writes: out, guarantee: at-least-once}, " + more + "}");
    }

    private static Fault read(String fault) {
        return scenario("faults: [{at: 1s, " + fault + "}]").faults().get(0).fault();
    }

    @ParameterizedTest
    @CsvSource({"kill, was killed", "pause, was paused", "stop, exited with status 143"})
    void aFaultChangesOneInstanceUntilItsHeal(String kind, String witness, @TempDir Path directory) {
        var environment = Deployments.environment("command: exec sleep 600, instances: 2", directory, number -> 1);
        try (LinkMesh mesh = LinkMesh.embedded();
                var instances = Deployments.start(environment, (one, change) -> {})) {
            FaultContext context = new FaultFixture().on(mesh).withInstances(instances::all);
            Injection injection = FaultFixture.prepare(context, read(kind + ": instance(2)"));

            injection.start();
            assertThat(instances.get(1).state()).isEqualTo(ApplicationInstance.State.RUNNING);
            assertThat(instances.get(2).state()).isNotEqualTo(ApplicationInstance.State.RUNNING);
            assertThat(InstanceSelector.candidates(instances.all())).containsExactly(InstanceNames.id(1));
            injection.heal();

            assertThat(instances.get(2).state()).isEqualTo(ApplicationInstance.State.RUNNING);
            assertThat(injection.witness().orElseThrow())
                    .startsWith("instance-2")
                    .contains(witness);
            assertThat(injection.effects().json()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cut: instance(2)-to-1                       | instance-2>1                           | {}",
                "cut: {links: client, node: instance(1)}     | instance-1>1                           | {}",
                "cut: client-to-1                            | client>1 instance-1>1 instance-2>1     | {partition=[client>1]}",
                "isolate: {node: 1, clients: true}           | 2>1 client>1 instance-1>1 instance-2>1 | {partition=[2>1, client>1]}",
                "isolate: 1                                  | 2>1                                    | {partition=[2>1]}"
            })
    void theLinksOfInstancesAreClientLinksThatExcuseNothing(String fault, String targets, String effects) {
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (LinkMesh mesh = LinkMesh.embedded()) {
            mesh.add(Stream.of("2>1", "client>1", "instance-1>1", "instance-2>1")
                    .map(link -> new LinkEndpoint(LinkIds.parse(link), any, new InetSocketAddress(any.getAddress(), 1)))
                    .toList());

            Injection injection = FaultFixture.prepare(new FaultFixture().on(mesh), read(fault));

            assertThat(String.join(" ", injection.targets())).isEqualTo(targets);
            assertThat(injection.effects()).hasToString(effects);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "at: 1s, kill: instance(3)                         | there is no instance(3); the workload's 'instances' is 2",
                "at: 1s, kill: instance-1                          | is written instance(1)",
                "at: 1s, wipe: instance(1)                         | 'instance(1)' is not a node",
                "at: 1s, cut: {from: 1, to: instance(1)}           | 'instance(1)' is not a node",
                "at: 1s, kill: [1, instance(1)]                    | need separate faults",
                "at: 1s, kill: instance(1), until: recovered       | only to faults that terminate nodes",
                "at: 1s, cut: {from: instance(1), to: 1}, until: recovered | only to faults that terminate nodes",
                "when: {event: {is: request, receiver: instance(1)}}, kill: 1 | only the 'sender' of a request",
                AT_COMMIT + ", wipe: event(sender)                 | wipe cannot be injected"
            })
    void anImpossibleFaultIsRejected(String fault, String error) {
        assertThatThrownBy(() -> scenario("faults: [{" + fault + "}]")).hasMessageContaining(error);
    }

    @Test
    void instancesNeedTheWorkload() {
        for (String faults : List.of("faults: [{at: 1s, kill: instance(any)}]", "nemesis: {kinds: instance}")) {
            assertThatThrownBy(() -> ScenarioFile.parse("s", "{name: s, " + faults + "}")
                            .withRandomFaults(new SplittableRandom(1)))
                    .hasMessageContaining("the workload 'application'");
        }
    }

    @Test
    void randomFaultsAreReadAsTheyWereWritten() {
        Scenario drawn = scenario("nemesis: {kinds: instance}").withRandomFaults(new SplittableRandom(1));
        String text = ScenarioWriter.text(drawn);

        assertThat(text).contains("event(sender)", "event(receiver)", "instance(any)", "blackhole");
        assertThat(ScenarioWriter.text(ScenarioFile.parse("s", text))).isEqualTo(text);
    }

    /**
     * The worker drops the marker by which Sunder finds the processes of an instance, as one that a daemon starts lacks
     * it.
     */
    @ParameterizedTest
    @ValueSource(strings = {"kill", "pause", "stop"})
    void aFaultHasNoWitnessIfAnotherProcessKeepsTheConnections(String kind, @TempDir Path directory)
            throws IOException {
        try (ServerSocket link = new ServerSocket(0);
                LinkMesh mesh = LinkMesh.embedded()) {
            String worker = "[ -e once ] || { touch once; (env -i perl -MPOSIX -e 'setsid; exec @ARGV' "
                    + "bash -c 'read -r < /dev/tcp/127.0.0.1/"
                    + link.getLocalPort() + "' &); }; exec sleep 600";
            link.setSoTimeout(30_000);
            try (var instances = Deployments.start(
                            Deployments.environment(
                                    Deployments.command(worker), directory, number -> link.getLocalPort()),
                            (one, change) -> {});
                    Socket connection = link.accept()) {
                Injection injection = FaultFixture.prepare(
                        new FaultFixture().on(mesh).withInstances(instances::all), read(kind + ": instance(1)"));
                injection.start();
                injection.heal();

                assertThat(connection.isConnected()).isTrue();
                assertThat(injection.witness()).isEmpty();
                assertThat(injection.whyNoWitness().orElseThrow()).contains("another process still holds 1 connection");
            }
        }
    }
}
