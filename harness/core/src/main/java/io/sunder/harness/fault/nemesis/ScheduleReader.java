package io.sunder.harness.fault.nemesis;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.EventSelector;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.node.CommandFault;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ParseErrors;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.Suggestion;
import io.sunder.histories.trace.ProtocolEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Parses the {@code faults} of a scenario. A fault has one of the {@link FaultKinds}, a duration, and an anchor: {@code
 * at}, {@code after} or {@code when}. The last two accept {@code within} and {@code not-before}. A fault without an
 * anchor is a step, as are the entries of {@link StepSyntax}.
 */
public final class ScheduleReader {
    private static final MappingSyntax AFTER = MappingSyntax.withShorthand(
            key("fault", ScalarSyntax.TEXT, "The id of the other fault.").required(), WhenSyntax.DELAY);

    private static final List<KeySyntax> SCHEDULING_KEYS = List.of(
            key(
                            "at",
                            ChoiceSyntax.keywordOr(List.of("start"), ScalarSyntax.DURATION),
                            "Injects the fault at this time after the start of the workload, or before the nodes start.")
                    .withSynonyms("start", "time", "start-at"),
            key("after", AFTER, "Injects the fault when another fault is healed."),
            key("when", StepSyntax.NAMED_CONDITION, "Injects the fault when a condition holds, such as {acked: 500}.")
                    .withSynonyms("if", "on"),
            key("within", ScalarSyntax.DURATION, "Stops waiting for the trigger at this time."),
            key("not-before", ScalarSyntax.DURATION, "Starts waiting for the trigger at this time."),
            key(
                    "until",
                    ScalarSyntax.keywords(List.of("recovered"), "the end of an outage"),
                    "Keeps the fault active after the workload, until the rest of the cluster has recovered."),
            key("optional", ScalarSyntax.BOOLEAN, "Whether the run can be valid although this fault has no effect."));

    private static final MappingSyntax DURATION_KEYS = MappingSyntax.of(
            key(
                            "for",
                            ScalarSyntax.DURATION,
                            "The time until the heal. By default, the fault lasts until a heal step, or to the end.")
                    .withSynonyms("duration", "length", "heal-after"),
            key("restart-after", ScalarSyntax.DURATION, "The same as 'for', for faults that terminate nodes.")
                    .withSynonyms("restart", "downtime"));

    /** Informational keys in the recorded schedule of a run. They do not change the fault. */
    private static final List<KeySyntax> RECORDED_KEYS = Stream.of(
                    "planned", "trigger", "targets", "witness", "problem")
            .map(name -> KeySyntax.internal(name, Syntax.ANY))
            .toList();

    private static final FaultEntrySyntax IMMEDIATE = new FaultEntrySyntax(DURATION_KEYS);
    private static final FaultEntrySyntax SCHEDULED = new FaultEntrySyntax(MappingSyntax.of(
                    key("id", ScalarSyntax.TEXT, "The fault's name in reports and triggers. The default is f1, f2, ...")
                            .withSynonyms("name"))
            .and(SCHEDULING_KEYS)
            .and(Repetition.KEYS)
            .and(DURATION_KEYS.keys())
            .and(RECORDED_KEYS));

    private static final Syntax ENTRY = new ChoiceSyntax(
            StepSyntax::isWait, StepSyntax.WAIT, new ChoiceSyntax(StepSyntax::isHeal, StepSyntax.HEAL, SCHEDULED));

    /** The syntax of a list of faults. */
    public static final Syntax SYNTAX = new ListSyntax(ENTRY, 0);

    private final ClusterNames names;
    private final Duration timeLimit;
    private final boolean asPlanned;
    private final ParseErrors errors = new ParseErrors();
    private final Set<String> ids = new HashSet<>();

    /** The reference to the awaited fault, by the id of the waiting fault. */
    private final Map<String, YamlValue> awaited = new LinkedHashMap<>();

    /**
     * Creates a reader for one list of faults.
     *
     * @param names the nodes and partitions that faults may refer to
     * @param asPlanned whether to read an entry's {@code planned} form if it has one
     */
    public ScheduleReader(ClusterNames names, Duration timeLimit, boolean asPlanned) {
        this.names = names;
        this.timeLimit = timeLimit;
        this.asPlanned = asPlanned;
    }

    /** Returns whether a list of faults, which may be invalid, has an entry without a trigger. */
    public static boolean hasSteps(YamlValue list) {
        return list.isList()
                && list.list().stream()
                        .anyMatch(entry -> entry.isMap()
                                && FaultEntrySyntax.TRIGGERS.stream().noneMatch(entry.map()::containsKey));
    }

    /** Returns whether a name is already a key of schedule entries, and so cannot be the name of a fault. */
    static boolean isReserved(String name) {
        return Stream.of(SCHEDULED.common().keys(), CommandFault.KEYS, StepSyntax.WAIT.keys())
                .flatMap(List::stream)
                .anyMatch(key -> key.name().equals(name));
    }

    /**
     * Parses a single fault for immediate injection. It is written as in a scenario, but without an anchor.
     *
     * @param text YAML such as {@code kill: leader(orders-0)} or {@code {cut: 2-to-1, for: 5s}}
     * @throws ScenarioException if the text is not a valid fault; the message quotes the text
     */
    public static FaultSpec readOne(String id, String text, ClusterNames names) {
        YamlValue root = YamlValue.parseInline("fault", text);
        root.map().forEach((key, value) -> {
            if (Stream.concat(SCHEDULING_KEYS.stream(), Repetition.KEYS.stream())
                    .map(KeySyntax::name)
                    .anyMatch(key::equals)) {
                throw value.error("'" + key + "' is allowed only in a schedule; this fault is injected immediately");
            }
        });
        ParseErrors errors = new ParseErrors();
        errors.check(root, IMMEDIATE, names.resolvers());
        errors.throwAny();
        Entries entries = IMMEDIATE.of(root).entries(root);
        Fault fault = fault(entries, names).orElseThrow();
        return requireEventRoles(new FaultSpec(id, Duration.ZERO, duration(entries), fault), root);
    }

    /** Parses a list of faults, or throws a {@link ScenarioException} with all its errors. */
    public Schedule read(YamlValue list) {
        List<ScheduleEntry> entries = new ArrayList<>();
        int number = 0;
        for (YamlValue item : list.list()) {
            YamlValue entry = asPlanned && item.isMap() ? item.map().getOrDefault("planned", item) : item;
            errors.check(entry, ENTRY, names.resolvers());
            if (StepSyntax.isWait(entry)) {
                errors.read(() -> waitStep(entry)).ifPresent(entries::add);
            } else if (!StepSyntax.isHeal(entry)) {
                String defaultId = "f" + ++number;
                errors.read(() -> faults(SCHEDULED.of(entry).entries(entry), defaultId))
                        .ifPresent(entries::addAll);
            } else if (errors.isEmpty()) { // an invalid fault would seem not to be active
                errors.read(() -> StepSyntax.readHeal(entry, entries)).ifPresent(entries::add);
            }
        }
        Schedule schedule = new Schedule(names.named(), entries);
        awaited.forEach(this::checkAwaited);
        schedule.faults().stream().filter(FaultSpec::atStart).forEach(this::checkNotAwaited);
        errors.throwAny();
        return schedule;
    }

    private ScheduleEntry waitStep(YamlValue entry) {
        ScheduleEntry step = StepSyntax.readWait(entry, names);
        step.awaitedFault().filter(id -> !ids.contains(id)).ifPresent(id -> {
            throw entry.error("there is no fault '" + id + "' before this wait"
                    + (ids.isEmpty() ? "" : "; " + Suggestion.orAll(id, new TreeSet<>(ids))));
        });
        return step;
    }

    /** Returns the fault of an entry, or its repetitions, which take the place of its id. None if it is invalid. */
    private List<ScheduleEntry> faults(Entries entries, String defaultId) {
        Optional<FaultSpec> spec = spec(entries, defaultId);
        List<ScheduleEntry> all =
                spec.map(one -> Repetition.expand(one, entries, timeLimit)).orElse(List.of());
        if (spec.isPresent() && entries.has(Repetition.KEY)) {
            List<FaultSpec> repetitions = Schedule.of(all).faults();
            ids.remove(spec.get().id());
            repetitions.forEach(fault -> claimId(fault.id(), entries));
            // The last repetition depends on the trigger of the first, which may close a cycle.
            Optional.ofNullable(awaited.remove(spec.get().id()))
                    .ifPresent(other -> repetitions.forEach(fault -> awaited.put(fault.id(), other)));
        }
        return all;
    }

    private void claimId(String id, Entries entries) {
        if (!ids.add(id)) {
            errors.add(entries.owner().error("the fault id '" + id + "' appears twice"));
        }
    }

    /** Reads each part of an entry, even if another part is invalid. */
    private Optional<FaultSpec> spec(Entries entries, String defaultId) {
        String id = entries.text("id", defaultId);
        claimId(id, entries);
        Optional<Anchor> anchor = errors.read(() -> anchor(id, entries));
        Optional<Duration> duration = errors.read(() -> duration(entries));
        Optional<Fault> fault = errors.read(() -> fault(entries, names)).flatMap(Function.identity());
        if (anchor.isEmpty() || duration.isEmpty() || fault.isEmpty()) {
            return Optional.empty();
        }
        FaultSpec spec = new FaultSpec(
                id, anchor.get(), duration.get(), fault.get(), entries.flag("optional"), entries.has("until"));
        if (spec.untilRecovered() && !isOutage(spec.withInstancesOfEvent())) {
            throw entries.required("until")
                    .error("applies only to faults that terminate nodes, to those that cut, stall or blackhole links,"
                            + " to fail-log-dir, to reassign and to remove-voter");
        }
        if (spec.untilRecovered() && spec.atStart()) {
            throw entries.required("until")
                    .error("cannot be combined with 'at: start': the workload waits for the heal");
        }
        if (spec.atStart()
                && LinkFault.of(spec.fault()).filter(LinkFault::needsNoCluster).isEmpty()) {
            throw entries.owner()
                    .error("'at: start' supports only link faults between node ids; roles and partitions do not exist"
                            + " yet");
        }
        if (spec.atStart() && spec.lastsToTheEnd()) {
            throw entries.owner().error("'at: start' needs 'for': the workload starts when the fault is healed");
        }
        return Optional.of(requireEventRoles(spec, entries.owner()));
    }

    private void checkNotAwaited(FaultSpec early) {
        for (YamlValue name : awaited.values()) {
            if (name.text().equals(early.id())) {
                errors.add(name.error("'" + early.id() + "' is healed before the workload starts; write 'at: 0s'"));
            }
        }
    }

    /** Returns empty if the entry has no known kind, which is an error of its syntax. */
    private static Optional<Fault> fault(Entries entries, ClusterNames names) {
        if (FaultEntrySyntax.isShortCommand(entries.owner())) {
            return Optional.of(CommandFault.read(entries.text(CommandFault.KIND.name()), entries, names));
        }
        return FaultEntrySyntax.kinds(entries.owner()).stream()
                .findFirst()
                .map(kind -> kind.read(entries.required(kind.name()), names));
    }

    private static Duration duration(Entries entries) {
        if (!entries.has("restart-after")) {
            // Without a duration, the fault stays active until the time limit.
            return entries.find("for").map(YamlValue::duration).orElse(FaultSpec.TO_THE_END);
        }
        YamlValue restart = entries.required("restart-after");
        if (!FaultEntrySyntax.kinds(entries.owner()).stream().allMatch(FaultKind::terminatesNodes)) {
            throw restart.error("applies only to kill and other faults that terminate nodes; use 'for' instead");
        }
        if (entries.has("for")) {
            throw restart.error("'for' and 'restart-after' mean the same; one of them was expected");
        }
        return restart.duration();
    }

    private Anchor anchor(String id, Entries entries) {
        Optional<YamlValue> waiting = entries.find("within").or(() -> entries.find("not-before"));
        if (entries.has("at")) {
            return at(entries.required("at"), waiting);
        } else if (FaultEntrySyntax.TRIGGERS.stream().noneMatch(entries::has)) {
            if (waiting.isPresent()) {
                throw waiting.get()
                        .error("applies only to 'after' and 'when'; this entry has neither, so it is a step");
            }
            return new Anchor.Step();
        }
        Entries trigger = entries.has("after")
                ? AFTER.entries(entries.required("after"))
                : StepSyntax.CONDITION.entries(entries.required("when"));
        Condition condition = WhenSyntax.read(trigger, names);
        condition.awaitedFault().ifPresent(other -> awaited.put(id, WhenSyntax.awaitedFault(trigger)));
        Duration within = entries.find("within").map(this::limited).orElse(timeLimit);
        Duration notBefore = entries.find("not-before").map(this::limited).orElse(Duration.ZERO);
        if (notBefore.compareTo(within) >= 0) {
            throw entries.owner().error("'not-before' must be earlier than 'within'");
        }
        return new Anchor.On(condition, notBefore, trigger.duration("delay"), within);
    }

    private Anchor at(YamlValue anchor, Optional<YamlValue> waiting) {
        if (waiting.isPresent()) {
            throw waiting.get().error("applies only to 'after' and 'when', not to 'at'");
        }
        if (anchor.is("start")) {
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

    /** Checks that the trigger supplies each node that the fault selects with {@code event(ROLE)}. */
    private static FaultSpec requireEventRoles(FaultSpec spec, YamlValue entry) {
        Optional<ProtocolEvent.Kind> kind =
                spec.event().map(event -> event.filter().kind());
        for (ProtocolEvent.Role role : EventSelector.rolesIn(spec.fault().selectors())) {
            if (kind.isEmpty()) {
                throw entry.error(
                        "'" + new EventSelector(role) + "' needs a trigger such as 'when: {event: election}'");
            } else if (!kind.get().roles().contains(role)) {
                throw entry.error("the event '" + kind.get().keyword() + "' has no '" + new EventSelector(role)
                        + "', only "
                        + kind.get().roles().stream().map(EventSelector::new).toList());
            }
        }
        FaultContext.problemWithInstances(spec.withInstancesOfEvent()).ifPresent(problem -> {
            throw entry.error(problem);
        });
        return spec;
    }

    /** Checks that the awaited fault exists, and that it does not wait for the waiting one. */
    private void checkAwaited(String id, YamlValue fault) {
        if (!ids.contains(fault.text())) {
            errors.add(fault.error(
                    "there is no fault '" + fault.text() + "'; " + Suggestion.orAll(fault.text(), new TreeSet<>(ids))));
        }
        Set<String> seen = new TreeSet<>(Set.of(id));
        for (String at = id; awaited.containsKey(at); ) {
            at = awaited.get(at).text();
            if (!seen.add(at)) {
                errors.add(fault.error("the fault '" + id + "' would never be injected: these faults wait for each"
                        + " other: " + String.join(", ", seen)));
                return;
            }
        }
    }

    /** Returns whether the rest of the cluster must recover while a fault stays active. */
    private static boolean isOutage(Fault fault) {
        PossibleEffects effects = fault.declaration().effects();
        return (effects.has(PossibleEffects.Trait.OUTAGE) || fault.kind().terminatesNodes())
                && !effects.has(PossibleEffects.Trait.ON_INSTANCES);
    }
}
