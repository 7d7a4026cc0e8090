package io.sunder.harness.proxy.flow;

/**
 * A toxic of a proxy. Immutable: an update creates a new version with the same id.
 *
 * @param id unique in the proxy, even if a name is reused
 * @param version incremented by each update
 * @param name unique among the proxy's current toxics
 * @param type the name of its type in the API
 * @param stream the direction, spelled as in the request that created the toxic
 * @param toxicity the probability, from 0 to 1, that the toxic applies to a connection
 * @param meter the counters, shared by all versions
 */
public record Toxic(
        long id,
        int version,
        String name,
        String type,
        String stream,
        float toxicity,
        Attributes attributes,
        ToxicMeter meter) {

    /** The behavior and settings of a toxic type. Implemented by records whose components are the JSON attributes. */
    public interface Attributes {
        /** Creates the stage that applies the toxic to one flow. By default, it forwards everything unchanged. */
        default FlowStage stage(Flow flow, ToxicMeter meter) {
            return new FlowStage();
        }
    }

    public Stream direction() {
        return Stream.parse(stream).orElseThrow();
    }

    /** Returns whether the toxic acts on Kafka frames, in a flow's {@link FrameStage}. */
    public boolean actsOnFrames() {
        return attributes instanceof FrameRule.Attributes;
    }

    /** Returns the next version, with new settings. */
    public Toxic changed(float newToxicity, Attributes changed) {
        return new Toxic(id, version + 1, name, type, stream, newToxicity, changed, meter);
    }
}
