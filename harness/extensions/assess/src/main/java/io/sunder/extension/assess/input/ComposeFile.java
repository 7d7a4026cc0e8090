package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.ContainerReader.Lifetime;
import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.harness.io.yaml.YamlValue;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the services of a Compose file, with the files in its folder that they use. Not thread-safe. */
final class ComposeFile {

    /** The files that are read from a mounted directory, apart from those that the command names. */
    private static final String USUAL_FILE =
            "(?i)server.*|.*\\.tf|.*(application|producer|consumer|kafka|topic|\\.env).*";

    private final Path file;
    private final DeclaredCluster deployment;
    private final ShellVariables variables;
    private final Map<String, DeclaredSetting> nodeIds = new HashMap<>();

    ComposeFile(Path file, DeclaredCluster deployment) {
        this.file = file;
        this.deployment = deployment;
        DeclaredSetting dotEnv = new DeclaredSetting(".env", file.toString());
        Optional<InputText> text = InputText.namedBy(file, dotEnv, ".env");
        if (text.isEmpty() && Files.exists(file.resolveSibling(".env"), LinkOption.NOFOLLOW_LINKS)) {
            deployment.notes.untested(
                    ".env beside " + file + " could not be read; make it a regular file in that folder");
        }
        Map<String, DeclaredSetting> values = new HashMap<>(Map.of("PWD", dotEnv.withValue(".")));
        text.map(ShellVariables::ofEnvFile).ifPresent(values::putAll);
        this.variables = new ShellVariables(values);
    }

    /** Of several Compose files, one may declare only the networks or volumes of the others. */
    static boolean isOne(YamlValue document) {
        return YamlPath.find(document, "services").filter(YamlValue::isMap).isPresent()
                || (document.isMap()
                        && Set.of("version", "networks", "volumes")
                                .containsAll(document.map().keySet()));
    }

    void read(YamlValue document) {
        rejectIndirection(document, "include");
        Path override = file.resolveSibling(file.getFileName().toString().replaceFirst("(\\.ya?ml)?$", ".override$1"));
        if (Files.exists(override)) {
            throw DeclaredSetting.at(document)
                    .error("Compose merges it with " + override + "; assess the output of 'docker compose config'");
        }
        Map<String, YamlValue> services = YamlPath.entries(document, "services");
        services.forEach((name, service) -> {
            String other = deployment.services.put(name, service.location());
            if (other != null) {
                throw DeclaredSetting.at(service)
                        .error("Compose merges it with the service at " + other
                                + "; assess the output of 'docker compose config'");
            }
        });
        services.forEach((name, service) -> readService(name, service, document, isOneOffJob(name, services.values())));
        deployment.notes.assumed("a container keeps its data when it restarts, unless that is on tmpfs");
    }

    private static void rejectIndirection(YamlValue owner, String key) {
        YamlPath.find(owner, key).ifPresent(value -> {
            throw DeclaredSetting.at(value)
                    .error("'" + key + "' is not supported; assess the output of 'docker compose config'");
        });
    }

    /** Returns whether another service waits for this one to end. A job may share all the variables of a node. */
    private static boolean isOneOffJob(String name, Collection<YamlValue> services) {
        return services.stream()
                .anyMatch(other ->
                        YamlPath.text(other, "depends_on", name, "condition").equals("service_completed_successfully"));
    }

    private void readService(String name, YamlValue service, YamlValue document, boolean oneOffJob) {
        if ((name + YamlPath.text(service, "extends", "service")).matches("(?i).*(kafka|broker|controller).*")) {
            rejectIndirection(service, "extends");
        }
        YamlPath.find(service, "extends", "file")
                .ifPresent(other -> deployment.notes.untested("the file that " + name + " extends at "
                        + other.location() + " was not read; assess the output of 'docker compose config'"));
        List<DeclaredSetting> unread = new ArrayList<>();
        Container container = new Container(
                name,
                service.location(),
                YamlPath.find(service, "image").map(this::interpolate).orElse(DeclaredSetting.at(service)),
                environment(service, unread),
                command(service),
                new ArrayList<>(),
                unread,
                new HashMap<>(Map.of("/dev/shm", true)));
        YamlPath.items(service, "tmpfs")
                .forEach(mount ->
                        container.ephemeral().put(interpolate(mount).value().split(":", 2)[0], true));
        YamlPath.items(service, "volumes").forEach(volume -> addVolume(volume, document, container));
        YamlPath.items(service, "configs").forEach(config -> addConfig(config, document, container));
        int replicas = YamlPath.find(service, "deploy", "replicas")
                .map(this::interpolate)
                .filter(count -> !count.isUnresolved())
                .map(count -> count.count("replicas"))
                .orElse(1);
        new ContainerReader(container, deployment)
                .read(oneOffJob ? Lifetime.JOB : Lifetime.SERVICE)
                .ifPresent(node -> addNodes(node, replicas, DeclaredSetting.at(service)));
    }

    private DeclaredSetting interpolate(YamlValue value) {
        return variables.interpolate(DeclaredSetting.of(value));
    }

    private void addNodes(Node node, int replicas, DeclaredSetting service) {
        node.find("node.id").ifPresent(id -> {
            DeclaredSetting other = nodeIds.put(id.value(), service);
            if (other != null) {
                throw service.error("the node at " + other.origin() + " has the same id; assess one cluster at a time");
            }
        });
        deployment.nodes.addAll(Collections.nCopies(replicas, node));
    }

    private Map<String, DeclaredSetting> environment(YamlValue service, List<DeclaredSetting> unread) {
        Map<String, DeclaredSetting> environment = new LinkedHashMap<>();
        for (YamlValue entry : YamlPath.items(service, "env_file")) {
            DeclaredSetting path = interpolate(YamlPath.find(entry, "path").orElse(entry));
            Optional<InputText> text = InputText.namedBy(file, path, "");
            text.map(ShellVariables::ofEnvFile)
                    .ifPresent(
                            read -> read.forEach((name, value) -> environment.put(name, variables.interpolate(value))));
            if (text.isEmpty() && !YamlPath.text(entry, "required").equals("false")) {
                unread.add(path);
            }
        }
        if (YamlPath.find(service, "environment").filter(YamlValue::isMap).isPresent()) {
            YamlPath.entries(service, "environment")
                    .forEach((name, value) -> environment.put(
                            name,
                            variables.interpolate(
                                    YamlPath.isNull(value) && !value.is("")
                                            ? inherited(name, value)
                                            : DeclaredSetting.of(value))));
            return environment;
        }
        for (YamlValue item : YamlPath.items(service, "environment")) {
            String[] parts = item.text().split("=", 2);
            environment.put(
                    parts[0].strip(),
                    variables.interpolate(
                            parts.length == 2
                                    ? DeclaredSetting.of(item).withValue(parts[1])
                                    : inherited(parts[0], item)));
        }
        return environment;
    }

    /** A variable without a value gets that of Compose's own environment. */
    private static DeclaredSetting inherited(String name, YamlValue at) {
        return DeclaredSetting.at(at).withValue("${" + name + "}");
    }

    /** Adds a mount in the long syntax, or in the short one of {@code ./server.properties:/etc/server.properties}. */
    private void addVolume(YamlValue volume, YamlValue document, Container container) {
        DeclaredSetting mount = variables.interpolate(DeclaredSetting.at(volume)
                .withValue(
                        volume.isMap()
                                ? YamlPath.text(volume, "source") + ":" + YamlPath.text(volume, "target")
                                : volume.text()));
        String[] parts = mount.value().split(":", 3);
        String target = parts[Math.min(1, parts.length - 1)];
        container
                .ephemeral()
                .put(
                        target,
                        YamlPath.text(volume, "type").equals("tmpfs")
                                || YamlPath.text(document, "volumes", parts[0], "driver_opts", "type")
                                        .equals("tmpfs"));
        if (parts.length > 1
                && (parts[0].matches("[./~$].*")
                        || YamlPath.text(volume, "type").equals("bind"))) {
            addFiles(mount.withValue(parts[0]), target, container);
        }
    }

    private void addConfig(YamlValue config, YamlValue document, Container container) {
        String name = YamlPath.find(config, "source").orElse(config).text();
        String target = YamlPath.find(config, "target").map(YamlValue::text).orElse(name);
        YamlPath.find(document, "configs", name, "file")
                .ifPresent(path -> addFiles(interpolate(path), target, container));
        YamlPath.find(document, "configs", name, "content")
                .ifPresent(text -> container.files().add(InputText.of(lastName(target), text, text.text())));
    }

    private void addFiles(DeclaredSetting source, String target, Container container) {
        Optional<String[]> children =
                InputText.locate(file, source.value()).map(real -> real.toFile().list());
        String name = lastName(lastName(target).matches(Container.TEXT_FILE) ? target : source.value());
        if (children.isPresent()) {
            Stream.of(children.get())
                    .filter(child -> child.matches(Container.TEXT_FILE))
                    .filter(child -> child.matches(USUAL_FILE)
                            || container.command().value().contains(child))
                    .sorted()
                    .forEach(child -> addFile(source.withValue(source.value() + "/" + child), child, container));
        } else if (name.matches(Container.TEXT_FILE)
                || lastName(target).equals("config")
                || container
                        .command()
                        .value()
                        .matches("(?s).*" + Pattern.quote(target) + "/[\\w.-]+\\.(sh|properties).*")) {
            addFile(source, name, container);
        }
    }

    private void addFile(DeclaredSetting path, String name, Container container) {
        InputText.namedBy(file, path, name)
                .ifPresentOrElse(
                        container.files()::add, () -> container.unread().add(path.withValue(name)));
    }

    private static String lastName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns the entry point and the command as one text. */
    private DeclaredSetting command(YamlValue service) {
        List<YamlValue> words = Stream.of("entrypoint", "command")
                .flatMap(key -> YamlPath.items(service, key).stream())
                .toList();
        return variables.interpolate(DeclaredSetting.at(words.isEmpty() ? service : words.get(0))
                .withValue(words.stream()
                        .map(word -> Commands.withoutComments(word.text()))
                        .collect(Collectors.joining(" "))));
    }
}
