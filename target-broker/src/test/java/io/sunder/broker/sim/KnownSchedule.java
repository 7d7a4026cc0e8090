package io.sunder.broker.sim;

import io.sunder.broker.replica.Peers.FetchReply;
import io.sunder.broker.sim.SimNetwork.Fate;
import io.sunder.broker.sim.SimNetwork.Kind;
import io.sunder.broker.sim.SimNetwork.Rule;
import java.util.List;

/**
 * Step-by-step schedules that exposed historical bugs. Initially broker 1 leads epoch 0 and all three are in the ISR.
 */
enum KnownSchedule {
    /** KIP-101: the response with the new high watermark is lost, and the follower becomes a follower again. */
    S1(1) {
        @Override
        void play(World w) {
            write(w, 1);
            rule(w, hidesHighWatermark(2, 2));
            write(w, 1);
            w.elect(1);
            w.run(200);
        }
    },
    /** KAFKA-6361: a second election happens before a follower has learned of the first. */
    S2(1) {
        @Override
        void play(World w) {
            write(w, 11);
            rule(w, cut(2, 1), cut(3, 1), cut(3, 2));
            w.produceTo(w.broker(1), 10, false);
            Rule deaf = noMetadata(1);
            rule(w, deaf);
            w.elect(2);
            w.run(200);
            w.produceTo(w.broker(2), 10, false);
            w.network().clearRules();
            Rule later = noMetadata(2);
            rule(w, later);
            w.elect(1);
            w.run(600);
            w.network().remove(later);
            w.run(600);
            write(w, 1);
        }
    },
    /**
     * KAFKA-6880: a follower misses two elections. The end of its log matches the leader's, but the middle does not.
     */
    S3(1) {
        @Override
        void play(World w) {
            write(w, 40);
            Rule cut = cut(3, 1);
            rule(w, cut);
            w.produce(10, false);
            w.run(100);
            w.network().remove(cut);
            rule(w, noMetadata(2));
            w.force(3, List.of(1, 3));
            w.run(300);
            write(w, 10);
            write(w, 10);
            w.force(1, List.of(1, 3));
            w.run(600);
        }
    },
    /** KAFKA-7164: a follower sees the same leader again two epochs later. */
    S4(1) {
        @Override
        void play(World w) {
            write(w, 3);
            rule(w, cut(2, 1));
            w.produce(1, false);
            w.run(100);
            rule(w, noMetadata(3));
            w.elect(2);
            w.run(300);
            w.elect(1);
            w.run(100);
            w.produce(1, true);
            w.network().clearRules();
            w.run(1000);
            write(w, 1);
        }
    },
    /**
     * KAFKA-7128: the new leader's high watermark lags, and a follower that has only reached it tries to join the ISR.
     */
    S5(1) {
        @Override
        void play(World w) {
            write(w, 5);
            Rule cut = cut(3, 1);
            rule(w, cut);
            w.force(1, List.of(1, 2));
            w.run(100);
            rule(w, hidesHighWatermark(2, 6));
            write(w, 5);
            w.broker(1).kill();
            w.elect(2);
            w.run(600);
        }
    },
    /** KAFKA-13141: a deposed leader fetches beyond the common prefix of the logs, and the response is lost. */
    S6(1) {
        @Override
        void play(World w) {
            write(w, 8);
            rule(w, cut(2, 1), cut(3, 1));
            w.produce(4, false);
            w.run(100);
            w.elect(2);
            rule(w, noAnswers(1, 2));
            w.run(100);
            w.produce(4, true);
            w.run(600);
        }
    },
    /** KAFKA-14704: a consumer reads from a deposed leader while that detects its divergence. */
    S7(1) {
        @Override
        void play(World w) {
            write(w, 8);
            rule(w, cut(2, 1), cut(3, 1));
            w.produce(4, false);
            w.run(100);
            w.force(2, List.of(2, 3));
            w.network().rule(cut(1, 2));
            w.run(100);
            write(w, 4);
            w.network().clearRules();
            w.run(30);
            w.read(w.broker(1));
            w.run(300);
        }
    },
    /** Control: the leader is killed after everything was replicated. */
    S8(2) {
        @Override
        void play(World w) {
            write(w, 6);
            w.read(w.broker(1));
            w.broker(1).kill();
            w.force(2, List.of(2, 3));
            w.run(600);
            write(w, 1);
            w.read(w.broker(2));
            w.broker(1).start();
            w.run(1000);
            write(w, 1);
        }
    },
    /** KIP-320's rejected design: a follower in an old epoch is counted, and later learns of an intermediate epoch. */
    S9(1) {
        @Override
        void play(World w) {
            write(w, 4);
            boolean[] held = {false};
            rule(w, hidesHighWatermark(3, 5), m -> {
                boolean metadata = m.from() == 3 && m.kind() == Kind.METADATA && m.answer();
                if (!metadata || (!held[0] && ((List<?>) m.body()).isEmpty())) {
                    return Fate.PASS;
                }
                if (held[0]) {
                    return Fate.LOSE;
                }
                held[0] = true;
                return Fate.hold(300);
            });
            w.elect(2);
            w.run(60);
            rule(w, noMetadata(2));
            w.force(1, List.of(1, 3));
            w.run(60);
            w.produce(4, true);
            w.run(600);
        }
    },
    /** KAFKA-13207: a diverging response arrives after the follower has become the leader. */
    LATE_DIVERGENCE(1) {
        @Override
        void play(World w) {
            write(w, 4);
            rule(w, noMetadata(1), noMetadata(3));
            w.elect(2);
            w.run(200);
            w.produceTo(w.broker(2), 4, false);
            w.network().clearRules();
            boolean[] held = {false};
            rule(w, holdsDivergence(2, held));
            w.force(1, List.of(1, 2, 3));
            for (int i = 0; i < 200 && !held[0]; i++) {
                w.run(5);
            }
            w.network().clearRules();
            w.elect(2);
            w.run(100);
            w.produceTo(w.broker(2), 2, true);
            w.run(600);
        }
    },
    /** KIP-903: a broker loses its disk while the request that adds it to the ISR is in flight. */
    EMPTY_DISK(1) {
        @Override
        void play(World w) {
            rule(w, cut(2, 1));
            w.force(1, List.of(1));
            rule(w, m -> m.from() == 1 && m.kind() == Kind.ALTER_ISR ? Fate.LOSE : Fate.PASS);
            w.run(300);
            write(w, 6);
            w.broker(3).wipe();
            rule(w, cut(3, 1));
            w.broker(3).start();
            w.run(900);
            w.network().clearRules();
            rule(w, cut(3, 1), cut(2, 1));
            w.run(900);
        }
    },
    /** KIP-966: the last ISR member loses unflushed records that the other replicas have. */
    LAST_REPLICA(2) {
        @Override
        void play(World w) {
            write(w, 4);
            w.brokers().forEach(b -> b.disk().flush());
            write(w, 4);
            Rule silent = m -> m.from() < 3 && m.kind() == Kind.HEARTBEAT ? Fate.LOSE : Fate.PASS;
            rule(w, silent);
            w.run(100);
            w.controllerFences(1);
            w.controllerFences(2);
            w.run(300);
            w.broker(3).losePower();
            w.controllerFences(3);
            w.broker(3).start();
            w.run(600);
            w.network().remove(silent);
            w.run(2000);
        }
    },
    /** RP-3003: the leader is deposed while writes are waiting for acknowledgement. */
    STEP_DOWN(2) {
        @Override
        void play(World w) {
            write(w, 2);
            rule(w, cut(2, 1), cut(3, 1));
            w.produce(3, true);
            w.run(50);
            w.force(2, List.of(2, 3));
            w.run(600);
            write(w, 1);
        }
    },
    /** KIP-207: a client requests the end offset from a new leader whose high watermark is not yet up to date. */
    ASK_EARLY(1) {
        @Override
        void play(World w) {
            write(w, 3);
            rule(w, hidesHighWatermark(2, 4));
            write(w, 3);
            w.list();
            rule(w, cut(1, 2), cut(3, 2));
            w.elect(2);
            w.run(100);
            w.list();
        }
    },
    /** A consumer reads while the followers lag. */
    READ_UNREPLICATED(1) {
        @Override
        void play(World w) {
            write(w, 2);
            rule(w, cut(2, 1), cut(3, 1));
            w.produce(3, false);
            w.read(w.broker(1));
        }
    },
    /** KAFKA-9196: a segment is rolled while the followers lag. */
    ROLL_UNREPLICATED(1) {
        @Override
        void play(World w) {
            write(w, 2);
            rule(w, cut(2, 1), cut(3, 1));
            for (int i = 0; i < 4; i++) {
                w.produce(1, false);
            }
            w.read(w.broker(1));
        }
    },
    /** KAFKA-7415: a leader with no record in its own epoch receives a request for an epoch that it does not have. */
    EMPTY_EPOCHS(1) {
        @Override
        void play(World w) {
            write(w, 2);
            rule(w, hidesHighWatermark(2, 3));
            write(w, 2);
            rule(w, cut(1, 2), cut(3, 2));
            w.elect(2);
            w.run(200);
            w.produceTo(w.broker(2), 2, false);
            w.elect(1);
            w.run(600);
        }
    },
    /** KAFKA-10706: a leader receives no record before the next election, then becomes a follower. */
    NO_RECORD_BETWEEN(1) {
        @Override
        void play(World w) {
            write(w, 2);
            w.elect(2);
            w.run(200);
            w.elect(1);
            w.run(200);
            int before = w.oracle().acknowledgedCount();
            write(w, 1);
            w.oracle().finished(w.oracle().acknowledgedCount() > before);
        }
    },
    /** KAFKA-13091: a follower fails, and the ISR shrinks to one member. */
    SHRINK_TO_ONE(1) {
        @Override
        void play(World w) {
            write(w, 2);
            rule(w, cut(2, 1), cut(3, 1));
            w.produce(1, true);
            w.run(50);
            w.shrink(List.of(1));
            w.run(300);
        }
    },
    /** KIP-841: a fenced broker continues to fetch. */
    FENCED_FETCHER(1) {
        @Override
        void play(World w) {
            write(w, 2);
            rule(
                    w,
                    m -> m.from() == 3 && m.to() == World.CONTROLLER && m.kind() == Kind.HEARTBEAT
                            ? Fate.LOSE
                            : Fate.PASS);
            w.controllerFences(3);
            w.run(300);
            write(w, 2);
        }
    };

    private final int minInsync;

    KnownSchedule(int minInsync) {
        this.minInsync = minInsync;
    }

    int minInsync() {
        return minInsync;
    }

    abstract void play(World w);

    private static void write(World world, int count) {
        world.produce(count, true);
        world.run(600);
    }

    private static void rule(World world, Rule... rules) {
        for (Rule rule : rules) {
            world.network().rule(rule);
        }
    }

    private static Rule cut(int from, int to) {
        return m -> m.from() == from && m.to() == to ? Fate.LOSE : Fate.PASS;
    }

    private static Rule noAnswers(int from, int to) {
        return m -> m.answer() && m.from() == from && m.to() == to ? Fate.LOSE : Fate.PASS;
    }

    private static Rule noMetadata(int broker) {
        return m -> m.from() == broker && m.kind() == Kind.METADATA ? Fate.LOSE : Fate.PASS;
    }

    /** Delays the fetch responses that report a diverging epoch to a follower. */
    private static Rule holdsDivergence(int follower, boolean[] held) {
        return m -> {
            boolean diverging = m.from() == follower
                    && m.body() instanceof FetchReply reply
                    && reply.partitions().get(0).diverging().isPresent();
            held[0] |= diverging;
            return diverging ? Fate.hold(350) : Fate.PASS;
        };
    }

    /** Drops the fetch responses to a follower whose high watermark is at or above an offset. */
    private static Rule hidesHighWatermark(int follower, long from) {
        return m -> m.from() == follower
                        && m.body() instanceof FetchReply reply
                        && reply.partitions().get(0).highWatermark() >= from
                ? Fate.LOSE
                : Fate.PASS;
    }
}
