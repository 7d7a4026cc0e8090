package io.sunder.harness.campaign.shrink;

import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.ScheduleEntry;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the triggers, waits and heals of a scenario valid when faults are removed. A path names each entry. */
record FaultReferences(Scenario scenario, FaultTimes times) {

    /** Returns the waits and heals that are only about removed faults. */
    Set<String> dependentSteps(Set<String> removed) {
        Set<String> remaining = newIds(removed).keySet();
        Set<String> dependent = new HashSet<>();
        entries().forEach((path, entry) -> {
            if ((entry instanceof ScheduleEntry.Heal heal
                            && heal.faults().stream().noneMatch(remaining::contains))
                    || (entry.isStep()
                            && !entry.awaitedFault().map(remaining::contains).orElse(true))) {
                dependent.add(path);
            }
        });
        return dependent;
    }

    /** Edits the remaining entries of a document that still has all of them. */
    ScenarioDocument adjust(ScenarioDocument document, Set<String> removed) {
        Map<String, String> ids = newIds(removed);
        Map<String, ScheduleEntry> remaining = entries();
        remaining.keySet().removeAll(removed);
        ScenarioDocument edited = document;
        for (Map.Entry<String, ScheduleEntry> entry : remaining.entrySet()) {
            String path = entry.getKey();
            for (YamlValue word : document.scalars(path + ".after", path + ".when", path + ".wait", path + ".heal")) {
                edited = edited.with(ScenarioDocument.pathOf(word), ids.getOrDefault(word.text(), word.text()));
            }
            if (entry.getValue() instanceof ScheduleEntry.Heal heal) {
                edited = withoutUnusedWords(edited, path + ".heal", heal, ids.keySet());
            } else if (entry.getValue() instanceof FaultSpec fault
                    && !fault.awaitedFault().map(ids::containsKey).orElse(true)) {
                edited = atRecordedTime(edited, path, fault);
            }
        }
        return edited;
    }

    private Map<String, ScheduleEntry> entries() {
        Map<String, ScheduleEntry> byPath = new LinkedHashMap<>();
        scenario.schedule().entries().forEach(entry -> byPath.put("faults[" + byPath.size() + "]", entry));
        return byPath;
    }

    /** Returns the id of each remaining fault by its old id. A fault without a written id has its number. */
    private Map<String, String> newIds(Set<String> removed) {
        Map<String, String> ids = new HashMap<>();
        ScenarioDocument document = scenario.document();
        entries().forEach((path, entry) -> {
            if (entry instanceof FaultSpec fault && !removed.contains(path)) {
                ids.put(fault.id(), document.at(path + ".id").isPresent() ? fault.id() : "f" + (ids.size() + 1));
            }
        });
        return ids;
    }

    /** Removes the words of a heal that mean none of the remaining faults. */
    private ScenarioDocument withoutUnusedWords(
            ScenarioDocument document, String path, ScheduleEntry.Heal heal, Set<String> remaining) {
        Set<String> used = scenario.faults().stream()
                .filter(fault -> remaining.contains(fault.id()) && heal.faults().contains(fault.id()))
                .flatMap(fault -> Stream.concat(
                        Stream.of(fault.id(), fault.fault().kind().name(), "all"),
                        fault.fault().selectors().stream().map(Object::toString)))
                .collect(Collectors.toSet());
        ScenarioDocument edited = document;
        for (YamlValue word : scenario.document().scalars(path).reversed()) {
            edited = used.contains(word.text()) ? edited : edited.without(ScenarioDocument.pathOf(word));
        }
        return edited;
    }

    /** Replaces the trigger of a fault with the time at which it was injected, which a written file has in seconds. */
    private ScenarioDocument atRecordedTime(ScenarioDocument document, String path, FaultSpec fault) {
        Duration time = (document.isGenerated() || fault.event().isPresent())
                ? times.start(fault)
                : times.start(fault).plusMillis(500).truncatedTo(ChronoUnit.SECONDS);
        Map<String, Object> trigger = new HashMap<>();
        fault.anchor()
                .withoutAwaitedFault(time)
                .putInto(trigger, scenario.limits().time());
        return document.withoutKeys(path, List.of("after", "when", "within", "not-before")::contains)
                .withAll(path, trigger);
    }
}
