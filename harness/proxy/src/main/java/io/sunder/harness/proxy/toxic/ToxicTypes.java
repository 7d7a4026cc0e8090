package io.sunder.harness.proxy.toxic;

import io.sunder.harness.proxy.flow.FrameRule;
import io.sunder.harness.proxy.flow.ObserverToxic;
import io.sunder.harness.proxy.flow.Toxic;
import java.util.Map;

/** The registry of the types of toxics. */
public final class ToxicTypes {
    private record Noop() implements Toxic.Attributes {}

    /** All toxic types, with their default attributes. */
    public static final Map<String, Toxic.Attributes> DEFAULTS = Map.ofEntries(
            Map.entry("latency", new LatencyToxic(0, 0)),
            Map.entry("bandwidth", new BandwidthToxic(0)),
            Map.entry("shared_bandwidth", new SharedBandwidthToxic(0, "", "")),
            Map.entry("window", new WindowToxic(0, 65_536, 65_536)),
            Map.entry("slow_close", new SlowCloseToxic(0)),
            Map.entry("timeout", new TimeoutToxic(0)),
            Map.entry("reset_peer", new ResetPeerToxic(0)),
            Map.entry("slicer", new SlicerToxic(0, 0, 0)),
            Map.entry("limit_data", new LimitDataToxic(0)),
            Map.entry("retransmission", new PacketLossToxic(0)),
            Map.entry("silence", new SilenceToxic(0)),
            Map.entry("drop_syn", new DropSynToxic("")),
            Map.entry("answer_syn", new DropSynToxic.Answer()),
            Map.entry("noop", new Noop()),
            Map.entry("observer", new ObserverToxic(false, false, -1, false, false)),
            Map.entry("kafka_downgrade_api_versions", new ApiVersionsDowngradeToxic()),
            Map.entry("kafka_addresses", new AddressToxic("")),
            Map.entry("kafka_hold", FrameRule.Attributes.of(FrameRule.Action.HOLD)),
            Map.entry("kafka_drop", FrameRule.Attributes.of(FrameRule.Action.DROP)),
            Map.entry("kafka_delay", FrameRule.Attributes.of(FrameRule.Action.DELAY)),
            Map.entry("kafka_close", FrameRule.Attributes.of(FrameRule.Action.CLOSE)),
            Map.entry("kafka_error", FrameRule.Attributes.of(FrameRule.Action.ERROR)));

    private ToxicTypes() {}
}
