package io.sunder.broker.sim;

import io.sunder.histories.history.EventType;
import java.util.Random;
import java.util.function.LongSupplier;

/**
 * Writes a history in the format {@code sunder-history/1} to memory, in virtual time. Values and further fields are
 * passed as JSON text; each further field starts with a comma.
 */
final class SimHistory {
    /** The partition's name as a JSON string. */
    static final String PARTITION = "\"" + World.PARTITION + "\"";

    private final StringBuilder text = new StringBuilder(1 << 16);
    private final LongSupplier clockMs;
    private final long startMs;
    private final boolean leaderEpochs;
    private final boolean incarnations;
    private long nextEvent;
    private int nextProcess;
    private int nextValue;

    SimHistory(RunSettings settings, Evidence evidence, Random random, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.startMs = clockMs.getAsLong();
        this.leaderEpochs = evidence == Evidence.FULL || random.nextBoolean();
        this.incarnations = evidence == Evidence.FULL || (evidence != Evidence.CLIENTS && random.nextBoolean());
        text.append("{\"format\":\"sunder-history/1\"")
                .append(evidence == Evidence.EXACT ? "" : ",\"started\":\"2026-01-01T00:00:00Z\"")
                .append(",\"contract\":")
                .append(settings.contractJson())
                .append("}\n");
    }

    /** Returns the index of the next event. All events with a lower index precede this moment. */
    long nextEvent() {
        return nextEvent;
    }

    int newProcess() {
        return nextProcess++;
    }

    /** Returns a record value that is greater than all earlier ones. */
    int newValue() {
        return nextValue++;
    }

    void operation(int process, EventType type, String f, String value, String fields) {
        append(Integer.toString(process), type, f, value, fields);
    }

    void nemesis(String f, String value) {
        append("\"nemesis\"", EventType.INFO, f, value, "");
    }

    /** Writes an observer event with the given fields for the partition. */
    void observed(String f, String state) {
        append("\"observer\"", EventType.INFO, f, "{" + PARTITION + ":{" + state + "}}", "");
    }

    /** Records that a node is about to start or has exited, if this history has incarnations. */
    void node(int node, int incarnation, String state) {
        if (incarnations) {
            String value = "{\"node\":" + node + ",\"incarnation\":" + incarnation + ",\"state\":\"" + state + "\"}";
            append("\"observer\"", EventType.INFO, "node", value, "");
        }
    }

    boolean hasLeaderEpochs() {
        return leaderEpochs;
    }

    /** Returns the field {@code leader-epochs} with the given pairs, or nothing if this history omits it. */
    String leaderEpochs(String pairs) {
        return leaderEpochs && !pairs.isEmpty() ? ",\"leader-epochs\":{" + PARTITION + ":[" + pairs + "]}" : "";
    }

    private void append(String process, EventType type, String f, String value, String fields) {
        text.append("{\"index\":").append(nextEvent++);
        text.append(",\"time\":").append((clockMs.getAsLong() - startMs) * 1_000_000);
        text.append(",\"process\":").append(process);
        text.append(",\"type\":\"").append(type.json());
        text.append("\",\"f\":\"").append(f);
        text.append("\",\"value\":").append(value).append(fields).append("}\n");
    }

    String text() {
        return text.toString();
    }
}
