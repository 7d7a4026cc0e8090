package io.sunder.harness.run.admin;

import java.util.List;
import java.util.Map;

/**
 * Controls where the workload's share group starts a partition. The workload sets {@code earliest}, so that the group
 * misses nothing while it forms. Partitions that are added to a known topic must be read from offset 0 under any
 * setting (KAFKA-20742), and only Kafka's default, {@code latest}, tests that.
 */
public final class ShareGroupStart {
    private static final String SETTING = "share.auto.offset.reset";

    private final ClusterAdmin admin;
    private final String group;

    public ShareGroupStart(ClusterAdmin admin, String group) {
        this.admin = admin;
        this.group = group;
    }

    /**
     * Returns whether the group has stored its start offset in every partition, so that the setting no longer affects
     * them.
     */
    public boolean isStored(List<String> partitions) {
        return admin.shareStartOffsets(group, partitions).keySet().containsAll(partitions);
    }

    /** Sets {@code latest} or {@code earliest}. Throws {@link AdminException} if the cluster does not confirm it. */
    public void reset(String policy) {
        AdminRequest.send(() -> {
            admin.configureGroup(group, Map.of(SETTING, policy));
            return policy;
        });
    }
}
