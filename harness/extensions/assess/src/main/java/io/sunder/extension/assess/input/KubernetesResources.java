package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.ContainerReader.Lifetime;
import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.extension.assess.input.KafkaImage.Vendor;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.Racks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the pods and ConfigMaps among resources of Kubernetes, such as a rendered Helm chart. Not thread-safe. */
final class KubernetesResources {

    private final DeclaredCluster deployment;
    private final StrimziResources strimzi;
    private final List<YamlValue> workloads = new ArrayList<>();
    private final Map<String, YamlValue> configMaps = new LinkedHashMap<>();
    private final Set<String> usedConfigMaps = new HashSet<>();

    KubernetesResources(DeclaredCluster deployment, StrimziResources strimzi) {
        this.deployment = deployment;
        this.strimzi = strimzi;
    }

    static boolean isResource(YamlValue document) {
        return YamlPath.find(document, "apiVersion").isPresent()
                && YamlPath.find(document, "kind").isPresent();
    }

    void add(YamlValue resource) {
        String kind = YamlPath.text(resource, "kind");
        if (kind.equals("List")) {
            YamlPath.items(resource, "items").forEach(this::add);
        } else if (kind.equals("ConfigMap")) {
            configMaps.put(nameOf(resource), resource);
        } else if (kind.equals("Secret") && hasClientFile(resource)) {
            deployment.notes.untested(
                    Notes.unread(DeclaredSetting.at(resource).withValue("the Secret " + nameOf(resource))));
        } else if (podOf(resource).isPresent()) {
            workloads.add(resource);
        } else if (!strimzi.add(resource)) {
            // Such as KafkaBridge and KafkaConnect, or a HelmRelease with the values of an application
            Map<String, DeclaredSetting> spec = YamlPath.find(resource, "spec")
                    .map(found -> YamlPath.flattened(kind, found))
                    .orElse(Map.of());
            boolean hasClient = new ApplicationSettings(deployment).add(spec, kind.contains("Kafka"));
            if (UnreadTopics.isPossibleIn(kind, spec.keySet())) {
                deployment.notes.untested(UnreadTopics.describe("the " + kind, resource.location()));
            } else if (!hasClient) {
                deployment.notes.ignored(kind, "other resources");
            }
        }
    }

    private static boolean hasClientFile(YamlValue secret) {
        return Stream.of("data", "stringData")
                .flatMap(key -> YamlPath.entries(secret, key).keySet().stream())
                .anyMatch(name -> name.matches(Container.TEXT_FILE)
                        && ContainerReader.OF_CLIENTS.matcher(name).matches());
    }

    private static String nameOf(YamlValue resource) {
        return YamlPath.text(resource, "metadata", "name");
    }

    private static Optional<YamlValue> podOf(YamlValue resource) {
        return Stream.of(
                        YamlPath.find(resource, "spec"),
                        YamlPath.find(resource, "spec", "template", "spec"),
                        YamlPath.find(resource, "spec", "jobTemplate", "spec", "template", "spec"))
                .flatMap(Optional::stream)
                .filter(pod -> !YamlPath.items(pod, "containers").isEmpty())
                .findFirst();
    }

    /** Adds the nodes, topics and clients of all pods, and the clients in the ConfigMaps that no pod uses. */
    void finish() {
        workloads.forEach(workload -> addWorkload(workload, podOf(workload).orElseThrow()));
        configMaps.forEach((name, map) -> {
            if (!usedConfigMaps.contains(name)) {
                DeclaredSetting none = DeclaredSetting.at(map);
                Container application = new Container(
                        name, map.location(), none, variablesOf(map), none, filesOf(map), List.of(), Map.of());
                new ContainerReader(application, deployment).read(Lifetime.NONE);
            }
        });
    }

    private void addWorkload(YamlValue workload, YamlValue pod) {
        List<YamlValue> containers = YamlPath.items(pod, "containers");
        YamlValue main = containers.stream()
                .filter(spec -> KafkaImage.of(YamlPath.text(spec, "image")).vendor() != Vendor.UNKNOWN)
                .findFirst()
                .orElse(containers.get(0));
        int replicas = YamlPath.find(workload, "spec", "replicas")
                .map(count -> count.integer(0, DeclaredCluster.MAX_REPLICAS))
                .orElse(1);
        for (YamlValue spec : containers) {
            Container container = container(workload, pod, spec, spec.equals(main));
            new ContainerReader(container, deployment)
                    .read(YamlPath.text(workload, "kind").endsWith("Job") ? Lifetime.JOB : Lifetime.SERVICE)
                    .map(node -> withZones(node, pod, container))
                    .ifPresent(node -> deployment.nodes.addAll(Collections.nCopies(replicas, node)));
        }
    }

    /** Replicas share their settings, so a rack that differs between them comes from a variable or a script. */
    private Node withZones(Node node, YamlValue pod, Container container) {
        boolean looksUpRack = node.find(Racks.RACK)
                .map(DeclaredSetting::isUnresolved)
                .orElseGet(() -> new Commands(container, deployment).mention("(?i)broker[._]rack"));
        Zones zones = Zones.ofPod(Optional.of(pod), looksUpRack ? Optional.of("zone") : Optional.empty());
        return (looksUpRack ? node.withoutRack() : node).with(zones);
    }

    /** The main container gets all files of the pod, since an init container may copy them into its volumes. */
    private Container container(YamlValue workload, YamlValue pod, YamlValue spec, boolean main) {
        List<InputText> files = new ArrayList<>();
        List<DeclaredSetting> unread = new ArrayList<>();
        Map<String, Boolean> ephemeral = new HashMap<>(Map.of("/", true));
        Map<String, YamlValue> volumes = new HashMap<>();
        for (YamlValue volume : main ? YamlPath.items(pod, "volumes") : List.<YamlValue>of()) {
            volumes.put(YamlPath.text(volume, "name"), volume);
            Stream.concat(Stream.of(volume), YamlPath.items(volume, "projected", "sources").stream())
                    .flatMap(source -> YamlPath.find(source, "configMap").stream())
                    .forEach(reference ->
                            configMap(reference, unread).ifPresent(map -> files.addAll(filesOf(map, reference))));
            YamlPath.find(volume, "secret", "secretName")
                    .filter(name -> (YamlPath.text(volume, "name") + name.text()).matches(".*(config|properties).*"))
                    .ifPresent(name -> unread.add(DeclaredSetting.of(name).withValue("the Secret " + name.text())));
        }
        for (YamlValue mount : YamlPath.items(spec, "volumeMounts")) {
            Optional<YamlValue> volume = Optional.ofNullable(volumes.get(YamlPath.text(mount, "name")));
            if (volume.filter(found -> hasAny(found, "configMap", "secret", "projected"))
                    .isEmpty()) {
                // A mount without a volume refers to a volumeClaimTemplate. A volume without a type is an emptyDir.
                ephemeral.put(
                        YamlPath.text(mount, "mountPath"),
                        volume.filter(found -> found.map().size() == 1 || hasAny(found, "emptyDir", "ephemeral"))
                                .isPresent());
            }
        }
        if (main && volumes.isEmpty() && YamlPath.text(workload, "kind").equals("StatefulSet")) {
            configMaps.forEach((name, map) -> {
                if (name.startsWith(nameOf(workload))
                        && filesOf(map).stream().anyMatch(ContainerReader::configuresNode)) {
                    usedConfigMaps.add(name);
                    files.addAll(filesOf(map));
                    ephemeral.put("/", false);
                    deployment.notes.assumed("the StatefulSet " + nameOf(workload) + " is shown without its volumes; it"
                            + " uses the ConfigMap " + name + ", and keeps its data");
                }
            });
        }
        for (YamlValue init : main ? YamlPath.items(pod, "initContainers") : List.<YamlValue>of()) {
            String script = command(init).value();
            files.add(InputText.of(YamlPath.text(init, "name") + "-init.sh", init, script));
        }
        return new Container(
                nameOf(workload) + (main ? "" : "/" + YamlPath.text(spec, "name")),
                spec.location(),
                YamlPath.find(spec, "image").map(DeclaredSetting::of).orElse(DeclaredSetting.at(spec)),
                environment(spec, unread),
                command(spec),
                files,
                unread,
                ephemeral);
    }

    private static boolean hasAny(YamlValue mapping, String... keys) {
        return Stream.of(keys).anyMatch(mapping.map()::containsKey);
    }

    private Optional<YamlValue> configMap(YamlValue reference, List<DeclaredSetting> unread) {
        String name = YamlPath.text(reference, "name");
        usedConfigMaps.add(name);
        if (!configMaps.containsKey(name)) {
            unread.add(DeclaredSetting.at(reference).withValue("the ConfigMap " + name));
        }
        return Optional.ofNullable(configMaps.get(name));
    }

    private static List<InputText> filesOf(YamlValue configMap) {
        return filesOf(configMap, configMap);
    }

    /** The {@code items} of a volume give keys other file names. */
    private static List<InputText> filesOf(YamlValue configMap, YamlValue volume) {
        Map<String, String> names = new HashMap<>();
        YamlPath.items(volume, "items")
                .forEach(item -> names.put(YamlPath.text(item, "key"), YamlPath.text(item, "path")));
        return YamlPath.entries(configMap, "data").entrySet().stream()
                .map(entry -> InputText.of(
                        names.getOrDefault(entry.getKey(), entry.getKey()),
                        entry.getValue(),
                        entry.getValue().text()))
                .filter(file -> file.name().matches(Container.TEXT_FILE))
                .toList();
    }

    private static Map<String, DeclaredSetting> variablesOf(YamlValue configMap) {
        Map<String, DeclaredSetting> variables = YamlPath.find(configMap, "data")
                .map(data -> YamlPath.flattened("", data))
                .orElseGet(HashMap::new);
        variables.keySet().removeIf(name -> name.matches(Container.TEXT_FILE));
        return variables;
    }

    private Map<String, DeclaredSetting> environment(YamlValue container, List<DeclaredSetting> unread) {
        Map<String, DeclaredSetting> environment = new LinkedHashMap<>();
        for (YamlValue source : YamlPath.items(container, "envFrom")) {
            YamlPath.find(source, "configMapRef")
                    .flatMap(reference -> configMap(reference, unread))
                    .ifPresent(map -> variablesOf(map)
                            .forEach((name, value) -> environment.put(YamlPath.text(source, "prefix") + name, value)));
            YamlPath.find(source, "secretRef", "name")
                    .ifPresent(name -> unread.add(DeclaredSetting.of(name).withValue("the Secret " + name.text())));
        }
        for (YamlValue variable : YamlPath.items(container, "env")) {
            DeclaredSetting at = DeclaredSetting.at(variable);
            environment.put(
                    YamlPath.text(variable, "name"),
                    YamlPath.find(variable, "valueFrom")
                            .map(source -> valueFrom(source, at))
                            .orElse(at.withValue(references(YamlPath.text(variable, "value")))));
        }
        ShellVariables variables = new ShellVariables(environment);
        environment.replaceAll((name, value) -> variables.interpolate(value));
        return environment;
    }

    private DeclaredSetting valueFrom(YamlValue source, DeclaredSetting at) {
        return YamlPath.find(source, "configMapKeyRef")
                .flatMap(key -> Optional.ofNullable(configMaps.get(YamlPath.text(key, "name")))
                        .flatMap(map -> YamlPath.find(map, "data", YamlPath.text(key, "key"))))
                .map(DeclaredSetting::of)
                .orElse(at.withValue(
                        YamlPath.find(source, "fieldRef").isPresent() ? "${field}" : Container.UNREADABLE));
    }

    private static DeclaredSetting command(YamlValue container) {
        return DeclaredSetting.at(container)
                .withValue(Stream.of("command", "args")
                        .flatMap(key -> YamlPath.items(container, key).stream())
                        .map(word -> references(Commands.withoutComments(word.text())))
                        .collect(Collectors.joining(" ")));
    }

    /** Kubernetes writes a reference as {@code $(NAME)}. */
    private static String references(String text) {
        return text.replaceAll("\\$\\(([A-Z_0-9]++)\\)", "\\${$1}");
    }
}
