package io.sunder.broker.sim;

import io.sunder.broker.controller.Controller;
import io.sunder.broker.controller.Controller.Decision;
import io.sunder.broker.controller.ControllerSettings;
import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.replica.ControllerLink.Heartbeat;
import io.sunder.broker.replica.ControllerLink.Registration;
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.MetadataRecord;
import io.sunder.broker.replica.Peers.AlterIsr;
import io.sunder.broker.replica.Peers.AlterIsrReply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** The simulated controller: a durable log, and a state machine that is rebuilt from it at each start. */
final class SimController {
    private final ControllerSettings settings;
    private final Behaviour behaviour;
    private final LongSupplier clock;
    private final List<MetadataRecord> log = new ArrayList<>();
    private Controller machine;
    private boolean up = true;

    SimController(ControllerSettings settings, Behaviour behaviour, LongSupplier clock) {
        this.settings = settings;
        this.behaviour = behaviour;
        this.clock = clock;
        this.machine = new Controller(settings, behaviour, log, 0);
    }

    boolean up() {
        return up;
    }

    MetadataImage image() {
        return machine.image();
    }

    void stop() {
        up = false;
    }

    /** Starts the controller from its log. */
    void start() {
        if (!up) {
            machine = new Controller(settings, behaviour, log, clock.getAsLong());
            up = true;
        }
    }

    <T> T keep(Decision<T> decision) {
        log.addAll(decision.records());
        return decision.response();
    }

    Controller machine() {
        return machine;
    }

    /** Writes a record directly, as an operator would. */
    void write(MetadataRecord record) {
        log.add(record);
        machine.image().apply(record);
        machine.image().drainChanged();
    }

    void tick() {
        if (up) {
            keep(machine.tick(clock.getAsLong()));
        }
    }

    AlterIsrReply alterIsr(AlterIsr call) {
        return keep(machine.alterIsr(call));
    }

    long register(Registration registration) {
        return keep(machine.register(registration, clock.getAsLong()));
    }

    Heartbeat.Reply heartbeat(Heartbeat heartbeat) {
        return keep(machine.heartbeat(heartbeat, clock.getAsLong()));
    }

    long endOffset() {
        return log.size();
    }

    List<MetadataRecord> records(long from) {
        return List.copyOf(log.subList((int) Math.min(from, log.size()), log.size()));
    }
}
