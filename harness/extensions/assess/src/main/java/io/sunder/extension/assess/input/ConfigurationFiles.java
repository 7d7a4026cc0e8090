package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.harness.broker.Node.Role;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioSecrets;
import io.sunder.histories.history.FollowerLimit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a {@link Configuration} from resources of Kubernetes, Compose files, properties or a scenario. */
public final class ConfigurationFiles {

    /** The start of a line of YAML that none of the supported properties files has. */
    private static final Pattern YAML_KEY =
            Pattern.compile("(?m)^[ \\t]*+\\{?[ \\t]*+\"?(apiVersion|services|name)\"?:(\\s|$)");

    private static final Pattern TEMPLATE =
            Pattern.compile("\\{\\{-?\\s*(\\.Values|\\.Release|include|if|range|with)\\b");

    private static final String UNKNOWN_FORMAT = "unknown format; resources of Kubernetes, a Compose file, the settings"
            + " of a node or a client, or one scenario without other files were expected";

    private ConfigurationFiles() {}

    /** Reads files that state the size of the cluster themselves. See {@link #read(List, Optional, ClusterSize)}. */
    public static Configuration read(List<Path> files, Optional<String> target) {
        return read(files, target, ClusterSize.UNSTATED);
    }

    /**
     * Reads files, and those in the folder of a Compose file that it names.
     *
     * @param target replaces the release that the files name
     * @throws ScenarioException with the file, the line and a remedy, if they cannot be tested
     */
    public static Configuration read(List<Path> files, Optional<String> target, ClusterSize size) {
        DeclaredCluster deployment = new DeclaredCluster();
        StrimziResources strimzi = new StrimziResources(deployment);
        KubernetesResources kubernetes = new KubernetesResources(deployment, strimzi);
        PropertiesFiles properties = new PropertiesFiles(deployment, size);
        for (Path file : files) {
            InputText input = InputText.read(file);
            if (!file.toString().matches(".*\\.(ya?ml|json)")
                    && !YAML_KEY.matcher(input.text()).find()) {
                if (!properties.add(input)) {
                    throw new ScenarioException(input.origin(), UNKNOWN_FORMAT);
                }
                continue;
            }
            List<YamlValue> others = new ArrayList<>();
            for (YamlValue document : documents(input)) {
                if (KubernetesResources.isResource(document)) {
                    kubernetes.add(document);
                } else if (ComposeFile.isOne(document)) {
                    new ComposeFile(file, deployment).read(document);
                } else if (YamlPath.find(document, "name").isPresent() && files.size() == 1) {
                    return ofScenario(file, input.text(), target, size);
                } else if (Stream.of("faults", "nemesis")
                        .anyMatch(key -> YamlPath.find(document, key).isPresent())) {
                    throw new ScenarioException(
                            document.location(),
                            "this is a scenario, and not a file of settings; to run it, name it before --from");
                } else {
                    others.add(document);
                }
            }
            if (!others.isEmpty() && !new ApplicationSettings(deployment).add(others, Map.of())) {
                throw new ScenarioException(
                        others.get(0).location(),
                        UNKNOWN_FORMAT + ". If these are the values of a Helm chart, " + render(input.source()));
            }
        }
        finish(deployment, strimzi::finish, files);
        finish(deployment, kubernetes::finish, files);
        finish(deployment, properties::finish, files);
        return new DeploymentScenario(deployment, size, files.get(0).toString()).configuration(target);
    }

    private static void finish(DeclaredCluster deployment, Runnable reader, List<Path> files) {
        int before = deployment.nodes.size();
        reader.run();
        if (before > 0 && deployment.nodes.size() > before) {
            throw new ScenarioException(
                    files.get(0).toString(), "files of two formats describe nodes; assess one cluster at a time");
        }
    }

    /** The output of Helm names the source of each resource, and may hold the templates of other programs. */
    private static List<YamlValue> documents(InputText file) {
        for (DeclaredSetting line : file.text().contains("# Source: ") ? List.<DeclaredSetting>of() : file.lines()) {
            if (TEMPLATE.matcher(line.value()).find()) {
                throw line.error("this is a template of Helm; " + render("VALUES"));
            }
        }
        return file.documents();
    }

    /** A chart silently drops the values that its version does not know, so the version matters. */
    private static String render(String values) {
        return "run 'helm template NAME CHART --version VERSION -f " + values + " > rendered.yaml' with the chart and"
                + " the version that 'helm list' shows, and assess rendered.yaml";
    }

    private static Configuration ofScenario(Path file, String text, Optional<String> target, ClusterSize size) {
        if (!size.equals(ClusterSize.UNSTATED)) {
            throw new ScenarioException(
                    file.toString(), "a scenario has 'brokers' and 'racks' in place of the options");
        }
        ScenarioDocument document = ScenarioDocument.parse(file.toString(), text);
        Scenario written = target.map(document::withTarget).orElse(document).compile();
        ScenarioDocument kept =
                written.inFull().with("time-limit", written.limits().time());
        for (String key : List.of("require", "contract", "nodes", "faults", "nemesis", "expect")) {
            kept = kept.without(key);
        }
        for (FollowerLimit limit : FollowerLimit.values()) {
            kept = kept.without(limit.key());
        }
        Scenario scenario = kept.compile();
        List<Privilege> privileges = Privileges.of((target.isPresent() ? kept.withTarget("kafka") : kept).compile());
        if (!privileges.isEmpty() || !ScenarioSecrets.masked(scenario).equals(scenario)) {
            throw new ScenarioException(
                    file.toString(),
                    "an assessment runs no program, loads no class and saves no secret of its files; remove those\n"
                            + Privilege.describe(privileges));
        }
        Notes notes = new Notes();
        if (!scenario.equals(written)) {
            notes.ignored(
                    "faults, require, contract, expect, limits on followers",
                    "the scenario gives only the configuration");
        }
        WeakSettings weakSettings = new WeakSettings(nodesOf(scenario, file), notes);
        weakSettings.noteUnequalNodes(scenario.topics());
        weakSettings.noteShortRetention(scenario.topics().stream()
                .map(topic -> declared(topic.config(), file))
                .toList());
        Map<String, String> origins = document.at("target")
                .filter(release -> target.isPresent() && !release.is("kafka") && !release.is(target.get()))
                .map(_ -> Map.of("target", file.toString()))
                .orElse(Map.of());
        return new Configuration(
                scenario, zonesOf(scenario, notes), Set.of(), Optional.empty(), origins, List.of(), notes.list());
    }

    private static List<Node> nodesOf(Scenario scenario, Path file) {
        ClusterSpec cluster;
        try {
            cluster = scenario.cluster().specOn(scenario.target());
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(file.toString(), String.valueOf(e.getMessage()));
        }
        return cluster.topology().hosts().stream()
                .map(host -> new Node(
                        host.isBroker(),
                        cluster.topology().inSameProcess(host).stream()
                                .anyMatch(node -> node.role() == Role.CONTROLLER),
                        false,
                        Zones.UNKNOWN,
                        declared(cluster.propertiesOf(host), file)))
                .toList();
    }

    private static Map<String, DeclaredSetting> declared(Map<String, String> values, Path file) {
        Map<String, DeclaredSetting> settings = new HashMap<>();
        values.forEach((name, value) -> settings.put(name, new DeclaredSetting(value, file.toString())));
        return settings;
    }

    private static Map<Integer, String> zonesOf(Scenario scenario, Notes notes) {
        List<Node> nodes = new ArrayList<>();
        Racks.of(scenario)
                .forEach(rack -> nodes.add(new Node(
                        true, false, false, Zones.UNKNOWN, Map.of(Racks.RACK, new DeclaredSetting(rack, "")))));
        if (!Topology.isCombined(scenario.cluster().properties())) {
            nodes.addAll(Collections.nCopies(
                    scenario.cluster().controllers(), new Node(false, true, false, Zones.UNKNOWN, Map.of())));
        }
        List<Node> placed = Zones.place(nodes, Optional.empty(), notes);
        int brokers = scenario.cluster().brokers();
        return DeploymentScenario.zonesOf(
                DeploymentScenario.byId(placed.subList(0, brokers), placed.subList(brokers, placed.size())));
    }
}
