package io.sunder.harness.broker;

import io.sunder.harness.error.ClusterException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the names of the settings that a build of Kafka and its plug-ins define: the string constants of the classes
 * that use {@code ConfigDef}. The classes are not loaded, because checking a scenario must not execute its target.
 *
 * <p>Kafka computes some names at run time, such as {@code log.retention.ms}. Those of the default version are
 * therefore always included, and so is the broker's name of each topic setting that the default version lacks.
 */
final class DefinedSettings {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(\\.[a-z0-9]+)+");
    private static final String CONFIG_DEF = "/ConfigDef";

    private static final String TOPIC_CONFIG = "/TopicConfig.class";

    private DefinedSettings() {}

    /** Returns the names in some jars, or throws {@link ClusterException} if one cannot be read. */
    static Set<String> in(List<Path> jars) {
        Set<String> names = new HashSet<>(KafkaDefinitions.BROKER.names());
        jars.forEach(jar -> ClassConstants.forEach(jar, (file, constants) -> addNames(file, constants, names)));
        // The same jars define the settings of topics and clients, which have no effect on a broker.
        for (KafkaDefinitions other :
                List.of(KafkaDefinitions.TOPIC, KafkaDefinitions.PRODUCER, KafkaDefinitions.CONSUMER)) {
            names.removeIf(name -> other.names().contains(name)
                    && !KafkaDefinitions.BROKER.names().contains(name));
        }
        return names;
    }

    private static void addNames(String classFile, List<String> constants, Set<String> names) {
        if (constants.stream().anyMatch(text -> text.endsWith(CONFIG_DEF))) {
            constants.stream().filter(NAME.asMatchPredicate()).forEach(names::add);
        } else if (classFile.endsWith(TOPIC_CONFIG)) {
            constants.stream()
                    .filter(NAME.asMatchPredicate())
                    .filter(name -> !KafkaDefinitions.TOPIC.names().contains(name))
                    .forEach(name -> names.add("log." + name));
        }
    }
}
