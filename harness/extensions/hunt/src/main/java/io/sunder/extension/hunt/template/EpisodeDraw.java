package io.sunder.extension.hunt.template;

import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.random.FaultDraw;
import io.sunder.harness.fault.random.RandomDraws;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The inputs of a {@link FaultTemplate}: the targets of a fault, and the properties of its episode. */
public final class EpisodeDraw extends FaultDraw {
    /** All orders of the three brokers of a hunt. */
    public static final List<List<Integer>> BROKER_ORDERS = List.of(
            List.of(1, 2, 3), List.of(1, 3, 2), List.of(2, 1, 3), List.of(2, 3, 1), List.of(3, 1, 2), List.of(3, 2, 1));

    /** The client groups of an episode that has any. */
    public static final List<String> CLIENT_GROUPS = List.of("east", "west");

    /** The numbers of three partitions with different leaders, which the elections in the background mostly spare. */
    static final List<Integer> QUIET_PARTITIONS = List.of(0, 3, 4);

    private final Set<EpisodeProperty> episode;
    private final Supplier<InitialSettings> settings;

    /** Chooses nodes by their roles for one partition of a user's scenario. */
    public EpisodeDraw(String partition, List<String> clientGroups, RandomDraws draws) {
        super(partition, clientGroups, draws);
        episode = Set.of();
        settings = () -> {
            throw new IllegalStateException("a hunt with a scenario changes no settings");
        };
    }

    /**
     * Chooses brokers by id, in a cluster of the brokers 1 to 3. The only controller is chosen by its id too, so that
     * it can be selected while it is down.
     *
     * @param topic a topic with a partition for each of the {@link #BROKER_ORDERS}, so that every broker has every role
     * @param episode the properties of the episode
     * @param settings computes the settings of the episode, which few templates need
     */
    public EpisodeDraw(
            String topic, Set<EpisodeProperty> episode, Supplier<InitialSettings> settings, RandomGenerator random) {
        // Only two partitions are used, so that operations on a single partition often coincide.
        super(
                topic + "-" + new RandomDraws(random).oneOf(0, 3),
                new RandomDraws(random).elementOf(BROKER_ORDERS),
                episode.contains(EpisodeProperty.QUORUM)
                        ? new Selector.ByClusterRole(Selector.ClusterRole.CONTROLLER)
                        : new Selector.ById(101),
                episode.contains(EpisodeProperty.CLIENT_GROUPS) ? CLIENT_GROUPS : List.of(),
                random);
        this.episode = Set.copyOf(episode);
        this.settings = settings;
    }

    InitialSettings settings() {
        return settings.get();
    }

    /** Returns whether the fault is for an episode with this property. */
    boolean has(EpisodeProperty property) {
        return episode.contains(property);
    }
}
