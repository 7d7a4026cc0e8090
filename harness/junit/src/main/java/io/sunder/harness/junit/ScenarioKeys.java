package io.sunder.harness.junit;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** The keys of a fault or a topic, as a scenario file has them. */
record ScenarioKeys(Map<String, Object> values) {

    static ScenarioKeys of(String key, Object value) {
        return new ScenarioKeys(Map.of()).with(key, value);
    }

    ScenarioKeys with(String key, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(values);
        more.put(key, value instanceof Duration time ? time.toMillis() + "ms" : value);
        return new ScenarioKeys(more);
    }

    /** Returns JSON, which is YAML too. */
    @Override
    public String toString() {
        return JsonMapper.shared().writeValueAsString(values);
    }
}
