package io.sunder.harness.scenario;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.DictionarySyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.FollowerLimit;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/** Reads the limits on followers. Each is a duration, or a mapping of brokers, names and {@code all} to durations. */
final class FollowerLimitsSyntax {
    static final Syntax LIMIT =
            ChoiceSyntax.mappingOr(DictionarySyntax.of(ScalarSyntax.DURATION), ScalarSyntax.DURATION);

    private FollowerLimitsSyntax() {}

    static Map<FollowerLimit, Map<String, Duration>> parse(Entries file, ClusterNames names) {
        Map<FollowerLimit, Map<String, Duration>> limits = new EnumMap<>(FollowerLimit.class);
        for (FollowerLimit limit : FollowerLimit.values()) {
            file.find(limit.key()).ifPresent(value -> limits.put(limit, byNode(value, names)));
        }
        return limits;
    }

    private static Map<String, Duration> byNode(YamlValue value, ClusterNames names) {
        if (!value.isMap()) {
            return Map.of(FollowerLimit.ALL, value.duration());
        } else if (value.map().isEmpty()) {
            throw value.error("no follower has a limit; a duration, or a mapping such as {slow: 5s}, was expected");
        }
        Map<String, Duration> limits = new TreeMap<>();
        value.map().forEach((key, limit) -> {
            String node = key.equals(FollowerLimit.ALL) ? key : node(names.brokerOrName(value.key(key)));
            if (limits.put(node, limit.duration()) != null) {
                throw value.key(key).error("broker " + node + " already has a limit");
            }
        });
        return limits;
    }

    private static String node(Selector selector) {
        return selector instanceof Selector.ById ? selector.ids().getFirst().toString() : selector.toString();
    }
}
