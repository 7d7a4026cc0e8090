package io.sunder.harness.broker;

import io.sunder.harness.io.files.ClusterException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Reads the names of the settings that a build of Kafka and its plug-ins define: the string constants of the classes
 * that use {@code ConfigDef}. The classes are not loaded, because checking a scenario must not execute its target.
 *
 * <p>Kafka computes some names at run time, such as {@code log.retention.ms}. Those of the default version are therefore
 * always included, and so is the broker's name of each topic setting that the default version lacks.
 */
final class DefinedSettings {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(\\.[a-z0-9]+)+");
    private static final String CONFIG_DEF = "/ConfigDef";

    private static final String TOPIC_CONFIG = "/TopicConfig.class";

    private DefinedSettings() {}

    /** Returns the names in some jars, or throws {@link ClusterException} if one cannot be read. */
    static Set<String> in(List<Path> jars) {
        Set<String> names = new HashSet<>(KafkaDefinitions.BROKER.names());
        jars.forEach(jar -> names.addAll(ClusterException.wrapIo(jar + " cannot be read", () -> in(jar))));
        // The same jars define the settings of topics and clients, which have no effect on a broker.
        for (KafkaDefinitions other :
                List.of(KafkaDefinitions.TOPIC, KafkaDefinitions.PRODUCER, KafkaDefinitions.CONSUMER)) {
            names.removeIf(name -> other.names().contains(name)
                    && !KafkaDefinitions.BROKER.names().contains(name));
        }
        return names;
    }

    private static Set<String> in(Path jar) throws IOException {
        Set<String> names = new HashSet<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!entry.getName().endsWith(".class")) {
                    continue;
                }
                try (DataInputStream in = new DataInputStream(new BufferedInputStream(zip.getInputStream(entry)))) {
                    List<String> constants = textConstants(in);
                    if (constants.stream().anyMatch(text -> text.endsWith(CONFIG_DEF))) {
                        constants.stream().filter(NAME.asMatchPredicate()).forEach(names::add);
                    } else if (entry.getName().endsWith(TOPIC_CONFIG)) {
                        constants.stream()
                                .filter(NAME.asMatchPredicate())
                                .filter(name -> !KafkaDefinitions.TOPIC.names().contains(name))
                                .forEach(name -> names.add("log." + name));
                    }
                }
            }
        }
        return names;
    }

    /** Returns the text entries of a class file's constant pool (The Java Virtual Machine Specification, 4.4). */
    private static List<String> textConstants(DataInputStream in) throws IOException {
        in.skipNBytes(Integer.BYTES + 2 * Short.BYTES); // magic number and version
        List<String> texts = new ArrayList<>();
        int remaining = in.readUnsignedShort() - 1;
        while (remaining > 0) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> texts.add(in.readUTF());
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> in.skipNBytes(8);
                default -> throw new IOException("a class has a constant of the unknown type " + tag);
            }
            remaining -= tag == 5 || tag == 6 ? 2 : 1; // a long or a double takes two entries
        }
        return texts;
    }
}
