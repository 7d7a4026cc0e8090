package io.sunder.harness.io.yaml;

import io.sunder.harness.error.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Parses YAML text into trees of nodes, and rejects a text that is malformed, too large or nested too deeply. */
final class YamlParser {
    private static final int MAX_CODE_POINTS = 4 * 1024 * 1024;
    private static final int MAX_VALUES = 1_000_000;

    private YamlParser() {}

    static List<Node> compose(
            String source, String path, boolean withPositions, Function<Compose, Iterable<Node>> reading) {
        LoadSettings settings = LoadSettings.builder()
                .setUseMarks(withPositions)
                .setLabel(source)
                .setAllowDuplicateKeys(false)
                .setMaxAliasesForCollections(Integer.MAX_VALUE) // their expansion is limited instead
                .setCodePointLimit(MAX_CODE_POINTS)
                .setBufferSize(1 << 16) // the parser copies all of a long value for each buffer
                .build();
        try {
            List<Node> roots = new ArrayList<>();
            reading.apply(new Compose(settings)).forEach(roots::add);
            requireLimitedExpansion(source, roots);
            return roots;
        } catch (StackOverflowError e) { // the parser recurses for each nesting level
            throw new ScenarioException(source, "is nested too deeply for a " + path);
        } catch (MarkedYamlEngineException e) {
            int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(0);
            int column = e.getProblemMark().map(mark -> mark.getColumn() + 1).orElse(0);
            // What looks like an alias may be a password that begins with an asterisk.
            String problem = String.valueOf(e.getProblem()).replaceFirst("(undefined alias) .*", "$1");
            throw new ScenarioException(source, line, column, "not YAML: " + problem);
        } catch (YamlEngineException e) {
            throw new ScenarioException(source, "not YAML: " + e.getMessage());
        }
    }

    /** A few aliases can stand for billions of values, or for the collection that contains them. */
    private static void requireLimitedExpansion(String source, List<Node> roots) {
        List<Node> expanded = new ArrayList<>(roots);
        for (int i = 0; i < expanded.size(); i++) {
            if (expanded.get(i) instanceof SequenceNode sequence) {
                expanded.addAll(sequence.getValue());
            } else if (expanded.get(i) instanceof MappingNode mapping) {
                mapping.getValue().forEach(entry -> expanded.add(entry.getValueNode()));
            }
            if (expanded.size() > MAX_VALUES) {
                throw new ScenarioException(source, "has over a million values when its aliases are expanded");
            }
        }
    }
}
