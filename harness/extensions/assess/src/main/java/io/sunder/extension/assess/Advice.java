package io.sunder.extension.assess;

import io.sunder.harness.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The remedies that were tried for one harm of a run, all together, and the run with them. */
record Advice(Harm harm, FailureRun before, List<Remedy> remedies, FailureRun after) {

    /**
     * Returns the harms for which remedies should be tried: the worst harm of each run with a severe one, and each
     * lesser harm in the run where it is greatest. A power loss of all brokers is omitted, because its only remedy
     * is an fsync for each write, whose cost no run can measure.
     */
    static List<Advice> untried(List<FailureRun> rows) {
        List<FailureRun> curable =
                rows.stream().filter(row -> !row.failure().cutsAllPower()).toList();
        List<Advice> all = new ArrayList<>();
        for (FailureRun row : curable) {
            Harm.severeIn(row).ifPresent(harm -> all.add(new Advice(harm, row, List.of(), row)));
        }
        for (Harm harm : List.of(Harm.FAILED_SENDS, Harm.DISORDER)) {
            curable.stream()
                    .filter(harm::isIn)
                    .max(Comparator.comparingLong(harm::amountIn))
                    .ifPresent(row -> all.add(new Advice(harm, row, List.of(), row)));
        }
        return all;
    }

    /** Returns whether the harm is gone, and no worse one has come. A lesser one may be the price. */
    boolean cures() {
        boolean worse = Stream.of(Harm.values())
                .anyMatch(other -> other.compareTo(harm) < 0 && other.isIn(after) && !other.isIn(before));
        boolean lucky =
                harm == Harm.LOSS && after.damage().filter(Damage::wasLucky).isPresent();
        return after.passesIfNotRequired() && !harm.isIn(after) && !worse && !lucky;
    }

    /** Returns whether other settings have prevented a loss. A change of the release alone is not one of settings. */
    boolean preventsLoss() {
        boolean onlyUpgrades = remedies.size() == 1
                && !after.trial()
                        .configuration()
                        .scenario()
                        .namedTarget()
                        .equals(before.trial().configuration().scenario().namedTarget());
        return harm == Harm.LOSS && after.damage().isPresent() && !harm.isIn(after) && !onlyUpgrades;
    }

    /** Returns whether a remedy that might prevent a loss has no result. */
    boolean leavesLossOpen() {
        return harm == Harm.LOSS && (after.damage().isEmpty() || nextRemedy().isPresent());
    }

    /** Returns the remedy to add next; empty if there is nothing left to cure, or to try. */
    Optional<Remedy> nextRemedy() {
        if (cures() || after.damage().isEmpty()) {
            return Optional.empty();
        }
        List<String> tried = remedies.stream().map(Remedy::text).toList();
        return new Remedies(after)
                .against(harm)
                .filter(remedy -> !tried.contains(remedy.text()))
                .findFirst();
    }

    Advice with(Remedy remedy, FailureRun run) {
        return new Advice(
                harm,
                before,
                Stream.concat(remedies.stream(), Stream.of(remedy)).toList(),
                run);
    }

    /** Returns a text such as {@code acks=all (producer.properties:4)}. */
    String change() {
        Scenario from = before.trial().configuration().scenario();
        Scenario to = after.trial().configuration().scenario();
        List<String> parts = new ArrayList<>(remedies.stream()
                .map(remedy -> remedy.describe(before.trial().configuration()))
                .toList());
        if (to.cluster().brokers() > from.cluster().brokers()) {
            parts.add(to.cluster().brokers() + " brokers");
        }
        return String.join(", and ", parts);
    }

    /** Returns what makes the change on a running cluster, where editing the files would not. */
    List<String> steps() {
        return remedies.stream().flatMap(remedy -> remedy.steps().stream()).toList();
    }
}
