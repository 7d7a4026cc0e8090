package io.sunder.harness.nemesis;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.CommandFault;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.FaultKinds;
import io.sunder.harness.fault.LinkFault;
import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.Mistakes;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the {@code faults} of a scenario. Each names one kind of fault, which {@link FaultKinds} reads, and tells when it begins
 * ({@code at}, {@code after} or {@code when}, the last two with {@code within} and {@code not-before}) and how long it lasts.
 */
public final class ScheduleReader {
    private static final Set<String> BEGINNINGS = Set.of("at", "after", "when", "within", "not-before", "optional");
    private static final Set<String> LENGTHS = Set.of("for", "restart-after");

    /** What the schedule of a run tells about its faults besides; nothing of it changes what they do. */
    private static final Set<String> RECORDS = Set.of("planned", "trigger", "targets", "witness", "problem");

    private final ClusterNames names;
    private final Duration timeLimit;
    private final boolean asPlanned;

    /** Where the schedule names the fault that another one waits for; by the waiting fault's id. */
    private final Map<String, YamlValue> awaited = new LinkedHashMap<>();

    /**
     * @param names what faults may name
     * @param asPlanned whether a fault is taken as it was planned where its entry tells that
     */
    public ScheduleReader(ClusterNames names, Duration timeLimit, boolean asPlanned) {
        this.names = names;
        this.timeLimit = timeLimit;
        this.asPlanned = asPlanned;
    }

    /**
     * Reads a single fault that is to strike at once, written as in a scenario but without a beginning.
     *
     * @param id its name
     * @param text YAML such as {@code kill: leader(orders-0)} or {@code {delay: {link: 2>1, latency: 50ms}, for: 5s}}
     * @param names what it may name
     * @throws ScenarioException if it names no fault, or something that there isn't; it shows the text
     */
    public static FaultSpec readOne(String id, String text, ClusterNames names) {
        YamlValue root = YamlValue.parseShown("fault", text);
        Map<String, YamlValue> entries = root.map();
        entries.forEach((key, value) -> {
            if (BEGINNINGS.contains(key)) {
                throw value.error("'" + key + "' belongs to a schedule; this fault strikes at once");
            }
        });
        String kind = kind(root, entries, LENGTHS);
        return new FaultSpec(
                id,
                Duration.ZERO,
                lasts(entries, kind, root),
                FaultKinds.read(kind, isShortCommand(entries) ? root : entries.get(kind), names));
    }

    /** Reads the list. */
    public List<FaultSpec> read(YamlValue list) {
        List<FaultSpec> faults = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        Mistakes mistakes = new Mistakes();
        int number = 0;
        for (YamlValue item : list.list()) {
            String standardId = "f" + ++number;
            mistakes.read(() -> withNewId(item, standardId, ids)).ifPresent(faults::add);
        }
        mistakes.throwAny();
        checkAwaited(ids);
        faults.stream().filter(FaultSpec::atStart).forEach(this::requireNotAwaited);
        return faults;
    }

    private FaultSpec withNewId(YamlValue item, String standardId, Set<String> ids) {
        FaultSpec fault = fault(item, standardId);
        if (!ids.add(fault.id())) {
            throw item.error("the fault id '" + fault.id() + "' stands twice");
        }
        if (fault.atStart() && !(fault.fault() instanceof LinkFault link && link.needsNoCluster())) {
            throw item.error(
                    "'at: start' is for effects on links between node ids; there are no roles and partitions yet");
        }
        if (fault.atStart() && fault.lastsToTheEnd()) {
            throw item.error("'at: start' needs 'for': the workload begins when the fault is healed");
        }
        return fault;
    }

    private void requireNotAwaited(FaultSpec early) {
        for (YamlValue name : awaited.values()) {
            if (name.text().equals(early.id())) {
                throw name.error("'" + early.id() + "' is healed before the workload begins; write 'at: 0s'");
            }
        }
    }

    private FaultSpec fault(YamlValue item, String standardId) {
        Map<String, YamlValue> entries = item.map();
        if (asPlanned && entries.containsKey("planned")) {
            return fault(entries.get("planned"), standardId);
        }
        Set<String> others = new HashSet<>(Set.of("id"));
        others.addAll(BEGINNINGS);
        others.addAll(LENGTHS);
        others.addAll(RECORDS);
        String kind = kind(item, entries, others);
        String id = entries.containsKey("id") ? entries.get("id").text() : standardId;
        return new FaultSpec(
                id,
                anchor(id, new Entries(item, entries)),
                lasts(entries, kind, item),
                FaultKinds.read(kind, isShortCommand(entries) ? item : entries.get(kind), names),
                entries.containsKey("optional") && entries.get("optional").truth());
    }

    /** {@code {run: COMMAND, heal: ..., witness: ...}}: the fault's keys stand in the entry itself. */
    private static boolean isShortCommand(Map<String, YamlValue> entries) {
        return entries.containsKey("run") && !entries.get("run").isMap();
    }

    private static String kind(YamlValue item, Map<String, YamlValue> entries, Set<String> others) {
        List<String> kinds = entries.keySet().stream()
                .filter(key -> !others.contains(key))
                .filter(key -> !(isShortCommand(entries) && CommandFault.KEYS.contains(key)))
                .toList();
        Set<String> known = new HashSet<>(others);
        FaultKinds.ALL.forEach(kind -> known.add(kind.word()));
        for (String key : kinds) {
            if (kinds.size() > 1
                    && !known.contains(key)
                    && Suggestion.nearest(key, known).isPresent()) {
                throw item.key(key).unknownKey(known);
            }
        }
        if (kinds.size() != 1) {
            throw item.error(
                    kinds.isEmpty() ? "no fault kind; known: " + FaultKinds.words() : "several fault kinds: " + kinds);
        }
        return kinds.get(0);
    }

    private static Duration lasts(Map<String, YamlValue> entries, String kind, YamlValue item) {
        YamlValue restart = entries.get("restart-after");
        if (restart != null && !FaultKinds.find(kind).map(FaultKind::endsNodes).orElse(true)) {
            throw restart.error(
                    "belongs to kill and other faults that end nodes; those that don't last as long as 'for' says");
        }
        if (restart != null && entries.containsKey("for")) {
            throw item.error("'for' and 'restart-after' mean the same; one of them was expected");
        }
        YamlValue lasts = restart == null ? entries.get("for") : restart;
        // Without an end the fault lasts until everything is healed at the time limit.
        return lasts == null ? FaultSpec.TO_THE_END : lasts.duration();
    }

    private Anchor anchor(String id, Entries entries) {
        List<String> given =
                Stream.of("at", "after", "when").filter(entries::has).toList();
        if (given.isEmpty()) {
            throw entries.owner()
                    .error("the key 'at', 'after' or 'when' is missing: when does the fault begin, as in 'at: 5s'");
        }
        if (given.size() > 1) {
            throw entries.owner().error("several beginnings: " + given + "; one was expected");
        }
        YamlValue anchor = entries.required(given.get(0));
        if (given.get(0).equals("at")) {
            return at(anchor, entries.find("within").or(() -> entries.find("not-before")));
        }
        Duration within = entries.find("within").map(this::limited).orElse(timeLimit);
        Duration notBefore = entries.find("not-before").map(this::limited).orElse(Duration.ZERO);
        if (notBefore.compareTo(within) >= 0) {
            throw entries.owner().error("'not-before' is no earlier than 'within': there is no time to wait in");
        }
        return given.get(0).equals("after")
                ? after(id, anchor, notBefore, within)
                : when(id, anchor, notBefore, within);
    }

    private Anchor at(YamlValue anchor, Optional<YamlValue> waiting) {
        if (waiting.isPresent()) {
            throw waiting.get().error("belongs to 'after' and 'when'; 'at' waits for nothing");
        }
        if (!anchor.isMap() && !anchor.isList() && anchor.text().equals("start")) {
            return new Anchor.Start();
        }
        if (anchor.duration().compareTo(timeLimit) >= 0) {
            throw anchor.error(
                    "the fault would begin after the end: the time limit is " + DurationText.format(timeLimit));
        }
        return new Anchor.At(anchor.duration());
    }

    private Duration limited(YamlValue time) {
        if (time.duration().compareTo(timeLimit) > 0) {
            throw time.error("lies after the end: the time limit is " + DurationText.format(timeLimit));
        }
        return time.duration();
    }

    private Anchor after(String id, YamlValue anchor, Duration notBefore, Duration within) {
        Entries entries = anchor.entriesOr("fault", "delay");
        return new Anchor.On(condition(id, "healed", entries.required("fault")), notBefore, delay(entries), within);
    }

    private Anchor when(String id, YamlValue when, Duration notBefore, Duration within) {
        Set<String> known = new HashSet<>(Condition.WORDS);
        known.add("delay");
        Entries entries = new Entries(when, when.map(known));
        List<String> words = entries.byKey().keySet().stream()
                .filter(Condition.WORDS::contains)
                .toList();
        if (words.size() != 1) {
            throw when.error("one condition was expected, of "
                    + Condition.WORDS.stream().sorted().collect(Collectors.joining(", ")));
        }
        Condition condition = condition(id, words.get(0), entries.required(words.get(0)));
        return new Anchor.On(condition, notBefore, delay(entries), within);
    }

    private static Duration delay(Entries entries) {
        return entries.find("delay").map(YamlValue::duration).orElse(Duration.ZERO);
    }

    private Condition condition(String id, String word, YamlValue value) {
        Condition condition = Condition.read(word, value, names);
        condition.awaitedFault().ifPresent(other -> awaited.put(id, value));
        return condition;
    }

    /** Called when all faults are known: each that is waited for has to exist, and none may wait for itself in the end. */
    private void checkAwaited(Set<String> ids) {
        Map<String, String> next = new HashMap<>();
        awaited.forEach((id, fault) -> next.put(id, fault.text()));
        awaited.forEach((id, fault) -> {
            if (!ids.contains(fault.text())) {
                throw fault.error("there is no fault '" + fault.text() + "'");
            }
            Set<String> seen = new HashSet<>(Set.of(id));
            for (String at = id; next.containsKey(at); ) {
                at = next.get(at);
                if (!seen.add(at)) {
                    throw fault.error("the fault '" + id + "' would never begin: these wait for one another: "
                            + String.join(", ", seen.stream().sorted().toList()));
                }
            }
        });
    }
}
