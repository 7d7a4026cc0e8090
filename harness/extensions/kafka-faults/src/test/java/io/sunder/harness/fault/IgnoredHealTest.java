package io.sunder.harness.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.fault.Administrator.SettingsOwner;
import io.sunder.harness.link.LinkMesh;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A heal that the cluster acknowledges but ignores fails, says what is still active, and can be repeated. */
class IgnoredHealTest {
    private final FaultFixture fixture = new FaultFixture();
    private final LinkMesh mesh = LinkMesh.embedded();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        mesh.close();
    }

    private Injection started(String fault) {
        Injection injection =
                FaultFixture.prepare(fixture.on(mesh), FaultFixture.read(fault.replace("~", directory + "/"), 1));
        injection.start();
        return injection;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            config: {topic: orders, set: {flush.messages: 1}}                 | value of [flush.messages]
            throttle-replication: {partition: orders-0, bytes-per-second: 10} | replication.throttled.rate
            reassign: {partition: orders-0, to: [3, 2, 1]}                    | still assigned to [3, 2, 1]
            reassign: {partition: orders-0, to: [2]}                          | still assigned to [2]
            clock-skew: {nodes: 2, by: 1m}                                    | broker-2 still reports
            """)
    void aHealThatTheClusterIgnoresFails(String fault, String message) {
        Injection injection = started(fault);
        fixture.administrator.ignoresChanges = true;
        fixture.cluster.clocksStick = true;
        assertThatThrownBy(injection::heal).hasMessageContaining(message);

        fixture.administrator.ignoresChanges = false;
        fixture.cluster.clocksStick = false;
        injection.heal();
        assertThat(fixture.administrator.replicas).containsExactly(1, 2, 3);
        assertThat(fixture.administrator.settings.values()).allMatch(Map::isEmpty);
    }

    @Test
    void aSettingThatAlreadyHadTheFaultsValueIsHealed() {
        fixture.administrator.change(new SettingsOwner.Topic("orders"), Map.of("flush.messages", Optional.of("1")));
        assertThatCode(started("config: {topic: orders, set: {flush.messages: 1}}")::heal)
                .doesNotThrowAnyException();
    }
}
