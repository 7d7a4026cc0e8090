package io.sunder.broker.sim;

import io.sunder.broker.sim.SimNetwork.Fate;
import io.sunder.broker.sim.SimNetwork.Message;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Injects random faults, and records them as the harness does: {@code begin} before the injection, the witness after
 * it, and {@code end} some time after the heal. Unlike {@link Run}, it also exceeds the failures that Kafka tolerates.
 */
final class SimNemesis {
    private static final int MAX_RECORDING_DELAY_MS = 30;
    private static final int SHUTDOWN_TIMEOUT_MS = 300;

    /**
     * A fault that is ready to be injected.
     *
     * @param effects the fields of {@code effects}, as JSON
     * @param inject injects the fault, and runs its argument once the fault has taken effect
     */
    private record Fault(String kind, String target, String effects, Consumer<Runnable> inject, Runnable heal) {}

    private final World world;
    private final SimNetwork network;
    private final SimHistory history;
    private final Random random;
    private final boolean mayLoseData;
    private final Map<Integer, Integer> incarnations = new HashMap<>();
    private final Set<Integer> nodesWithFault = new HashSet<>();
    private boolean lostData;
    private boolean electedUncleanly;
    private int begun;
    private int pending;

    SimNemesis(World world, SimHistory history, Random random) {
        this.world = world;
        this.network = world.network();
        this.history = history;
        this.random = random;
        this.mayLoseData = random.nextBoolean();
    }

    /** Schedules faults that begin within the given time. */
    void start(int durationMs) {
        recordStart(World.CONTROLLER);
        for (SimBroker broker : world.brokers()) {
            recordStart(broker.id());
            flushPeriodically(broker);
        }
        pending = 2 + random.nextInt(9);
        for (int i = 0; i < pending; i++) {
            network.after(200 + random.nextInt(durationMs - 200), this::injectRandomFault);
        }
    }

    boolean allHealed() {
        return pending == 0;
    }

    boolean lostData() {
        return lostData;
    }

    boolean electedUncleanly() {
        return electedUncleanly;
    }

    private void flushPeriodically(SimBroker broker) {
        network.after(1 + random.nextInt(1500), () -> {
            broker.partition().ifPresent(partition -> {
                broker.disk().flush();
                broker.disk().checkpoint(World.PARTITION, partition.highWatermark());
            });
            flushPeriodically(broker);
        });
    }

    private void injectRandomFault() {
        int leader = world.state().orElseThrow().leader();
        int id = leader > 0 && random.nextBoolean() ? leader : randomBroker();
        int durationMs = 50 + random.nextInt(1200);
        int dice = random.nextInt(100);
        int node = dice < 4 ? World.CONTROLLER : id;
        if (dice < 45 && nodesWithFault.add(node)) {
            Fault fault = node == World.CONTROLLER ? killController() : nodeFault(world.broker(id));
            run(fault, durationMs, () -> nodesWithFault.remove(node));
        } else if (dice < 85) {
            run(linkFault(id, durationMs), durationMs, () -> {});
        } else {
            run(election(), 1, () -> {});
        }
    }

    private void run(Fault fault, int durationMs, Runnable afterEnd) {
        String start = "{\"id\":\"f" + ++begun + "\",\"targets\":[\"" + fault.target() + "\"],\"phase\":";
        history.nemesis(fault.kind(), start + "\"begin\",\"effects\":{" + fault.effects() + "}}");
        Runnable heal = () -> {
            long healEvent = history.nextEvent();
            fault.heal().run();
            soon(() -> {
                history.nemesis(fault.kind(), start + "\"end\",\"heal-invoked\":" + healEvent + "}");
                pending--;
                afterEnd.run();
            });
        };
        soon(() -> fault.inject()
                .accept(() -> soon(() -> {
                    history.nemesis(fault.kind(), start + "\"witness\",\"witness\":\"injected\"}");
                    network.after(durationMs, heal);
                })));
    }

    private Fault nodeFault(SimBroker broker) {
        int id = broker.id();
        String crash = "\"crash\":[" + id + "]";
        String dataLoss = crash + ",\"data-loss\":[" + id + "]";
        int dice = random.nextInt(mayLoseData ? 8 : 4);
        lostData |= dice >= 4;
        return switch (dice) {
            case 0 ->
                new Fault(
                        "pause",
                        "broker-" + id,
                        "\"pause\":[" + id + "]",
                        injected -> {
                            network.pause(id);
                            injected.run();
                        },
                        () -> network.resume(id));
            case 1 ->
                restart("stop", broker, "\"shutdown\":[" + id + "]", exited -> {
                    broker.node().stop();
                    awaitShutdown(broker, world.nowMs() + SHUTDOWN_TIMEOUT_MS, exited);
                });
            case 2, 3 -> restart("kill", broker, crash, exited -> crash(broker, broker::kill, exited));
            case 4, 5 ->
                restart("lose-unflushed", broker, dataLoss, exited -> crash(broker, broker::losePower, exited));
            default ->
                restart("wipe", broker, dataLoss, exited -> {
                    broker.wipe();
                    exited.run();
                });
        };
    }

    /** Kills a broker so that it restarts with the high watermark of its last periodic checkpoint. */
    private static void crash(SimBroker broker, Runnable kill, Runnable exited) {
        long checkpoint = broker.disk().checkpointedHighWatermark(World.PARTITION);
        kill.run();
        broker.disk().checkpoint(World.PARTITION, checkpoint);
        exited.run();
    }

    private void awaitShutdown(SimBroker broker, long deadlineMs, Runnable exited) {
        if (broker.node().shouldShutDown() || world.nowMs() >= deadlineMs) {
            broker.stop();
            exited.run();
        } else {
            soon(() -> awaitShutdown(broker, deadlineMs, exited));
        }
    }

    private Fault restart(String kind, SimBroker broker, String effects, Consumer<Runnable> terminate) {
        return restart(kind, broker.id(), "broker-" + broker.id(), effects, terminate, broker::start);
    }

    private Fault restart(
            String kind, int node, String name, String effects, Consumer<Runnable> terminate, Runnable start) {
        Consumer<Runnable> inject = injected -> terminate.accept(() -> soon(() -> {
            history.node(node, incarnations.get(node), "exited");
            injected.run();
        }));
        return new Fault(kind, name, effects, inject, () -> {
            recordStart(node);
            start.run();
        });
    }

    private Fault killController() {
        Consumer<Runnable> terminate = exited -> {
            world.controller().stop();
            exited.run();
        };
        int id = World.CONTROLLER;
        return restart("kill", id, "controller-" + id, "\"crash\":[" + id + "]", terminate, world.controller()::start);
    }

    private void recordStart(int node) {
        history.node(node, incarnations.merge(node, 1, Integer::sum), "started");
    }

    /** Cuts or holds some links of a broker: to the controller, its peers, both, one peer, or from clients. */
    private Fault linkFault(int id, int durationMs) {
        List<Integer> others = world.brokers().stream()
                .map(SimBroker::id)
                .filter(other -> other != id)
                .toList();
        List<String> peers = others.stream()
                .flatMap(other -> Stream.of(id + ">" + other, other + ">" + id))
                .toList();
        String controller = id + ">" + World.CONTROLLER;
        List<String> links = switch (random.nextInt(6)) {
            case 0 -> List.of(controller);
            case 1 -> peers;
            case 2, 3 -> Stream.concat(peers.stream(), Stream.of(controller)).toList();
            case 4 -> List.of(peers.get(random.nextInt(peers.size())));
            default -> List.of("client>" + id);
        };
        boolean holds = random.nextInt(3) == 0;
        int direction = random.nextInt(4);
        Predicate<Message> affected = message -> (message.from() == id || message.to() == id)
                && direction != (message.answer() ? 0 : 1)
                && links.contains(
                        (message.from() >= SimClient.FIRST_ID ? "client" : message.from()) + ">" + message.to());
        long releaseMs = world.nowMs() + durationMs;
        SimNetwork.Rule rule = message -> !affected.test(message)
                ? Fate.PASS
                : holds ? Fate.hold(Math.max(0, releaseMs - world.nowMs())) : Fate.LOSE;
        String effects = "\"partition\":[\"" + String.join("\",\"", links) + "\"]"
                + (links.contains(controller) ? ",\"controller-partition\":[" + id + "]" : "");
        Consumer<Runnable> inject = injected -> {
            network.rule(rule);
            injected.run();
        };
        return new Fault(
                holds ? "hold" : "blackhole", String.join("\",\"", links), effects, inject, () -> network.remove(rule));
    }

    /** Requests an election. As in Kafka, an unclean one takes place only if the partition has no leader. */
    private Fault election() {
        boolean unclean = world.state().orElseThrow().leader() < 0;
        electedUncleanly |= unclean;
        Consumer<Runnable> inject = injected -> {
            if (!unclean) {
                world.elect(randomBroker());
            } else if (world.controller().up()) {
                world.controller().keep(world.controller().machine().elect(World.PARTITION, true));
            }
            injected.run();
        };
        String effects = (unclean ? "\"unclean-election\":[" : "\"election\":[") + SimHistory.PARTITION + "]";
        return new Fault("elect", World.PARTITION.toString(), effects, inject, () -> {});
    }

    private int randomBroker() {
        return 1 + random.nextInt(world.brokers().size());
    }

    private void soon(Runnable action) {
        network.after(1 + random.nextInt(MAX_RECORDING_DELAY_MS), action);
    }
}
