package io.sunder.broker.sim;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import io.sunder.histories.history.Contract.Acks;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * A simulated run that writes a history: clients, an observer and a nemesis, then recovery and a final read. The seed
 * decides the settings and the schedule. The {@link Oracle} is not consulted, since these faults can lose data legally.
 */
final class RecordedRun {
    private static final int FAULTS_BEGIN_WITHIN_MS = 2000;
    private static final int STEP_TIMEOUT_MS = 8000;

    /**
     * The outcome of a run.
     *
     * @param history the history as JSON Lines
     * @param lostData whether a fault destroyed data on a disk
     * @param electedUncleanly whether a fault requested an unclean election
     */
    record Result(String history, RunSettings settings, boolean lostData, boolean electedUncleanly) {}

    private final Random random;
    private final RunSettings settings;
    private final World world;
    private final SimHistory history;
    private final SimObserver observer;
    private final List<SimProducer> producers = new ArrayList<>();
    private final List<SimConsumer> consumers = new ArrayList<>();
    private final List<SimReplicaReader> replicaReaders = new ArrayList<>();
    private int clients;

    private RecordedRun(long seed, Evidence evidence, Set<Defect> defects) {
        SplittableRandom seeds = new SplittableRandom(seed); // Random's first values are similar for adjacent seeds
        random = new Random(seeds.nextLong());
        settings = RunSettings.draw(random);
        Set<Defect> switches = EnumSet.noneOf(Defect.class);
        switches.addAll(defects);
        if (!settings.eligibleLeaders()) {
            switches.add(Defect.KIP_966); // correct under a contract without eligible leader replicas
        }
        world = new World(Behaviour.of(switches), settings.cluster(), random);
        Random evidenceRandom = new Random(seeds.nextLong());
        history = new SimHistory(settings, evidence, evidenceRandom, world::nowMs);
        observer = new SimObserver(world, history, evidence, evidenceRandom);
    }

    static Result of(long seed, Evidence evidence, Set<Defect> defects) {
        return new RecordedRun(seed, evidence, defects).run();
    }

    private Result run() {
        SimNemesis nemesis = new SimNemesis(world, history, random);
        nemesis.start(FAULTS_BEGIN_WITHIN_MS);
        observer.start();
        startClients();
        runUntil(nemesis::allHealed);
        if (!runUntil(this::recovered)) {
            history.nemesis(
                    "recovery", "{\"id\":\"recovery\",\"phase\":\"note\",\"problems\":[\"the ISR is incomplete\"]}");
        }
        runFor(300);
        stopClients();
        runFor(100);
        finalRead();
        runUntil(observer::caughtUp);
        return new Result(history.text(), settings, nemesis.lostData(), nemesis.electedUncleanly());
    }

    private void startClients() {
        for (Acks acks : settings.acks()) {
            producers.add(new SimProducer(client(true), history, settings, acks, random));
        }
        producers.forEach(SimProducer::run);
        for (int i = random.nextInt(3); i > 0; i--) {
            String rack = settings.followerReads()
                    ? "rack-" + (1 + random.nextInt(world.brokers().size()))
                    : "";
            consumer(true, rack).consume();
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            consumer(random.nextBoolean(), "").watchEndOffset();
        }
        if (random.nextBoolean()) {
            world.brokers().forEach(b -> replicaReaders.add(new SimReplicaReader(client(false), history, b.id())));
            replicaReaders.forEach(SimReplicaReader::run);
        }
    }

    private void stopClients() {
        producers.forEach(SimProducer::stop);
        consumers.forEach(SimConsumer::stop);
        replicaReaders.forEach(SimReplicaReader::stop);
        runUntil(() -> producers.stream().allMatch(SimProducer::idle) && readersFinished());
    }

    private void finalRead() {
        consumer(true, "").finalRead();
        runUntil(this::readersFinished);
        replicaReaders.forEach(SimReplicaReader::readFully);
        runUntil(this::readersFinished);
    }

    private boolean readersFinished() {
        return consumers.stream().allMatch(SimConsumer::finished)
                && replicaReaders.stream().allMatch(SimReplicaReader::finished);
    }

    /** Returns whether the ISR is full and every broker has the controller's state. */
    private boolean recovered() {
        return world.state().orElseThrow().isr().size() == world.brokers().size()
                && world.brokers().stream()
                        .allMatch(broker -> broker.listening()
                                && broker.node()
                                        .image()
                                        .partition(World.PARTITION)
                                        .equals(world.state()));
    }

    private SimClient client(boolean tracksEpochs) {
        return new SimClient(world, random, clients++, tracksEpochs);
    }

    private SimConsumer consumer(boolean tracksEpochs, String rack) {
        SimConsumer consumer = new SimConsumer(client(tracksEpochs), history, rack, random);
        consumers.add(consumer);
        return consumer;
    }

    /** Runs until a condition holds or the timeout expires, and returns whether it holds. */
    private boolean runUntil(BooleanSupplier condition) {
        long deadlineMs = world.nowMs() + STEP_TIMEOUT_MS;
        while (!condition.getAsBoolean() && world.nowMs() < deadlineMs) {
            runFor(50);
        }
        return condition.getAsBoolean();
    }

    private void runFor(long ms) {
        long untilMs = world.nowMs() + ms;
        while (world.network().step(untilMs)) {
            observer.afterEvent();
        }
    }
}
