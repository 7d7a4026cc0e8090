package io.sunder.harness.scenario;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * What a scenario says about the JVMs of its nodes.
 *
 * @param heapMb the maximum heap of each node; empty if it follows from the scenario's size
 * @param options further options, which override Sunder's
 * @param jars the absolute paths of plug-ins, which follow the target's own jars on the class path
 */
public record NodeJvm(OptionalInt heapMb, List<String> options, List<Path> jars) {
    public static final NodeJvm DEFAULT = new NodeJvm(OptionalInt.empty(), List.of(), List.of());

    static final MappingSyntax SYNTAX = MappingSyntax.of(
            key(
                    "heap-mb",
                    ScalarSyntax.integer(64, 1 << 20),
                    "The maximum heap of each node. The default follows the partitions, the records and the time limit."),
            key(
                    "options",
                    new ListSyntax(ScalarSyntax.matching("-\\S+", "is not a JVM option, such as -XX:+UseG1GC"), 1),
                    "Further JVM options of each node."),
            key(
                    "jars",
                    new ListSyntax(
                            ScalarSyntax.matching("[^:\\x00]+\\.jar", "is not the name of a jar, without a colon"), 1),
                    "Jars that each node gets in addition to those of the target, such as a replica selector."));

    public NodeJvm {
        options = List.copyOf(options);
        jars = List.copyOf(jars);
    }

    static NodeJvm parse(YamlValue value) {
        Entries keys = SYNTAX.entries(value);
        return new NodeJvm(
                keys.has("heap-mb") ? OptionalInt.of(keys.integer("heap-mb")) : OptionalInt.empty(),
                keys.texts("options"),
                keys.find("jars").stream()
                        .flatMap(list -> list.list().stream())
                        .map(YamlValue::file)
                        .toList());
    }

    /** Returns a copy with secrets masked, such as the value of {@code -Djavax.net.ssl.keyStorePassword}. */
    NodeJvm withoutSecrets() {
        return new NodeJvm(heapMb, options.stream().map(SecretSettings::masked).toList(), jars);
    }

    Map<String, Object> yaml() {
        return YamlMapping.of(
                "heap-mb",
                heapMb.stream().boxed().findAny(),
                "options",
                YamlMapping.unless(List.of(), options),
                "jars",
                YamlMapping.unless(List.of(), jars.stream().map(Path::toString).toList()));
    }
}
