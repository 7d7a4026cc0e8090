package io.sunder.harness.run.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigType;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.junit.jupiter.api.Test;

class ClusterAdminTest {
    private static final ConfigEntry LAG = entry("replica.lag.time.max.ms", ConfigType.LONG);
    private static final ConfigEntry MISSPELT = entry("replica.lag.time.mx.ms", ConfigType.UNKNOWN);

    private static ConfigEntry entry(String name, ConfigType type) {
        return new ConfigEntry(name, "1", ConfigSource.STATIC_BROKER_CONFIG, false, true, List.of(), type, "");
    }

    @Test
    void onlyABrokerThatReportsTypesShowsWhatItDefines() {
        assertEquals(Map.of(LAG.name(), true, MISSPELT.name(), false), ClusterAdmin.defined(List.of(LAG, MISSPELT)));
        assertEquals(Map.of(), ClusterAdmin.defined(List.of(MISSPELT)));
    }

    @Test
    void aFeatureIsLoweredOrRaisedFromItsPresentLevel() {
        assertEquals(
                Map.of(
                        "a",
                        new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE),
                        "b",
                        new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE)),
                ClusterAdmin.updates(
                        Map.of("a", 1, "b", 1), Map.of("a", new FinalizedVersionRange((short) 2, (short) 2))));
    }
}
