package io.sunder.harness.toxiproxy;

import java.util.Map;

/**
 * A toxic of a proxy, as its API shows it. Immutable: a change makes another version of the same toxic.
 *
 * @param id tells toxics apart, also those that have the same name one after the other
 * @param version grows with each change of the same toxic
 * @param name unique in the proxy
 * @param type what it does; one of {@link #TYPES}
 * @param stream the direction, spelt as in the request that made it
 * @param toxicity the chance, from 0 to 1, that it acts on a connection
 * @param attributes its settings
 * @param meter what it has done so far; shared by all versions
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

    /** What a toxic of some type does, and its settings: a record, whose components the API reads and shows. */
    interface Attributes {
        /** A stage that does it in one flow of one connection. */
        FlowStage stage(Flow flow, ToxicMeter meter);
    }

    /** Hands everything on. */
    private record Noop() implements Attributes {
        @Override
        public FlowStage stage(Flow flow, ToxicMeter meter) {
            return new FlowStage();
        }
    }

    /** Every type, with the settings of a toxic that is told none. */
    static final Map<String, Attributes> TYPES = Map.ofEntries(
            Map.entry("latency", new LatencyToxic(0, 0)),
            Map.entry("bandwidth", new BandwidthToxic(0)),
            Map.entry("slow_close", new SlowCloseToxic(0)),
            Map.entry("timeout", new TimeoutToxic(0)),
            Map.entry("reset_peer", new ResetPeerToxic(0)),
            Map.entry("slicer", new SlicerToxic(0, 0, 0)),
            Map.entry("limit_data", new LimitDataToxic(0)),
            Map.entry("noop", new Noop()),
            Map.entry("kafka_old_greeting", new OldGreetingToxic()),
            Map.entry("kafka_addresses", new AddressToxic("")),
            Map.entry("kafka_hold", FrameRule.Attributes.of(FrameRule.Action.HOLD)),
            Map.entry("kafka_drop", FrameRule.Attributes.of(FrameRule.Action.DROP)),
            Map.entry("kafka_delay", FrameRule.Attributes.of(FrameRule.Action.DELAY)),
            Map.entry("kafka_close", FrameRule.Attributes.of(FrameRule.Action.CLOSE)),
            Map.entry("kafka_error", FrameRule.Attributes.of(FrameRule.Action.ERROR)));

    Stream direction() {
        return Stream.parse(stream).orElseThrow();
    }

    /** Whether it acts on Kafka frames, and so in a flow's {@link FrameStage}. */
    boolean isOnFrames() {
        return attributes instanceof FrameRule.Attributes;
    }

    /** Another version with other settings. */
    Toxic changed(float newToxicity, Attributes changed) {
        return new Toxic(id, version + 1, name, type, stream, newToxicity, changed, meter);
    }
}
