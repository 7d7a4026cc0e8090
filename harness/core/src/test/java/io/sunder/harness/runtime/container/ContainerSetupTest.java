package io.sunder.harness.runtime.container;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ContainerSetupTest {
    private static String script(String target, String userOption, boolean clocked) {
        NodeLayout place = new NodeLayout(Node.broker(1), "/data", "10.0.0.2", List.of(), List.of(), 1);
        JvmTarget program = JvmTarget.parse(target);
        return ContainerSetup.script(
                program, place, program.formatArguments(place, Map.of(), "abc"), List.of(userOption), clocked);
    }

    @Test
    void theBuiltInBrokerIsStartedWithoutFormatting() {
        String script = script("target-broker", "-Xmx64m", false);
        assertTrue(script.contains(" -Xms48m -Xmx96m "), script);
        assertTrue(script.contains("\"$1\"/*.jar"), script);
        assertTrue(
                script.endsWith(
                        " io.sunder.broker.TargetBroker /var/lib/sunder/server.properties /var/lib/sunder/data\n"),
                script);
    }

    @Test
    void startsKafkaByItsMainClassWithEveryWordQuoted() {
        String script = script("kafka", "-Dname=it's; rm x", false);
        assertTrue(script.contains(" '-Dname=it'\\''s; rm x' -cp "), script);
        assertTrue(
                script.contains(" kafka.Kafka /var/lib/sunder/server.properties /var/lib/sunder/data --cluster-id "),
                script);
    }

    @Test
    void aNodeWithAnAdjustableClockReportsItsTime() {
        assertTrue(script("kafka", "-Xmx64m", true).contains(" -Dsunder.node.clock="));
        assertFalse(script("kafka", "-Xmx64m", false).contains(" -Dsunder.node.clock="));
    }
}
