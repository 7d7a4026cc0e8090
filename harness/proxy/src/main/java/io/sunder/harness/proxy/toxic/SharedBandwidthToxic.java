package io.sunder.harness.proxy.toxic;

import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.Stream;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits the bandwidth of the network interfaces at the ends of a proxy. All connections whose toxics name the same
 * interface share it, also those of other proxies. An interface sends and receives at the same time.
 *
 * @param rate kilobytes (1000 bytes) per second
 * @param client the name of the clients' interface; empty if it has no limit
 * @param server the name of the server's interface; empty if it has no limit
 */
record SharedBandwidthToxic(long rate, String client, String server) implements Toxic.Attributes {
    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        boolean upstream = flow.direction() == Stream.UPSTREAM;
        List<String> wires = new ArrayList<>();
        if (!client.isEmpty()) {
            wires.add(client + (upstream ? " sends" : " receives"));
        }
        if (!server.isEmpty()) {
            wires.add(server + (upstream ? " receives" : " sends"));
        }
        return new ThrottlingStage(flow, meter, rate, wires);
    }
}
