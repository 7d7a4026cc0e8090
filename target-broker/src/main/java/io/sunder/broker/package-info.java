/**
 * The built-in broker: follower-fetch replication over Kafka's wire protocol, with historical bugs that can be enabled
 * individually and are off by default. It validates the harness: each planted defect must produce the expected anomaly,
 * and a run without defects must produce none. The broker always runs in its own process or container and does not
 * depend on the harness.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.broker;
