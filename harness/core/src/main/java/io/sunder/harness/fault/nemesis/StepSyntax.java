package io.sunder.harness.fault.nemesis;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.NamedSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.Suggestion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the entries of a schedule that are not faults: {@code wait} and {@code heal}. */
final class StepSyntax {
    static final MappingSyntax CONDITION = WhenSyntax.with(EventCondition.SYNTAX);

    /** The schema defines the conditions once, for waits and triggers. */
    static final NamedSyntax NAMED_CONDITION = new NamedSyntax("condition", CONDITION);

    static final MappingSyntax WAIT = MappingSyntax.of(
            key(
                            "wait",
                            ChoiceSyntax.mappingOr(NAMED_CONDITION, ScalarSyntax.DURATION),
                            "A step that waits for a time, or for a condition such as {out-of-isr: slow}.")
                    .required(),
            key(
                            "within",
                            ScalarSyntax.DURATION,
                            "The longest wait for the condition. The default is 30s, or 3m with 'defaults: kafka'.")
                    .withSynonyms("timeout", "for"));

    static final MappingSyntax HEAL = MappingSyntax.of(key(
                    "heal",
                    ChoiceSyntax.oneOrList(ScalarSyntax.TEXT),
                    "A step that heals earlier faults: by their id, their kind or the name of their node, or all.")
            .required());

    private static final String ALL = "all";

    private StepSyntax() {}

    static boolean isWait(YamlValue entry) {
        return entry.isMap() && entry.map().containsKey("wait");
    }

    /** Returns whether an entry is a heal step, as opposed to a {@code command} fault with the key {@code heal}. */
    static boolean isHeal(YamlValue entry) {
        return entry.isMap()
                && entry.map().containsKey("heal")
                && FaultEntrySyntax.kinds(entry).isEmpty();
    }

    static ScheduleEntry readWait(YamlValue entry, ClusterNames names) {
        Entries entries = WAIT.entries(entry);
        YamlValue awaited = entries.required("wait");
        Optional<YamlValue> within = entries.find("within");
        if (awaited.isMap()) {
            Entries when = CONDITION.entries(awaited);
            return new ScheduleEntry.Wait(
                    WhenSyntax.read(when, names), when.duration("delay"), within.map(YamlValue::duration));
        } else if (within.isPresent()) {
            throw within.get().error("applies only to a wait for a condition, not to one for a time");
        }
        return new ScheduleEntry.Sleep(awaited.duration());
    }

    /** Reads a heal, and replaces each of its words with the ids of the faults that it means. */
    static ScheduleEntry readHeal(YamlValue entry, List<ScheduleEntry> earlier) {
        List<FaultSpec> active = activeAfter(earlier);
        Map<String, List<String>> idsByWord = new LinkedHashMap<>();
        for (FaultSpec fault : active) {
            Stream.of(
                            Stream.of(fault.fault().kind().name()),
                            fault.fault().selectors().stream().map(Object::toString),
                            Stream.of(ALL).filter(word -> !fault.untilRecovered()))
                    .flatMap(words -> words)
                    .forEach(word -> idsByWord
                            .computeIfAbsent(word, any -> new ArrayList<>())
                            .add(fault.id()));
        }
        active.forEach(fault -> idsByWord.put(fault.id(), List.of(fault.id())));
        List<String> ids = new ArrayList<>();
        for (YamlValue word : HEAL.entries(entry).required("heal").oneOrList()) {
            if (active.isEmpty()) {
                throw word.error("no fault is active at this step; a step with a duration is healed before the next"
                        + " step begins");
            } else if (!idsByWord.containsKey(word.text())) {
                throw word.error("no fault '" + word.text() + "' is active at this step; "
                        + Suggestion.orAll(word.text(), idsByWord.keySet()));
            }
            ids.addAll(idsByWord.get(word.text()));
        }
        return new ScheduleEntry.Heal(ids.stream().distinct().toList());
    }

    private static List<FaultSpec> activeAfter(List<ScheduleEntry> entries) {
        List<FaultSpec> active = new ArrayList<>();
        for (ScheduleEntry entry : entries) {
            if (entry instanceof FaultSpec fault && !fault.atStart() && (fault.isOpenEnded() || !fault.isStep())) {
                active.add(fault);
            } else if (entry instanceof ScheduleEntry.Heal heal) {
                active.removeIf(fault -> heal.faults().contains(fault.id()));
            }
        }
        return active;
    }
}
