package io.sunder.extension.assess.input;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/**
 * The text of a file, or of a block in a file.
 *
 * @param name the file name that its reader sees, such as {@code server.properties}
 * @param source the file in messages
 * @param firstLine the line of {@code source} at which the text begins
 */
record InputText(String name, String source, int firstLine, String text) {

    private static final int MAX_PROFILES = 100;

    /** Reads a file that the user has named. Tolerates bytes that are not UTF-8, as in the comments of properties. */
    static InputText read(Path file) {
        try {
            String text = TextFile.readAnyBytes(file, TextFile.MAX_BYTES);
            return new InputText(String.valueOf(file.getFileName()), file.toString(), 1, text);
        } catch (HistoryException e) {
            throw new ScenarioException(file.toString(), e.reason());
        }
    }

    /** Returns the real path of a file that an input names, unless it is missing or outside the input's folder. */
    static Optional<Path> locate(Path input, String path) {
        try {
            Path folder =
                    Objects.requireNonNull(input.toAbsolutePath().getParent()).toRealPath();
            return Optional.of(folder.resolve(path).toRealPath()).filter(real -> real.startsWith(folder));
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Reads a file that an input names, if it is a regular file of a bounded size in the input's folder. */
    static Optional<InputText> namedBy(Path input, DeclaredSetting path, String name) {
        return locate(input, path.value())
                .filter(real -> Files.isRegularFile(real)
                        && Files.isReadable(real)
                        && real.toFile().length() <= TextFile.MAX_BYTES)
                .map(real -> new InputText(
                        name,
                        path.isFromVariable()
                                ? "the file named at " + path.origin()
                                : input.resolveSibling(path.value()).normalize().toString(),
                        1,
                        read(real).text));
    }

    /** Returns a text at the place of a value of YAML. That of a block begins in the line after its key. */
    static InputText of(String name, YamlValue value, String text) {
        int line = Integer.parseInt(value.location().substring(value.source().length() + 1));
        return new InputText(name, value.source(), line + (text.contains("\n") ? 1 : 0), text);
    }

    String origin() {
        return source + ":" + firstLine;
    }

    /** Returns the lines that are neither blank nor comments. One that ends in a backslash includes the next. */
    List<DeclaredSetting> lines() {
        List<DeclaredSetting> joined = new ArrayList<>();
        List<String> lines = text.lines().toList();
        int next = 0;
        while (next < lines.size()) {
            int first = next++;
            if (!lines.get(first).isBlank() && !lines.get(first).stripLeading().startsWith("#")) {
                while (next < lines.size() && isContinued(lines.get(next - 1))) {
                    next++;
                }
                joined.add(new DeclaredSetting(
                        String.join("\n", lines.subList(first, next)), source + ":" + (firstLine + first)));
            }
        }
        return joined;
    }

    private static boolean isContinued(String line) {
        return (line.length() - line.replaceFirst("(?<!\\\\)\\\\++$", "").length()) % 2 == 1;
    }

    /** Returns the properties in the text, each with its line. The last one of a name counts, as in Kafka. */
    Map<String, DeclaredSetting> properties() {
        Map<String, DeclaredSetting> settings = new LinkedHashMap<>();
        for (DeclaredSetting line : lines()) {
            Properties one = new Properties();
            try {
                one.load(new StringReader(line.value()));
            } catch (IOException | IllegalArgumentException e) {
                throw line.error("not a property: " + e.getMessage());
            }
            one.stringPropertyNames().forEach(key -> settings.put(key, line.withValue(one.getProperty(key))));
        }
        return settings;
    }

    /** Returns the properties between the lines {@code #---}, with which Spring Boot separates profiles. */
    List<Map<String, DeclaredSetting>> profiles() {
        List<Map<String, DeclaredSetting>> profiles = new ArrayList<>();
        int line = firstLine;
        for (String part : text.split("(?m)^(?=[#!]---\\s*$)", MAX_PROFILES)) {
            profiles.add(new InputText(name, source, line, part).properties());
            line += Math.toIntExact(part.lines().count());
        }
        return profiles;
    }

    /** Returns the documents of YAML in the text that are not empty. */
    List<YamlValue> documents() {
        return YamlValue.parseAll(source, "\n".repeat(firstLine - 1) + text).stream()
                .filter(document -> !YamlPath.isNull(document))
                .toList();
    }
}
