package io.sunder.harness.scenario;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * What a scenario says about the JVMs of its nodes.
 *
 * @param heapMb the maximum heap of each node; empty if it follows from the scenario's size
 * @param options further options, which override Sunder's
 */
public record NodeJvm(OptionalInt heapMb, List<String> options) {
    public static final NodeJvm DEFAULT = new NodeJvm(OptionalInt.empty(), List.of());

    static final MappingSyntax SYNTAX = MappingSyntax.of(
            key(
                    "heap-mb",
                    ScalarSyntax.integer(64, 1 << 20),
                    "The maximum heap of each node. The default follows the partitions, the records and the time limit."),
            key(
                    "options",
                    new ListSyntax(ScalarSyntax.matching("-\\S+", "is not a JVM option, such as -XX:+UseG1GC"), 1),
                    "Further JVM options of each node."));

    public NodeJvm {
        options = List.copyOf(options);
    }

    static NodeJvm parse(YamlValue value) {
        Entries keys = SYNTAX.entries(value);
        return new NodeJvm(
                keys.has("heap-mb") ? OptionalInt.of(keys.integer("heap-mb")) : OptionalInt.empty(),
                keys.find("options").stream()
                        .flatMap(list -> list.list().stream())
                        .map(YamlValue::text)
                        .toList());
    }

    /** Returns a copy with secrets masked, such as the value of {@code -Djavax.net.ssl.keyStorePassword}. */
    NodeJvm withoutSecrets() {
        return new NodeJvm(heapMb, options.stream().map(SecretSettings::masked).toList());
    }

    Map<String, Object> yaml() {
        return YamlMapping.of(
                "heap-mb", heapMb.stream().boxed().findAny(), "options", YamlMapping.unless(List.of(), options));
    }
}
