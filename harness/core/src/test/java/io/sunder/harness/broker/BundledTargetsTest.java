package io.sunder.harness.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the shipped target files for mistakes that only a run with the real broker would show. */
class BundledTargetsTest {
    static Stream<String> targets() {
        return Stream.concat(TargetFile.BUNDLED.stream(), Stream.of("../../docs/examples/my-broker.yaml"));
    }

    private static Collection<NodeRecipe> recipes(String target) {
        return Target.parse(target).file().orElseThrow().samples().values();
    }

    @ParameterizedTest
    @MethodSource("targets")
    void imagesHaveAFixedTag(String target) {
        assertThat(recipes(target).stream().flatMap(recipe -> recipe.image().stream()))
                .allMatch(image -> image.matches(".+:(?!latest$)[^/]+"));
    }

    /** Otherwise the other nodes switch to the node's bind address, which bypasses their links. */
    @ParameterizedTest
    @MethodSource("targets")
    void everyNodeWithKafkasListenersAdvertisesThem(String target) {
        for (NodeRecipe recipe : recipes(target)) {
            List<String> lines =
                    recipe.files().values().stream().flatMap(String::lines).toList();

            assertThat(lines.stream().anyMatch(line -> line.startsWith("advertised.listeners=")))
                    .isEqualTo(lines.stream().anyMatch(line -> line.startsWith("listeners=")));
        }
    }
}
