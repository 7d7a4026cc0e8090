package io.sunder.broker.replica;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.replica.ControllerLink.Heartbeat;
import io.sunder.broker.replica.ControllerLink.Registration;
import io.sunder.broker.replica.Peers.Outcome;
import io.sunder.broker.replica.ReplicaLog.ReplicaLogs;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;

/**
 * One incarnation of a broker, from startup to shutdown. Its replicas stay idle until the metadata contains the
 * registration of this incarnation, because older metadata describes the roles of a previous one.
 */
public final class BrokerNode {
    private final Registration registration;
    private final long heartbeatMs;
    private final LongSupplier clock;
    private final ControllerLink link;
    private final MetadataImage image = new MetadataImage();
    private final Replicas replicas;
    private long brokerEpoch = -1;
    private boolean started;
    private boolean fenced = true;
    private boolean stopping;
    private boolean shouldShutDown;
    private boolean heartbeatInFlight;
    private boolean metadataFetchInFlight;
    private long nextHeartbeatMs;
    private long nextMetadataFetchMs;

    /** Creates an unregistered broker. {@code heartbeatMs} is {@code broker.heartbeat.interval.ms}. */
    public BrokerNode(
            Registration registration,
            long heartbeatMs,
            ReplicaSettings settings,
            Behaviour behaviour,
            LongSupplier clock,
            ReplicaLogs logs,
            Peers peers,
            ControllerLink link,
            Logger logger) {
        this.registration = registration;
        this.heartbeatMs = heartbeatMs;
        this.clock = clock;
        this.link = link;
        this.replicas = new Replicas(settings, behaviour, clock, logs, peers, image, () -> brokerEpoch, logger);
    }

    /** Returns the replicas hosted by this broker. */
    public Replicas replicas() {
        return replicas;
    }

    /** Returns this broker's view of the metadata. Callers must not modify it. */
    public MetadataImage image() {
        return image;
    }

    /** Returns the broker epoch, or -1 before registration completes. A clean shutdown must persist it. */
    public long brokerEpoch() {
        return brokerEpoch;
    }

    /** Returns whether the broker is fenced, according to the last heartbeat response. */
    public boolean fenced() {
        return fenced;
    }

    /** Requests a controlled shutdown. {@link #shouldShutDown()} returns true once leadership has been handed over. */
    public void stop() {
        stopping = true;
        nextHeartbeatMs = 0;
    }

    /** Returns whether the controller has allowed the shutdown requested by {@link #stop()}. */
    public boolean shouldShutDown() {
        return shouldShutDown;
    }

    /** Runs time-based work. Call it every few milliseconds, or at {@link Replicas#nextDeadlineMs()}. */
    public void tick() {
        long now = clock.getAsLong();
        if (!heartbeatInFlight && now >= nextHeartbeatMs) {
            registerOrHeartbeat();
        }
        if (!metadataFetchInFlight && now >= nextMetadataFetchMs) {
            fetchMetadata();
        }
        if (started) {
            replicas.tick();
        }
    }

    private void registerOrHeartbeat() {
        heartbeatInFlight = true;
        nextHeartbeatMs = clock.getAsLong() + heartbeatMs;
        Runnable onFailure = () -> heartbeatInFlight = false;
        if (brokerEpoch < 0) {
            link.register(registration, new Outcome<>(this::onRegistered, onFailure));
        } else {
            Heartbeat heartbeat = new Heartbeat(registration.brokerId(), brokerEpoch, image.endOffset(), stopping);
            link.heartbeat(heartbeat, new Outcome<>(this::onHeartbeatResponse, onFailure));
        }
    }

    private void onRegistered(long epoch) {
        heartbeatInFlight = false;
        brokerEpoch = epoch;
        nextHeartbeatMs = 0;
        maybeStartReplicas();
    }

    private void onHeartbeatResponse(Heartbeat.Reply reply) {
        heartbeatInFlight = false;
        fenced = reply.fenced() || reply.error() != Errors.NONE;
        shouldShutDown = stopping && reply.shouldShutDown();
    }

    private void fetchMetadata() {
        metadataFetchInFlight = true;
        long from = image.endOffset();
        link.metadata(from, new Outcome<>(records -> onMetadata(from, records), () -> fetchMetadataIn(heartbeatMs)));
    }

    private void fetchMetadataIn(long delayMs) {
        metadataFetchInFlight = false;
        nextMetadataFetchMs = clock.getAsLong() + delayMs;
    }

    private void onMetadata(long fromOffset, List<MetadataRecord> records) {
        fetchMetadataIn(records.isEmpty() ? Math.max(1, heartbeatMs / 4) : 0);
        if (fromOffset != image.endOffset()) {
            return;
        }
        for (MetadataRecord record : records) {
            image.apply(record);
            // A later record may create another topic with this name, which must not inherit the replicas.
            if (started && record instanceof MetadataRecord.TopicRemoved) {
                replicas.metadataChanged(image.drainChanged());
            }
        }
        if (started && !records.isEmpty()) {
            replicas.metadataChanged(image.drainChanged());
        }
        maybeStartReplicas();
    }

    private void maybeStartReplicas() {
        if (!started && brokerEpoch >= 0 && image.endOffset() > brokerEpoch) {
            started = true;
            nextHeartbeatMs = 0; // the next heartbeat unfences the broker
            replicas.metadataChanged(image.drainChanged());
        }
    }
}
