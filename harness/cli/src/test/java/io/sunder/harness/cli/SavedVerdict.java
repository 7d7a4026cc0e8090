package io.sunder.harness.cli;

import io.sunder.harness.run.directory.RunDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The kinds and numbers in a run's {@code verdict.json}. Unlike the printed output, they survive a new wording. */
public final class SavedVerdict {
    private final JsonNode json;

    private SavedVerdict(JsonNode json) {
        this.json = json;
    }

    /** Reads the verdict of the latest run in a store. */
    public static SavedVerdict latest(Path store) {
        return new SavedVerdict(JsonMapper.shared()
                .readTree(RunDirectory.of(store.resolve("latest")).verdict()));
    }

    /** Returns the number of violations of each kind, such as {@code lost-write}. */
    public Map<String, Long> violations() {
        return json.required("anomalies")
                .propertyStream()
                .filter(kind -> kind.getValue().required("class").asString().equals("violation"))
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        kind -> kind.getValue().required("count").asLong()));
    }

    /** Returns the kinds of the reasons for an unknown verdict, such as {@code stopped-early}. */
    public List<String> unknownKinds() {
        return json.path("unknown-kinds").valueStream().map(JsonNode::asString).toList();
    }

    /** Returns the status of a guarantee, such as {@code held} or {@code not-checked}. */
    public String status(String guarantee) {
        return json.requiredAt("/guarantees/" + guarantee + "/status").asString();
    }

    /** Returns how many operations of a type, such as {@code send}, have succeeded. */
    public long succeeded(String operation) {
        return json.requiredAt("/operations/" + operation + "/ok").asLong();
    }

    /** Returns when the first fault began, on the clock of the history and the trace. */
    public Duration firstFaultTime() {
        return Duration.ofMillis(json.requiredAt("/faults/0/begin-ms").asLong());
    }

    /** Returns whether a broker has left an ISR. */
    public boolean leftIsr(int broker) {

        return json.requiredAt("/followers/disturbed")
                .valueStream()
                .anyMatch(replica -> replica.required("broker").asInt() == broker
                        && !replica.path("isr-exits").isEmpty());
    }

    /** Returns the ids of the faults that have a witness. */
    public List<String> witnessedFaults() {
        return faultsWith("witness");
    }

    /** Returns the ids of the faults that have ended. */
    public List<String> endedFaults() {
        return faultsWith("end-ms");
    }

    private List<String> faultsWith(String field) {
        return json.required("faults")
                .valueStream()
                .filter(fault -> fault.has(field))
                .map(fault -> fault.required("id").asString())
                .toList();
    }
}
