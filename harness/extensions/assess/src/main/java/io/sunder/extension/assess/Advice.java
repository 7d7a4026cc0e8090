package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The remedies that were tried for the damage of a run, all together, and the run with them. */
record Advice(FailureRun before, List<Remedy> remedies, FailureRun after) {

    static Advice untried(FailureRun run) {
        return new Advice(run, List.of(), run);
    }

    /**
     * Returns whether the loss, or else the lasting outage, is gone. A longer outage may be the price of losing
     * nothing.
     */
    boolean cures() {
        return before.lost() > 0
                ? after.isSurvived()
                : after.lost() == 0 && after.result().status() == Status.VALID && !after.hasLastingOutage();
    }

    /** Returns the remedy to add next; empty if there is nothing left to cure, or to try. */
    Optional<Remedy> nextRemedy() {
        if (cures() || after.damage().isEmpty()) {
            return Optional.empty();
        }
        return before.lost() > 0 ? Remedy.againstLoss(after, remedies) : Remedy.againstOutage(after, remedies);
    }

    Advice with(Remedy remedy, FailureRun run) {
        return new Advice(
                before, Stream.concat(remedies.stream(), Stream.of(remedy)).toList(), run);
    }

    /** Returns a text such as {@code acks=all (producer.properties:4)}. */
    String change() {
        Configuration original = before.scenario().configuration();
        Scenario from = original.scenario();
        Scenario to = after.scenario().configuration().scenario();
        List<String> parts = new ArrayList<>(
                remedies.stream().map(remedy -> remedy.describe(original)).toList());
        if (to.cluster().brokers() > from.cluster().brokers()) {
            parts.add(to.cluster().brokers() + " brokers");
        }
        for (int i = 0; i < from.topics().size(); i++) {
            TopicSpec changed = to.topics().get(i);
            from.topics().get(i).config().keySet().stream()
                    .filter(name -> !changed.config().containsKey(name))
                    .sorted()
                    .forEach(name -> parts.add("no " + name + " on the topic " + changed.name()));
        }
        return String.join(", and ", parts);
    }
}
