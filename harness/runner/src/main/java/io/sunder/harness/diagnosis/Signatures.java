package io.sunder.harness.diagnosis;

import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.finding.AnomalyLocations;
import io.sunder.histories.check.finding.AnomalyLocations.FindingPlace;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.event.ClientError;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Derives the signature of every violation of a run, not only of the verdict's examples. */
public final class Signatures {
    private final CheckedHistory checked;
    private final ViolatedRun run;
    private final Map<Signature, Map<String, Long>> counts = new LinkedHashMap<>();

    private Signatures(CheckedHistory checked, Optional<Path> directory) {
        this.checked = checked;
        this.run = new ViolatedRun(checked, directory);
    }

    /**
     * Groups the violations of a run by signature. Each violation is in at least one group; a record with more than two
     * copies is in several if the copies have different causes.
     *
     * @param run the run directory, if there is one; a replica dump that is missing or damaged explains nothing
     * @return groups without tickets, the most severe anomaly first, and the broken invariants last, by time
     */
    public static List<ViolationGroup> of(CheckedHistory checked, Optional<Path> run) {
        Signatures signatures = new Signatures(checked, run);
        checked.verdict().violations().stream()
                .sorted(Comparator.comparing(found -> found.kind().isInvariant()))
                .forEach(signatures::add);
        return signatures.counts.entrySet().stream()
                .map(group -> new ViolationGroup(group.getKey(), group.getValue()))
                .toList();
    }

    private void add(Findings found) {
        if (found.kind().isInvariant()) {
            found.examples()
                    .forEach(example -> add(
                            signature(
                                    Violation.ofInvariant(found.kind(), example),
                                    example.clause().isPresent()),
                            1,
                            example.partition()));
        } else if (found.kind().concernsApplication()) {
            addOfApplication(found);
        } else if (found.kind() == AnomalyKind.FATAL_ERROR) {
            found.examples().forEach(this::addFatalError);
        } else {
            addOfHistory(found, false);
            addOfHistory(found, true);
        }
    }

    /** Adds the fatal error of an example. The verdict has an example of every cause, so none is missed. */
    private void addFatalError(AnomalyExample example) {
        Optional<String> cause = Optional.ofNullable(run.history()
                        .cluster()
                        .clientErrors()
                        .get(example.events().get(0)))
                .map(ClientError::cause);
        add(new Signature(AnomalyKind.FATAL_ERROR, Set.of(), cause), 1, example.partition());
    }

    /** Each example stands for the extent at the same position, and has its cause if the trace shows one. */
    private void addOfApplication(Findings found) {
        Optional<String> application =
                run.history().header().flatMap(HistoryHeader::application).map(ApplicationContract::name);
        for (int i = 0; i < found.examples().size(); i++) {
            AnomalyExample example = found.examples().get(i);
            Optional<Fact> cause = example.step().flatMap(FaultyStep::mechanism).flatMap(Fact::of);
            Set<Fact> facts = cause.isPresent()
                    ? Circumstances.ofUpgrades(run.history(), OptionalInt.empty(), EventIndex.NEVER)
                    : Circumstances.of(Violation.unlocated(found.kind(), example.partition()), run);
            cause.ifPresent(facts::add);
            example.clause().ifPresent(permission -> facts.add(Fact.ALLOWED_BY_SETTINGS));
            add(
                    new Signature(found.kind(), facts, Optional.empty(), List.of(), application),
                    found.extents().get(i).count(),
                    example.partition());
        }
    }

    /** Adds the violations that only the requirements forbid if {@code onlyRequired}, and otherwise all others. */
    private void addOfHistory(Findings found, boolean onlyRequired) {
        Map<String, Long> unlocated = new TreeMap<>(onlyRequired ? found.onlyRequired() : found.byPartition());
        if (!onlyRequired) {
            found.onlyRequired().forEach((name, count) -> unlocated.merge(name, -count, Long::sum));
        }
        for (AnomalyLocations locations : checked.locations()) {
            if (locations.kind() == found.kind()
                    && locations.anomalyClass() == AnomalyClass.VIOLATION
                    && locations.onlyRequired() == onlyRequired) {
                String name = locations.partition();
                locations.places().forEach(place -> {
                    unlocated.merge(name, -1L, Long::sum);
                    violations(found.kind(), name, place)
                            .map(violation -> signature(violation, onlyRequired))
                            .distinct()
                            .forEach(signature -> add(signature, 1, name));
                });
            }
        }
        // The violations of nodes and of the recovery have no place in a partition.
        for (Exit exit : exits(found, run.history(), onlyRequired)) {
            unlocated.merge(exit.name(), -1L, Long::sum);
            add(signature(Violation.of(exit), onlyRequired), 1, exit.name());
        }
        unlocated.forEach((name, count) -> {
            if (count > 0) {
                add(signature(Violation.unlocated(found.kind(), name), onlyRequired), count, name);
            }
        });
    }

    /** Returns one violation or, for a duplicate, one for each copy after the first. */
    private Stream<Violation> violations(AnomalyKind kind, String partition, FindingPlace place) {
        if (place.value().isEmpty()) {
            return Stream.of(new Violation(
                    kind, partition, place.offset(), Records.NONE, place.firstEvent(), place.lastEvent()));
        }
        Records records = run.history()
                .partition(run.history().partitionIds().id(partition))
                .records();
        long value = place.value().getAsLong();
        int row = records.rowsAt(place.offset())
                .intStream()
                .filter(other -> records.value(other) == value)
                .findFirst()
                .orElse(records.rowOf(value));
        if (kind == AnomalyKind.DUPLICATE
                && row != Records.NONE
                && records.occurrences(row).size() > 1) {
            return records.occurrences(row)
                    .intStream()
                    .boxed()
                    .sorted(Comparator.comparingLong(records::offset))
                    .skip(1)
                    .map(copy -> new Violation(
                            kind,
                            partition,
                            records.offset(copy),
                            copy,
                            place.firstEvent(),
                            Math.max(place.lastEvent(), records.firstSeen(copy))));
        }
        long seenEvent = row == Records.NONE || records.firstSeen(row) == Records.NONE
                ? place.firstEvent()
                : records.firstSeen(row);
        return Stream.of(new Violation(
                kind, partition, place.offset(), row, Math.min(seenEvent, place.firstEvent()), place.lastEvent()));
    }

    /** Returns the signature of a violation. One that the settings allow is never recognized as a bug of the broker. */
    private Signature signature(Violation violation, boolean onlyRequired) {
        if (onlyRequired) {
            Set<Fact> facts = Circumstances.of(violation, run);
            facts.add(Fact.ALLOWED_BY_SETTINGS);
            return new Signature(violation.kind(), facts, violation.exit().flatMap(Exit::error));
        }
        return Recognizers.recognize(violation, run)
                .orElseGet(() -> new Signature(
                        violation.kind(),
                        Circumstances.of(violation, run),
                        violation.exit().flatMap(Exit::error)));
    }

    /** Returns the exits that the examples cite. The verdict has an example of every exit, so none is missed. */
    private static List<Exit> exits(Findings found, HistoryIndex history, boolean onlyRequired) {
        return history.cluster().incarnations().exits().stream()
                .filter(exit -> found.kind() == AnomalyKind.NODE_EXIT
                        && found.examples().stream()
                                .filter(example -> example.clause().isPresent() == onlyRequired)
                                .anyMatch(example -> example.events().contains(exit.exitedEvent())))
                .toList();
    }

    private void add(Signature signature, long count, String subject) {
        counts.computeIfAbsent(signature, _ -> new HashMap<>()).merge(subject, count, Long::sum);
    }
}
