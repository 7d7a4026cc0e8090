package io.sunder.broker.controller;

/**
 * The controller's settings, with their names in {@code server.properties}.
 *
 * @param sessionTimeoutMs {@code broker.session.timeout.ms}: a broker without a heartbeat for this long is fenced
 * @param minInsyncReplicas {@code min.insync.replicas}, unless overridden for a topic
 * @param uncleanElection {@code unclean.leader.election.enable}, unless overridden for a topic
 * @param rebalance the settings of automatic preferred leader election
 */
public record ControllerSettings(
        long sessionTimeoutMs, int minInsyncReplicas, boolean uncleanElection, LeaderRebalance rebalance) {
    /**
     * The settings of automatic preferred leader election, with their names in {@code server.properties}.
     *
     * @param enabled {@code auto.leader.rebalance.enable}
     * @param checkIntervalMs {@code leader.imbalance.check.interval.seconds}, converted to milliseconds
     * @param toleratedPercent {@code leader.imbalance.per.broker.percentage}: the percentage of a broker's preferred
     *     partitions that other brokers may lead
     */
    public record LeaderRebalance(boolean enabled, long checkIntervalMs, int toleratedPercent) {
        /** Disables automatic preferred leader election. */
        public static final LeaderRebalance OFF = new LeaderRebalance(false, 300_000, 10);

        /** Validates the interval and the percentage. */
        public LeaderRebalance {
            if (checkIntervalMs <= 0 || toleratedPercent < 0) {
                throw new IllegalArgumentException("invalid leader imbalance check interval of " + checkIntervalMs
                        + " ms or tolerance of " + toleratedPercent
                        + "%: the interval must be positive and the percentage must not be negative");
            }
        }
    }
}
