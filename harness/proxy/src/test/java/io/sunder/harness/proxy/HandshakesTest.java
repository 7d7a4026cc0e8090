package io.sunder.harness.proxy;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import io.sunder.harness.proxy.toxic.DropSynToxic;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandshakesTest {
    private static Toxic toxic(String name, Toxic.Attributes attributes) {
        return new Toxic(name.hashCode(), 0, name, "any", "upstream", 1, attributes, new ToxicMeter());
    }

    @Test
    void aProxyForOtherHostsAnswersUntilItsOwnEffectHasCountedBytes() {
        Toxic other = toxic("delay-0-upstream", new Toxic.Attributes() {});
        Toxic own = toxic("stall-1-upstream", new Toxic.Attributes() {});
        List<Toxic> toxics = List.of(other, own, toxic("stall-1-drop_syn", new DropSynToxic("stall-1-")));
        InetSocketAddress everywhere = new InetSocketAddress(9092);

        other.meter().entered.add(10);
        assertFalse(Handshakes.areDropped(toxics, everywhere));
        assertTrue(Handshakes.areDropped(toxics, new InetSocketAddress("127.0.0.1", 9092)));

        own.meter().entered.add(10);
        assertTrue(Handshakes.areDropped(toxics, everywhere));
    }
}
