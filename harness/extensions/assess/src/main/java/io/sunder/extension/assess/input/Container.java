package io.sunder.extension.assess.input;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A service of Compose or a container of Kubernetes.
 *
 * @param command the entry point and its arguments, as one text
 * @param files the mounted files that may hold settings or commands
 * @param unread the names of the files and other sources of settings that could not be read
 * @param ephemeral for the path of each mount, whether a restart empties it; {@code /} stands for all other paths
 */
record Container(
        String name,
        String origin,
        DeclaredSetting image,
        Map<String, DeclaredSetting> environment,
        DeclaredSetting command,
        List<InputText> files,
        List<DeclaredSetting> unread,
        Map<String, Boolean> ephemeral) {

    /** The value of a variable that comes from a Secret, or from a ConfigMap that is not among the files. */
    static final String UNREADABLE = "${unreadable value}";

    /** The names of the files that are read. */
    static final String TEXT_FILE = ".*\\.(properties|conf|cfg|ini|toml|ya?ml|json|env|sh|py|js|tf)";

    /** Returns the name of its image, without the repository and the tag. */
    String program() {
        return image.value().replaceFirst(".*/", "").replaceFirst("[:@].*", "");
    }

    /** Returns whether its name, image, variables, command or unread files speak of Kafka. */
    boolean isAboutKafka() {
        return Stream.of(
                        Stream.of(name, image.value(), command.value()),
                        environment.keySet().stream(),
                        environment.values().stream().map(DeclaredSetting::value),
                        unread.stream().map(DeclaredSetting::value))
                .flatMap(texts -> texts)
                .anyMatch(Commands::isAboutKafka);
    }

    /** Returns whether a restart empties one of the log directories, which may be unknown. */
    boolean losesData(Optional<String> logDirs) {
        if (logDirs.isEmpty()) {
            return areEphemeral(path -> path.contains("data"))
                    .or(() -> areEphemeral(path ->
                            path.contains("kafka") || (!path.equals("/") && !ephemeral.getOrDefault(path, true))))
                    .orElse(ephemeral.getOrDefault("/", false));
        }
        return Stream.of(logDirs.get().split(","))
                .anyMatch(directory -> ephemeral.entrySet().stream()
                        .filter(mount -> (directory.strip() + "/")
                                .startsWith(mount.getKey().replaceFirst("/?$", "/")))
                        .max(Comparator.comparingInt(mount -> mount.getKey().length()))
                        .map(Map.Entry::getValue)
                        .orElse(false));
    }

    /** Returns whether a restart empties all the mounts with some paths; empty if there is none. */
    private Optional<Boolean> areEphemeral(Predicate<String> paths) {
        return ephemeral.entrySet().stream()
                .filter(mount -> paths.test(mount.getKey()))
                .map(Map.Entry::getValue)
                .reduce(Boolean::logicalAnd);
    }
}
