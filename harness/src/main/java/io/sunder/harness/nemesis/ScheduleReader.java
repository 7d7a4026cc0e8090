package io.sunder.harness.nemesis;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.CommandFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.FaultKinds;
import io.sunder.harness.fault.LinkFault;
import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.ParseErrors;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.LegacyNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses the {@code faults} of a scenario. Each entry has one of the {@link FaultKinds}, a duration, and an anchor:
 * {@code at}, {@code after} or {@code when}. The last two accept {@code within} and {@code not-before}.
 */
public final class ScheduleReader {
    private static final Set<String> SCHEDULING_KEYS =
            Set.of("at", "after", "when", "within", "not-before", "optional");
    private static final Set<String> DURATION_KEYS = Set.of("for", "restart-after");

    /** Informational keys in the recorded schedule of a run. They do not change the fault. */
    private static final Set<String> INFORMATIONAL_KEYS = Set.of("planned", "trigger", "targets", "witness", "problem");

    private final ClusterNames names;
    private final Duration timeLimit;
    private final boolean asPlanned;

    /** The reference to the awaited fault, by the id of the waiting fault. */
    private final Map<String, YamlValue> awaited = new LinkedHashMap<>();

    /**
     * Creates a reader.
     *
     * @param names the nodes and partitions that faults may refer to
     * @param asPlanned whether to read an entry's {@code planned} form if it has one
     */
    public ScheduleReader(ClusterNames names, Duration timeLimit, boolean asPlanned) {
        this.names = names;
        this.timeLimit = timeLimit;
        this.asPlanned = asPlanned;
    }

    /**
     * Parses a single fault for immediate injection. It is written as in a scenario, but without an anchor.
     *
     * @param text YAML such as {@code kill: leader(orders-0)} or {@code {delay: {link: 2-to-1, latency: 50ms}, for: 5s}}
     * @throws ScenarioException if the text is not a valid fault; the message quotes the text
     */
    public static FaultSpec readOne(String id, String text, ClusterNames names) {
        YamlValue root = YamlValue.parseInline("fault", text);
        Entries entries = new Entries(root, root.map());
        entries.byKey().forEach((key, value) -> {
            if (SCHEDULING_KEYS.contains(key)) {
                throw value.error("'" + key + "' is allowed only in a schedule; this fault is injected immediately");
            }
        });
        String kind = kind(entries, DURATION_KEYS);
        return new FaultSpec(id, Duration.ZERO, duration(entries, kind), readFault(entries, kind, names));
    }

    /** Parses a list of faults. */
    public List<FaultSpec> read(YamlValue list) {
        List<FaultSpec> faults = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        ParseErrors errors = new ParseErrors();
        int number = 0;
        for (YamlValue item : list.list()) {
            String defaultId = "f" + ++number;
            errors.read(() -> withNewId(item, defaultId, ids)).ifPresent(faults::add);
        }
        errors.throwAny();
        checkAwaited(ids);
        faults.stream().filter(FaultSpec::atStart).forEach(this::requireNotAwaited);
        return faults;
    }

    private FaultSpec withNewId(YamlValue item, String defaultId, Set<String> ids) {
        FaultSpec fault = fault(item, defaultId);
        if (!ids.add(fault.id())) {
            throw item.error("the fault id '" + fault.id() + "' appears twice");
        }
        if (fault.atStart() && !(fault.fault() instanceof LinkFault link && link.needsNoCluster())) {
            throw item.error(
                    "'at: start' supports only link faults between node ids; roles and partitions do not exist yet");
        }
        if (fault.atStart() && fault.lastsToTheEnd()) {
            throw item.error("'at: start' needs 'for': the workload starts when the fault is healed");
        }
        return fault;
    }

    private void requireNotAwaited(FaultSpec early) {
        for (YamlValue name : awaited.values()) {
            if (name.text().equals(early.id())) {
                throw name.error("'" + early.id() + "' is healed before the workload starts; write 'at: 0s'");
            }
        }
    }

    private FaultSpec fault(YamlValue item, String defaultId) {
        Entries entries = new Entries(item, item.map());
        if (asPlanned && entries.has("planned")) {
            return fault(entries.required("planned"), defaultId);
        }
        Set<String> others = new HashSet<>(Set.of("id"));
        others.addAll(SCHEDULING_KEYS);
        others.addAll(DURATION_KEYS);
        others.addAll(INFORMATIONAL_KEYS);
        String kind = kind(entries, others);
        String id = entries.text("id", defaultId);
        Anchor anchor = anchor(id, entries);
        Duration duration = duration(entries, kind);
        return new FaultSpec(id, anchor, duration, readFault(entries, kind, names), entries.flag("optional"));
    }

    private static Fault readFault(Entries entries, String kind, ClusterNames names) {
        return FaultKinds.read(kind, isShortCommand(entries) ? entries.owner() : entries.required(kind), names);
    }

    /** Detects the short form {@code {run: COMMAND, heal: ..., witness: ...}}, whose keys are in the entry itself. */
    private static boolean isShortCommand(Entries entries) {
        return entries.has("run") && !entries.required("run").isMap();
    }

    private static String kind(Entries entries, Set<String> others) {
        YamlValue item = entries.owner();
        List<String> kinds = entries.byKey().keySet().stream()
                .filter(key -> !others.contains(key))
                .filter(key ->
                        !(isShortCommand(entries) && CommandFault.KEYS.contains(LegacyNames.SCENARIO.current(key))))
                .toList();
        Set<String> known = new HashSet<>(others);
        FaultKinds.ALL.forEach(kind -> known.add(kind.name()));
        for (String key : kinds) {
            if (kinds.size() > 1
                    && !known.contains(key)
                    && Suggestion.nearest(key, known).isPresent()) {
                throw item.key(key).unknownKey(known);
            }
        }
        if (kinds.size() != 1) {
            throw item.error(
                    kinds.isEmpty() ? "no fault kind; known: " + FaultKinds.names() : "several fault kinds: " + kinds);
        }
        return kinds.get(0);
    }

    private static Duration duration(Entries entries, String kind) {
        if (!entries.has("restart-after")) {
            // Without a duration, the fault stays active until the time limit.
            return entries.duration("for", FaultSpec.TO_THE_END);
        }
        YamlValue restart = entries.required("restart-after");
        if (!FaultKinds.find(kind).map(FaultKind::terminatesNodes).orElse(true)) {
            throw restart.error("applies only to kill and other faults that terminate nodes; use 'for' instead");
        }
        if (entries.has("for")) {
            throw entries.owner().error("'for' and 'restart-after' mean the same; one of them was expected");
        }
        return restart.duration();
    }

    private Anchor anchor(String id, Entries entries) {
        List<String> anchorKeys =
                Stream.of("at", "after", "when").filter(entries::has).toList();
        if (anchorKeys.isEmpty()) {
            throw entries.owner()
                    .error("the key 'at', 'after' or 'when' is missing: specify when to inject the fault, as in"
                            + " 'at: 5s'");
        }
        if (anchorKeys.size() > 1) {
            throw entries.owner().error("several start conditions: " + anchorKeys + "; one was expected");
        }
        YamlValue anchor = entries.required(anchorKeys.get(0));
        if (anchorKeys.get(0).equals("at")) {
            return at(anchor, entries.find("within").or(() -> entries.find("not-before")));
        }
        Duration within = entries.find("within").map(this::limited).orElse(timeLimit);
        Duration notBefore = entries.find("not-before").map(this::limited).orElse(Duration.ZERO);
        if (notBefore.compareTo(within) >= 0) {
            throw entries.owner().error("'not-before' must be earlier than 'within'");
        }
        return anchorKeys.get(0).equals("after")
                ? after(id, anchor, notBefore, within)
                : when(id, anchor, notBefore, within);
    }

    private Anchor at(YamlValue anchor, Optional<YamlValue> waiting) {
        if (waiting.isPresent()) {
            throw waiting.get().error("applies only to 'after' and 'when', not to 'at'");
        }
        if (!anchor.isMap() && !anchor.isList() && anchor.text().equals("start")) {
            return new Anchor.Start();
        }
        if (anchor.duration().compareTo(timeLimit) >= 0) {
            throw anchor.error("the fault would be injected after the end of the run: the time limit is "
                    + DurationText.format(timeLimit));
        }
        return new Anchor.At(anchor.duration());
    }

    private Duration limited(YamlValue time) {
        if (time.duration().compareTo(timeLimit) > 0) {
            throw time.error("is after the end of the run: the time limit is " + DurationText.format(timeLimit));
        }
        return time.duration();
    }

    private Anchor after(String id, YamlValue anchor, Duration notBefore, Duration within) {
        Entries entries = anchor.entriesOr("fault", "delay");
        return new Anchor.On(condition(id, "healed", entries.required("fault")), notBefore, delay(entries), within);
    }

    private Anchor when(String id, YamlValue when, Duration notBefore, Duration within) {
        Set<String> known = new HashSet<>(Condition.KEYS);
        known.add("delay");
        Entries entries = new Entries(when, when.map(known));
        List<String> conditionKeys = entries.byKey().keySet().stream()
                .filter(Condition.KEYS::contains)
                .toList();
        if (conditionKeys.size() != 1) {
            throw when.error("one condition was expected, of "
                    + Condition.KEYS.stream().sorted().collect(Collectors.joining(", ")));
        }
        Condition condition = condition(id, conditionKeys.get(0), entries.required(conditionKeys.get(0)));
        return new Anchor.On(condition, notBefore, delay(entries), within);
    }

    private static Duration delay(Entries entries) {
        return entries.duration("delay", Duration.ZERO);
    }

    private Condition condition(String id, String key, YamlValue value) {
        Condition condition = Condition.read(key, value, names);
        condition.awaitedFault().ifPresent(other -> awaited.put(id, value));
        return condition;
    }

    /** Checks that every awaited fault exists and that the dependencies have no cycle. */
    private void checkAwaited(Set<String> ids) {
        awaited.forEach((id, fault) -> {
            if (!ids.contains(fault.text())) {
                throw fault.error("there is no fault '" + fault.text() + "'");
            }
            Set<String> seen = new HashSet<>(Set.of(id));
            for (String at = id; awaited.containsKey(at); ) {
                at = awaited.get(at).text();
                if (!seen.add(at)) {
                    throw fault.error(
                            "the fault '" + id + "' would never be injected: these faults wait for each other: "
                                    + String.join(", ", seen.stream().sorted().toList()));
                }
            }
        });
    }
}
