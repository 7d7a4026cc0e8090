package io.sunder.harness.scenario;

import io.sunder.harness.broker.BootstrapTarget;
import io.sunder.harness.broker.NamedTarget;
import io.sunder.harness.broker.Security;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.nemesis.Schedule;
import io.sunder.harness.fault.nemesis.ScheduleReader;
import io.sunder.harness.fault.random.NemesisSpec;
import io.sunder.harness.io.yaml.ParseErrors;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.scenario.Scenario.Limits;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.Percentile;
import io.sunder.histories.history.read.TextFile;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compiles a {@link ScenarioDocument}, and reports all its errors together. {@link ScenarioSyntax} has the keys.
 */
public final class ScenarioFile {
    /** Replaces an invalid time limit, so that no fault is reported as too late. */
    private static final Duration NO_TIME_LIMIT = Duration.ofDays(365);

    private static final String RESERVED_NAMES = "latest|[0-9]{8}T[0-9]{6}\\.[0-9]{3}Z";

    private static final Pattern FILE_NAME = Pattern.compile("([^/\\\\]+)\\.ya?ml$");

    private ScenarioFile() {}

    /**
     * Reads a scenario for {@link #parse(String, String)}, or another file of settings.
     *
     * @throws ScenarioException if the file is missing, unreadable, too large or not text
     */
    public static String text(Path file) {
        try {
            return TextFile.read(file, TextFile.MAX_BYTES);
        } catch (HistoryException e) {
            throw new ScenarioException(file + (e.line() > 0 ? ":" + e.line() : ""), e.reason());
        }
    }

    /** {@linkplain ScenarioDocument#parse Parses} and compiles a scenario. */
    public static Scenario parse(String source, String text) {
        return ScenarioDocument.parse(source, text).compile();
    }

    static Scenario compile(ScenarioDocument document) {
        return scenario(document.root(), false, Optional.of(document));
    }

    /**
     * On an existing cluster, marks the topics that the user has not named as unique to each run: those of the library,
     * the default one, and the probe topic beside an application. A command that mentions a topic names it, and must
     * not reach another topic of that name.
     */
    private static List<TopicSpec> uniqueTopics(
            List<TopicSpec> topics, ScenarioDocument document, WorkloadSettings workload, Schedule schedule) {
        Set<String> named = new HashSet<>();
        document.at("topics")
                .filter(list -> !document.isFromLibrary(list))
                .ifPresent(list -> list.list()
                        .forEach(topic ->
                                named.add(TopicSpec.SYNTAX.entries(topic).text("name"))));
        workload.application().ifPresent(application -> {
            named.addAll(application.reads());
            named.addAll(application.writes());
        });
        schedule.faults().stream()
                .flatMap(spec -> spec.fault().declaration().privileges().stream())
                .forEach(privilege -> named.addAll(List.of(privilege.detail().split("\\W+", -1))));
        return topics.stream()
                .map(topic -> named.contains(topic.name()) ? topic : topic.withUnique(true))
                .toList();
    }

    /**
     * Converts a YAML tree to a scenario.
     *
     * @param asPlanned whether to read the {@code planned} form of the faults in a recorded schedule
     * @param document that of the root, unless it is a recorded schedule
     */
    static Scenario scenario(YamlValue root, boolean asPlanned, Optional<ScenarioDocument> document) {
        ScenarioSyntax.requireNoMatrix(root);
        if (root.at(List.of(FromFiles.KEY)).isPresent()) {
            throw root.key(FromFiles.KEY).error("cannot be used here; name those files in place of this scenario");
        }
        ParseErrors errors = new ParseErrors();
        Entries written = ScenarioSyntax.FILE.entries(root);
        Entries file = asPlanned ? withPlannedSteps(written) : withBoundNodes(written);
        file.unchecked("workload").ifPresent(WorkloadParser::requireInstalled);
        var name = errors.read(
                () -> file.find("name").map(ScenarioFile::name).orElseGet(() -> defaultName(root.source())));
        ClusterSettings cluster = cluster(file, errors);
        Optional<YamlValue> topicList = file.unchecked("topics");
        List<String> required =
                file.unchecked("workload").map(WorkloadParser::topicsOf).orElse(List.of());
        var topics = errors.read(() -> TopicSpec.parse(root, topicList, required, cluster));
        var expect = errors.read(() -> ExpectedVerdict.parse(file.required("expect")));
        var workload = errors.read(
                () -> workload(file, expect.map(ExpectedVerdict::outcome).orElse(Outcome.INVALID)));
        Optional<YamlValue> faults = file.unchecked("faults");
        // Random faults are spread over the time limit, so a run with a nemesis cannot end with its steps.
        boolean endsWithSteps = faults.filter(ScheduleReader::hasSteps).isPresent()
                && !file.byKey().containsKey("time-limit")
                && !file.byKey().containsKey("nemesis");
        Duration timeLimit = errors.read(() -> file.duration("time-limit"))
                .filter(limit -> !endsWithSteps)
                .orElse(NO_TIME_LIMIT);
        ClusterNames ofCluster = names(TopicSpec.partitionsOf(topicList, required, cluster), workload, cluster);
        ClusterNames names = file.unchecked("nodes")
                .filter(YamlValue::isMap)
                .map(nodes -> ofCluster.withNodes(nodes, errors))
                .orElse(ofCluster);
        var entries =
                faults.flatMap(list -> errors.read(() -> new ScheduleReader(names, timeLimit, asPlanned).read(list)));
        var nemesis = errors.read(() -> file.find("nemesis").map(one -> NemesisSpec.read(one, timeLimit)));
        errors.check(root, ScenarioSyntax.FILE, names.resolvers());
        if (!errors.isEmpty()) {
            TargetErrors.addTo(errors, file, cluster);
        }
        errors.throwAny();
        NamedTarget target = new NamedTarget(target(file.required("target")));
        Schedule schedule = entries.orElse(new Schedule(names.named(), List.of()));
        Limits limits =
                limits(file, names, cluster.defaults(), endsWithSteps ? Optional.of(schedule) : Optional.empty());
        return new Scenario(
                name.orElseThrow(),
                file.text("about", "").strip(),
                target,
                cluster,
                (target.isExistingCluster() && document.isPresent())
                        ? uniqueTopics(topics.orElseThrow(), document.get(), workload.orElseThrow(), schedule)
                        : topics.orElseThrow(),
                workload.orElseThrow(),
                limits,
                file.number("seed"),
                RequirementsSyntax.parse(file),
                // Capping the triggers at the derived time limit keeps them from waiting for NO_TIME_LIMIT.
                endsWithSteps ? schedule.until(limits.time()) : schedule,
                nemesis.orElseThrow(),
                expect.orElseThrow(),
                file.find(TakenFrom.KEY.name()).map(TakenFrom::parse),
                document);
    }

    /** The recorded faults name their nodes by id, so a limit's names must stand for the same nodes. */
    private static Entries withBoundNodes(Entries file) {
        Map<String, YamlValue> entries = new HashMap<>(file.byKey());
        file.unchecked(RecordedSchedule.BOUND_NODES).ifPresent(bound -> entries.put("nodes", bound));
        return new Entries(file.owner(), file.syntax(), entries);
    }

    /** The planned steps of a recorded schedule replace its faults and its time limit. */
    private static Entries withPlannedSteps(Entries file) {
        Map<String, YamlValue> entries = new HashMap<>(file.byKey());
        YamlValue steps = entries.get(RecordedSchedule.STEPS);
        if (steps != null) {
            entries.remove("time-limit");
            entries.putAll(
                    steps.entries("faults", "time-limit", "after-last-heal").byKey());
        }
        return new Entries(file.owner(), file.syntax(), entries);
    }

    private static WorkloadSettings workload(Entries file, Outcome expected) {
        return file.find("workload")
                .map(workload -> WorkloadParser.parse(workload, expected))
                .orElseGet(() -> WorkloadSettings.of(Workload.byDefault()));
    }

    private static ClusterNames names(
            List<String> partitions, Optional<WorkloadSettings> workload, ClusterSettings cluster) {
        // An error in the workload must not cause follow-up errors in the faults.
        List<String> internal = workload.map(one -> List.of(one.kind())).orElse(WorkloadParser.ALL).stream()
                .flatMap(kind -> cluster.internalTopics(kind).stream())
                .toList();
        ClusterNames names = new ClusterNames(partitions, internal, cluster.brokers(), cluster.controllers());
        return workload.isEmpty()
                ? names.withAnyInstances()
                : workload.get()
                        .application()
                        .map(names::with)
                        .orElse(names)
                        .withClientGroups(
                                workload.get().get(Workload.CLIENT_GROUPS).names());
    }

    /** Returns whether a scenario may have this name. */
    public static boolean isValidName(String name) {
        return name.matches(ScenarioSyntax.NAME_REGEX) && !name.matches(RESERVED_NAMES);
    }

    private static String name(YamlValue name) {
        if (name.text().matches(RESERVED_NAMES)) {
            throw name.error("'" + name.text() + "' is reserved for run directories; give the scenario another name");
        }
        return name.text();
    }

    /** Returns the name of a file without its extension, with a hyphen for each character that a name cannot have. */
    static String defaultName(String source) {
        Matcher file = FILE_NAME.matcher(source);
        String name = file.find() ? file.group(1).replaceAll("[^\\w.-]", "-") : "";
        return isValidName(name) ? name : "unnamed";
    }

    private static String target(YamlValue value) {
        return value.isMap()
                ? BootstrapTarget.PREFIX
                        + ScenarioSyntax.EXISTING_CLUSTER.entries(value).text("bootstrap")
                : value.text();
    }

    /** Replaces each invalid setting with a value that causes no follow-up errors. */
    private static ClusterSettings cluster(Entries file, ParseErrors errors) {
        int brokers = errors.read(() -> file.integer("brokers")).orElse(ScenarioSyntax.MAX_BROKERS);
        Map<String, String> properties = errors.read(() -> Racks.addTo(properties(file), file.find("racks"), brokers))
                .orElse(Map.of());
        int controllers = Topology.isCombined(properties) && !file.byKey().containsKey("controllers")
                ? Math.min(brokers, ScenarioSyntax.MAX_CONTROLLERS)
                : errors.read(() -> file.integer("controllers")).orElse(ScenarioSyntax.MAX_CONTROLLERS);
        return new ClusterSettings(
                brokers,
                controllers,
                properties,
                errors.read(() -> strings(file.find("images"))).orElse(Map.of()),
                errors.read(() -> features(file)).orElse(Map.of()),
                errors.read(() -> file.constant("defaults", Defaults.class)).orElse(Defaults.SUNDER),
                errors.read(() -> security(file)).orElse(Security.NONE),
                errors.read(() -> file.find("jvm").map(NodeJvm::parse).orElse(NodeJvm.DEFAULT))
                        .orElse(NodeJvm.DEFAULT));
    }

    private static Security security(Entries file) {
        return file.find("security")
                .map(ScenarioSyntax.SECURITY::entries)
                .map(keys -> new Security(
                        keys.constant("tls", Security.Tls.class), keys.constant("sasl", Security.Sasl.class)))
                .orElse(Security.NONE);
    }

    private static Map<String, String> properties(Entries file) {
        Map<String, String> properties = new HashMap<>(strings(file.find("properties")));
        // An existing cluster has no node properties, so this map holds its client login properties instead.
        properties.putAll(strings(file.find("target")
                .filter(YamlValue::isMap)
                .flatMap(target ->
                        ScenarioSyntax.EXISTING_CLUSTER.entries(target).find("client"))));
        return properties;
    }

    private static Map<String, Integer> features(Entries file) {
        Map<String, Integer> levels = new HashMap<>();
        strings(file.find("features")).forEach((name, level) -> levels.put(name, Integer.valueOf(level)));
        return levels;
    }

    private static Map<String, String> strings(Optional<YamlValue> mapping) {
        return mapping.map(YamlValue::strings).orElse(Map.of());
    }

    /** Reads the limits. If steps end the workload, the time limit is their upper bound. */
    private static Limits limits(Entries file, ClusterNames names, Defaults defaults, Optional<Schedule> endingSteps) {
        Optional<Duration> afterLastHeal =
                file.find("after-last-heal").map(YamlValue::duration).or(() -> endingSteps.map(_ -> Duration.ZERO));
        return new Limits(
                endingSteps
                        .map(steps -> Scenario.boundOfSteps(steps, defaults, afterLastHeal.orElseThrow()))
                        .orElse(file.duration("time-limit")),
                afterLastHeal,
                file.find("recovery-limit").map(YamlValue::duration).orElse(defaults.recoveryLimit()),
                file.integer("min-acknowledged"),
                file.duration("unavailable-limit"),
                file.find("max-unavailable").map(YamlValue::duration),
                file.find("max-send-latency").map(ScenarioFile::latencies).orElse(Map.of()),
                FollowerLimitsSyntax.parse(file, names),
                file.find("trace-limit-mb").isPresent()
                        ? file.integer("trace-limit-mb")
                        : Scenario.Limits.UNLIMITED_TRACE,
                file.find("allow-missing-evidence").map(YamlValue::bool).orElse(false),
                new UncheckedSettings(file.texts(UncheckedSettings.KEY)));
    }

    private static Map<Percentile, Duration> latencies(YamlValue value) {
        Entries keys = ScenarioSyntax.LATENCIES.entries(value);
        return Stream.of(Percentile.values())
                .filter(percentile -> keys.has(percentile.json()))
                .collect(Collectors.toUnmodifiableMap(
                        percentile -> percentile, percentile -> keys.duration(percentile.json())));
    }
}
