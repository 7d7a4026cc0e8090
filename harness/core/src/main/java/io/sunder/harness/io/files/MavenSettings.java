package io.sunder.harness.io.files;

import eu.maveniverse.maven.mima.context.ContextOverrides;
import io.sunder.harness.error.ClusterException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings that the user's {@code mvn} takes from its installation and its environment variables. */
final class MavenSettings {
    /** An option and its value, as in {@code -s FILE}, {@code -sFILE} or {@code --settings=FILE}. */
    private static final Pattern OPTION = Pattern.compile(
            "(?<!\\S)(-s|--settings|-gs|--global-settings|-P|--activate-profiles|-D|--define)(?:=|\\s*)(\\S+)");

    private static final Pattern OFFLINE = Pattern.compile("(?<!\\S)(-o|--offline)(?!\\S)");

    private MavenSettings() {}

    /** Ignores options that do not affect downloads. Throws {@link ClusterException} if a named file is missing. */
    static ContextOverrides.Builder of(Map<String, String> environment) {
        ContextOverrides.Builder settings = ContextOverrides.create().withUserSettings(true);
        installation(environment).ifPresent(settings::withMavenSystemHomeOverride);
        Map<String, String> properties = new HashMap<>();
        OPTION.matcher(environment.getOrDefault("MAVEN_OPTS", ""))
                .results()
                .filter(option -> option.group(1).equals("-D"))
                .forEach(option -> define(option.group(2), properties));

        String arguments = environment.getOrDefault("MAVEN_ARGS", "");
        List<String> active = new ArrayList<>();
        List<String> inactive = new ArrayList<>();
        for (MatchResult option : OPTION.matcher(arguments).results().toList()) {
            String value = option.group(2);
            switch (option.group(1)) {
                case "-s", "--settings" -> settings.withUserSettingsXmlOverride(existing(value));
                // The resolver reads global settings only if it has an installation directory.
                case "-gs", "--global-settings" ->
                    settings.withGlobalSettingsXmlOverride(existing(value))
                            .withMavenSystemHomeOverride(existing(value).getParent());
                case "-P", "--activate-profiles" ->
                    Stream.of(value.split(",", -1))
                            .forEach(id ->
                                    (id.matches("[!-].*") ? inactive : active).add(id.replaceFirst("^[!+?-]+", "")));
                default -> define(value, properties);
            }
        }
        if (OFFLINE.matcher(arguments).find()) {
            settings.offline(true);
        }
        return settings.userProperties(properties).withActiveProfileIds(active).withInactiveProfileIds(inactive);
    }

    private static void define(String definition, Map<String, String> properties) {
        String[] parts = definition.split("=", 2);
        properties.put(parts[0], parts.length == 2 ? parts[1] : "true");
    }

    private static Path existing(String name) {
        Path file = Path.of(name).toAbsolutePath();
        if (!Files.isRegularFile(file)) {
            throw new ClusterException("MAVEN_ARGS names the settings " + file + ", but there is no such file");
        }
        return file;
    }

    /** Returns the home of the {@code mvn} on the path. Homebrew keeps it in {@code libexec}. */
    private static Optional<Path> installation(Map<String, String> environment) {
        return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> new File(directory, "mvn"))
                .filter(File::isFile)
                .limit(1)
                .map(mvn -> ClusterException.wrapIo(
                        mvn + " cannot be read", () -> mvn.toPath().toRealPath()))
                .flatMap(mvn -> Stream.of(mvn.resolveSibling(".."), mvn.resolveSibling("../libexec")))
                .filter(home -> Files.isRegularFile(home.resolve("conf/settings.xml")))
                .findFirst();
    }
}
