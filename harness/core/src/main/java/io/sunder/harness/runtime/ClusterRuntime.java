package io.sunder.harness.runtime;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.console.Console;
import io.sunder.workloads.library.LibraryClients;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A place where nodes run. It creates the cluster of a run, and declares the properties that other code depends on. The
 * defaults describe real nodes, which are started for one run.
 */
public interface ClusterRuntime {

    /** Returns the value of {@code --runtime}, which is also saved with a run. */
    String name();

    /** Returns what messages call the nodes, as in "confirmed on processes". */
    String nodes();

    /** Returns the words that set this runtime's results apart from those on real nodes, such as "in simulation". */
    default Optional<String> qualifier() {
        return Optional.empty();
    }

    /** Creates a cluster and its mesh of links, without starting the nodes. */
    LinkedCluster create(ClusterRequest request);

    /** Returns the class loader for the run's build of kafka-clients. {@code jars} may download them. */
    default ClassLoader clientLoader(Supplier<List<Path>> jars) {
        return LibraryClients.loader(jars.get());
    }

    /** Prepares what all runs share, so that a command with many runs fails only once if that is impossible. */
    default void prepare(Console console) {}

    /**
     * Returns why this machine cannot use the runtime, for a command that then chooses another. It may pull an image.
     */
    default Optional<String> whyUnavailable(ClusterProgress progress) {
        return Optional.empty();
    }

    /** Announces that this JVM ends after a few runs, so that a fast start matters more than fast runs. */
    default void expectFewRuns() {}

    /** Makes the next run read the jars of local builds again, because the user may have rebuilt them. */
    default void forgetLocalBuilds() {}

    /** Throws a {@link ScenarioException} if the nodes could not connect to a link engine. */
    default void requireFits(LinkEngine engine) {}

    /** Returns whether the nodes run on the Java that runs Sunder. */
    default boolean usesSundersJava() {
        return false;
    }

    /** Returns what this runtime adds to the capabilities of a target. */
    default Set<Capability> capabilities() {
        return EnumSet.of(Capability.HOST_PROCESSES);
    }

    default boolean has(Capability capability) {
        return capabilities().contains(capability);
    }

    /** Returns whether the nodes run on a real operating system. Findings on any others need confirmation. */
    default boolean hasRealNodes() {
        return true;
    }

    /** Returns whether a scenario and a seed determine the history, so that one run replaces a rate. */
    default boolean replaysExactly() {
        return false;
    }

    /**
     * Describes the first step in which two runs of a runtime that {@linkplain #replaysExactly replays exactly} differ.
     *
     * @param original the file with the steps of one run
     * @return a line for each run; empty if the recorded steps are the same
     */
    default List<String> firstDifferentSteps(Path original, Path replay) throws IOException {
        return List.of();
    }

    /**
     * Returns whether a worker JVM records the whole run, including its clients and links. Such a run follows only its
     * scenario, and neither this JVM nor the user's programs can connect to its cluster.
     */
    default boolean runsInWorker() {
        return false;
    }

    /** Returns whether the nodes may come from images, instead of the target's files on this machine. */
    default boolean mayUseImages() {
        return false;
    }

    /** Returns where the nodes run. */
    default Machine machine() {
        return Machine.local();
    }

    /** Returns how many runs this machine can execute at a time, or empty if that depends on their load. */
    default OptionalInt parallelism() {
        return OptionalInt.empty();
    }

    /** Returns a view of a run's clock, in nanoseconds, that the protocol trace can read without affecting the run. */
    default LongSupplier traceClock(LongSupplier clock) {
        return clock;
    }
}
