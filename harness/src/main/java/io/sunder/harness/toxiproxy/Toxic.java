package io.sunder.harness.toxiproxy;

import java.util.Map;

/**
 * A toxic of a proxy. Immutable: an update creates a new version with the same id.
 *
 * @param id unique in the proxy, even if a name is reused
 * @param version incremented by each update
 * @param name unique among the proxy's current toxics
 * @param type one of {@link #TYPES}
 * @param stream the direction, spelled as in the request that created the toxic
 * @param toxicity the probability, from 0 to 1, that the toxic applies to a connection
 * @param meter the counters, shared by all versions
 */
record Toxic(
        long id,
        int version,
        String name,
        String type,
        String stream,
        float toxicity,
        Attributes attributes,
        ToxicMeter meter) {

    /** The behavior and settings of a toxic type. Implemented by records whose components are the JSON attributes. */
    interface Attributes {
        /** Creates the stage that applies the toxic to one flow. By default, it forwards everything unchanged. */
        default FlowStage stage(Flow flow, ToxicMeter meter) {
            return new FlowStage();
        }
    }

    private record Noop() implements Attributes {}

    /** All toxic types, with their default attributes. */
    static final Map<String, Attributes> TYPES = Map.ofEntries(
            Map.entry("latency", new LatencyToxic(0, 0)),
            Map.entry("bandwidth", new BandwidthToxic(0)),
            Map.entry("slow_close", new SlowCloseToxic(0)),
            Map.entry("timeout", new TimeoutToxic(0)),
            Map.entry("reset_peer", new ResetPeerToxic(0)),
            Map.entry("slicer", new SlicerToxic(0, 0, 0)),
            Map.entry("limit_data", new LimitDataToxic(0)),
            Map.entry("noop", new Noop()),
            Map.entry("observer", new ObserverToxic(false, false, -1, false, false)),
            Map.entry("kafka_downgrade_api_versions", new ApiVersionsDowngradeToxic()),
            Map.entry("kafka_addresses", new AddressToxic("")),
            Map.entry("kafka_hold", FrameRule.Attributes.of(FrameRule.Action.HOLD)),
            Map.entry("kafka_drop", FrameRule.Attributes.of(FrameRule.Action.DROP)),
            Map.entry("kafka_delay", FrameRule.Attributes.of(FrameRule.Action.DELAY)),
            Map.entry("kafka_close", FrameRule.Attributes.of(FrameRule.Action.CLOSE)),
            Map.entry("kafka_error", FrameRule.Attributes.of(FrameRule.Action.ERROR)));

    Stream direction() {
        return Stream.parse(stream).orElseThrow();
    }

    /** Returns whether the toxic acts on Kafka frames, in a flow's {@link FrameStage}. */
    boolean actsOnFrames() {
        return attributes instanceof FrameRule.Attributes;
    }

    /** Returns the next version, with new settings. */
    Toxic changed(float newToxicity, Attributes changed) {
        return new Toxic(id, version + 1, name, type, stream, newToxicity, changed, meter);
    }
}
