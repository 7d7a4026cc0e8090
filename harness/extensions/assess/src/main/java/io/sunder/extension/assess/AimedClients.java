package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration.Property;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds the topics and the clients that a failure needs to aim at its {@link Weakness}. */
final class AimedClients {

    private AimedClients() {}

    /**
     * Returns a scenario's document with the topics and the workload of the trial's failure. Each of these topics is
     * modelled on the user's topic, and the last one also has its name. The workload gets the user's client settings.
     * The document is invalid if they conflict with the rest of the scenario.
     */
    static ScenarioDocument add(Trial trial, Scenario scenario) {
        Scenario written = trial.failure().written();
        if (written.workload().kind().coordinatorTopics().isEmpty()) {
            return scenario.document();
        }
        TopicSpec subject = trial.topic();
        List<TopicSpec> topics = new ArrayList<>();
        for (TopicSpec topic : written.topics()) {
            boolean last = topics.size() == written.topics().size() - 1;
            topics.add(new TopicSpec(
                    last ? subject.name() : "sunder-" + topic.name(),
                    topic.partitions(),
                    subject.replicationFactor(),
                    List.of(),
                    subject.config()));
        }
        return scenario.inFull().withTopics(topics).withWorkload(workload(trial, scenario.workload()));
    }

    private static WorkloadSettings workload(Trial trial, WorkloadSettings users) {
        WorkloadSettings written = trial.failure().written().workload();
        Map<Setting<?>, Object> values = new HashMap<>(users.values());
        values.keySet().retainAll(written.kind().settings());
        values.putAll(written.values());
        Map<String, String> consumer = new HashMap<>(written.get(Workload.CONSUMER));
        consumer.putAll(users.get(Workload.CONSUMER));
        if (trial.failure().aimsAt(Weakness.AUTO_COMMIT)) {
            consumer.putAll(written.get(Workload.CONSUMER));
        }
        WorkloadSettings merged = new WorkloadSettings(written.kind(), values);
        if (!trial.failure().aimsAt(Weakness.TRANSACTIONS)) {
            return merged.with(Workload.CONSUMER, consumer);
        }
        // A transaction commits the offsets itself, and the settings of a plain producer may not permit one.
        consumer.keySet().removeAll(List.of("enable.auto.commit", "auto.offset.reset", "isolation.level"));
        boolean used = trial.configuration().has(Property.TRANSACTIONS);
        return merged.with(Workload.CONSUMER, consumer)
                .with(Workload.PRODUCER, used ? users.get(Workload.PRODUCER) : Map.of());
    }
}
