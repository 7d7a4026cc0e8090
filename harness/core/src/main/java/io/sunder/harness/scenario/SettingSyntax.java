package io.sunder.harness.scenario;

import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.workloads.workload.ClientGroups;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Derives the syntax of a workload's {@link Setting} from the type of value that its parser requests. */
final class SettingSyntax implements Setting.Source {
    private Syntax requested = Syntax.ANY;

    private SettingSyntax() {}

    static <T> KeySyntax of(Setting<T> setting, WorkloadSettings defaults) {
        SettingSyntax probe = new SettingSyntax();
        setting.read(probe);
        KeySyntax key = KeySyntax.key(setting.key(), probe.requested, setting.description());
        return setting.formatter().apply(defaults.get(setting)).map(key::orElse).orElse(key);
    }

    @Override
    public int number(int min, int max) {
        requested = ScalarSyntax.integer(min, max);
        return min;
    }

    @Override
    public String text() {
        requested = ScalarSyntax.matching("[\\s\\S]*\\S[\\s\\S]*", value -> {
            if (value.text().isBlank()) {
                throw value.error("must not be empty");
            }
        });
        return "";
    }

    @Override
    public Duration duration() {
        requested = ScalarSyntax.DURATION;
        return Duration.ZERO;
    }

    @Override
    public String keyword(String kind, List<String> known) {
        requested = ScalarSyntax.keywords(known, "is not a valid " + kind);
        return known.get(0);
    }

    @Override
    public List<String> keywords(String kind, List<String> known) {
        requested = new ListSyntax(ScalarSyntax.keywords(known, "is not a valid " + kind), 1);
        return known;
    }

    @Override
    public Map<String, String> producerProperties() {
        requested = KafkaSettings.PRODUCER;
        return Map.of();
    }

    @Override
    public Map<String, String> consumerProperties() {
        requested = KafkaSettings.CONSUMER;
        return Map.of();
    }

    @Override
    public ClientGroups clientGroups() {
        requested = ClientGroupsSyntax.SYNTAX;
        return ClientGroups.NONE;
    }
}
