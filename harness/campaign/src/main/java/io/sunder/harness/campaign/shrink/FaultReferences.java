package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.YamlText;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import io.sunder.harness.io.yaml.YamlValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the triggers, waits and heals of a file valid when faults are removed. Entries are named by their paths.
 *
 * @param written the items of {@code faults}
 * @param entries what they mean, in the same order
 */
record FaultReferences(List<YamlValue> written, List<ScheduleEntry> entries, FaultTimes times) {
    /** Returns the waits and heals that are only about removed faults. */
    Set<String> dependentSteps(Set<String> removed) {
        Set<String> remaining = newIds(removed).keySet();
        Set<String> dependent = new HashSet<>();
        for (int i = 0; i < entries.size(); i++) {
            if ((entries.get(i) instanceof ScheduleEntry.Heal heal
                            && heal.faults().stream().noneMatch(remaining::contains))
                    || (entries.get(i) instanceof ScheduleEntry.Wait wait
                            && !wait.condition()
                                    .awaitedFault()
                                    .map(remaining::contains)
                                    .orElse(true))) {
                dependent.add(written.get(i).path());
            }
        }
        return dependent;
    }

    /** Edits the remaining entries of a file that still has all of them. */
    YamlText adjust(YamlText file, Set<String> removed) {
        Map<String, String> ids = newIds(removed);
        YamlText edited = file;
        for (int i = 0; i < entries.size(); i++) {
            YamlValue entry = written.get(i);
            if (removed.contains(entry.path())) {
                continue;
            }
            edited = renumber(edited, entry, ids);
            if (entries.get(i) instanceof ScheduleEntry.Heal heal) {
                edited = withoutUnusedWords(edited, entry, heal, ids.keySet());
            } else if (entries.get(i) instanceof FaultSpec fault
                    && fault.event().isEmpty()
                    && !fault.awaitedFault().map(ids::containsKey).orElse(true)) {
                edited = atRecordedTime(edited, entry, fault);
            }
        }
        return edited;
    }

    /** Returns the id of each remaining fault by its old id. A fault without a written id has its number. */
    private Map<String, String> newIds(Set<String> removed) {
        Map<String, String> ids = new HashMap<>();
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) instanceof FaultSpec fault
                    && !removed.contains(written.get(i).path())) {
                ids.put(fault.id(), written.get(i).map().containsKey("id") ? fault.id() : "f" + (ids.size() + 1));
            }
        }
        return ids;
    }

    private static YamlText renumber(YamlText file, YamlValue entry, Map<String, String> ids) {
        List<YamlValue> words = Stream.of("after", "when", "wait", "heal")
                .flatMap(key -> entry.at(List.of(key)).stream())
                .flatMap(value -> Stream.concat(Stream.of(value), YamlText.inside(value)))
                .filter(YamlText::isScalar)
                .toList();
        YamlText edited = file;
        for (YamlValue word : words) {
            String id = ids.getOrDefault(word.text(), word.text());
            edited = word.is(id) ? edited : edited.replace(word, id);
        }
        return edited;
    }

    /** Removes the words of a heal that mean none of the remaining faults. */
    private YamlText withoutUnusedWords(
            YamlText file, YamlValue entry, ScheduleEntry.Heal heal, Set<String> remaining) {
        Set<String> used = entries.stream()
                .flatMap(one -> one instanceof FaultSpec fault
                                && remaining.contains(fault.id())
                                && heal.faults().contains(fault.id())
                        ? Stream.concat(
                                Stream.of(fault.id(), fault.fault().kind().name(), "all"),
                                fault.fault().selectors().stream().map(Object::toString))
                        : Stream.empty())
                .collect(Collectors.toSet());
        List<YamlValue> words = entry.at(List.of("heal")).orElseThrow().oneOrList();
        YamlText edited = file;
        for (int i = words.size() - 1; i >= 0; i--) {
            edited = used.contains(words.get(i).text()) ? edited : edited.without(words.get(i));
        }
        return edited;
    }

    /** Replaces the trigger of a fault with the time at which it was injected, rounded to seconds. */
    private YamlText atRecordedTime(YamlText file, YamlValue entry, FaultSpec fault) {
        YamlText edited =
                file.with(entry, "at", times.start(fault).plusMillis(500).toSeconds() + "s");
        for (String key : List.of("after", "when", "within", "not-before")) {
            edited = entry.at(List.of(key)).map(edited::without).orElse(edited);
        }
        return edited;
    }
}
