package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A condition of a run that can trigger a fault. {@code toString} describes it for messages. */
public sealed interface Condition
        permits Condition.Acked,
                Condition.Reached,
                Condition.AllHealed,
                PartitionCondition,
                ReplicaCondition,
                EventCondition {
    /** Returns the condition as it is written in a schedule, as a mutable mapping with one entry. */
    Map<String, Object> yaml();

    /** Returns the selectors of the condition, which include each name that it binds. */
    default Stream<Selector> selectors() {
        return Stream.empty();
    }

    /** Returns the id of the fault that this condition refers to, if any. */
    default Optional<String> awaitedFault() {
        return Optional.empty();
    }

    /** Starts watching the condition. Changes are relative to the state that is first observed. */
    Watch watch(RunState run);

    /** Like {@link #watch}, for a wait. A count, such as that of acknowledged sends, starts now. */
    default Watch watchFromNow(RunState run) {
        return watch(run);
    }

    /** Returns whether the condition is a change of the cluster's state, which a watch misses if it starts later. */
    default boolean isChange() {
        return false;
    }

    /** At least this many sends have been acknowledged since the start of the workload. */
    record Acked(long sends) implements Condition {
        @Override
        public Map<String, Object> yaml() {
            return YamlMapping.of("acked", sends);
        }

        @Override
        public Watch watch(RunState run) {
            return () -> {
                long now = run.progress().acknowledged();
                return now >= sends ? Optional.of(now + " sends are acknowledged") : Optional.empty();
            };
        }

        @Override
        public Watch watchFromNow(RunState run) {
            long before = run.progress().acknowledged();
            return new Acked(before + Math.min(sends, Long.MAX_VALUE - before))
                    .watch(run)
                    .orElse(() -> (run.progress().acknowledged() - before) + " were acknowledged");
        }

        @Override
        public String toString() {
            return sends + " acknowledged sends";
        }
    }

    /** A stage in the course of a fault. */
    enum Stage {
        /** Its injection has begun. */
        INJECTED("injection", "is injected"),
        /** It has a witness. On a busy machine, this can be seconds after it was due. */
        WITNESSED("witness", "has taken effect"),
        /** It has been injected and healed. */
        HEALED("heal", "is healed");

        private final String noun;
        private final String observation;

        Stage(String noun, String observation) {
            this.noun = noun;
            this.observation = observation;
        }
    }

    /** Another fault of the schedule has reached a stage. */
    record Reached(Stage stage, String fault) implements Condition {
        @Override
        public Map<String, Object> yaml() {
            return YamlMapping.of(YamlValue.keyword(stage), fault);
        }

        @Override
        public Optional<String> awaitedFault() {
            return Optional.of(fault);
        }

        @Override
        public Watch watch(RunState run) {
            return new Watch() {
                @Override
                public Optional<String> poll() {
                    return run.injected(fault)
                            .filter(found -> switch (stage) {
                                case INJECTED -> true;
                                case WITNESSED -> found.witness().isPresent();
                                case HEALED -> found.ended().isPresent();
                            })
                            .map(found -> fault + " " + stage.observation);
                }

                @Override
                public boolean hasFired() {
                    return stage == Stage.INJECTED && !run.waiting().test(fault);
                }
            };
        }

        @Override
        public String toString() {
            return "the " + stage.noun + " of " + fault;
        }
    }

    /**
     * All faults have been healed or skipped, except those that wait for this condition, directly or through others.
     */
    record AllHealed() implements Condition {
        @Override
        public Map<String, Object> yaml() {
            return YamlMapping.of("faults", "healed");
        }

        @Override
        public Watch watch(RunState run) {
            return () -> run.allHealed().getAsBoolean() ? Optional.of("all other faults are healed") : Optional.empty();
        }

        @Override
        public String toString() {
            return "the heal of all other faults";
        }
    }
}
