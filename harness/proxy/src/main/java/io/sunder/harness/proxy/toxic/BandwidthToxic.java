package io.sunder.harness.proxy.toxic;

import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.List;

/**
 * Limits the bandwidth of each connection.
 *
 * @param rate kilobytes (1000 bytes) per second; at 0 or less, no bytes pass, whereas Toxiproxy then sets no limit
 */
record BandwidthToxic(long rate) implements Toxic.Attributes {
    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new ThrottlingStage(flow, meter, rate, List.of());
    }
}
