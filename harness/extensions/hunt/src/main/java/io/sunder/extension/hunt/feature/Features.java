package io.sunder.extension.hunt.feature;

import io.sunder.extension.hunt.template.EpisodeProperty;
import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.Target;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.maven.artifact.versioning.ComparableVersion;

/** The registry of the features that hunts draw. */
public final class Features {
    /** All features, ordered by scope. If two set the same property, the later one wins. */
    public static final List<Feature> ALL = Stream.of(
                    WorkloadFeatures.ALL, // one line for each area
                    QuorumFeatures.ALL, //
                    DiskFeatures.ALL, //
                    ScheduleFeatures.ALL, //
                    TopicFeatures.ALL, //
                    TopicChangeFeatures.ALL, //
                    RecordFeatures.ALL, //
                    CleanupFeatures.ALL, //
                    TieringFeatures.ALL, //
                    SettingsFeatures.ALL, //
                    MetadataFeatures.ALL, //
                    ProducerFeatures.ALL, //
                    AgedStateFeatures.ALL, //
                    GroupFeatures.ALL, //
                    ClientUsageFeatures.ALL, //
                    ConsumerFeatures.ALL, //
                    ProductionFeatures.ALL)
            .flatMap(List::stream)
            .sorted(Comparator.comparing(Feature::scope))
            .toList();

    private Features() {}

    /** Accepts the targets whose episodes have at least this release of the Java client. */
    static Predicate<Target> clientSince(String version) {
        return kafkaSince(version).or(target -> !(target instanceof ApacheKafka));
    }

    /** Accepts Apache Kafka from the given release on, and builds of it whose version is not known. */
    static Predicate<Target> kafkaSince(String version) {
        return target -> target instanceof ApacheKafka
                && target.expectedVersion()
                        .map(actual -> new ComparableVersion(actual).compareTo(new ComparableVersion(version)) >= 0)
                        .orElse(true);
    }

    /** Returns whether a target refuses a combination of features, although it supports each of them. */
    static boolean isRefused(Target target, Set<EpisodeProperty> episode) {
        return episode.contains(EpisodeProperty.LOG_DIRS)
                && episode.contains(EpisodeProperty.TIERED)
                && !kafkaSince("3.8.0").test(target);
    }

    /** Returns the features that the default release of Kafka has, and a target lacks. */
    public static List<String> ruledOutBy(Target target) {
        Target kafka = new ApacheKafka.Release(ApacheKafka.DEFAULT_VERSION);
        return ALL.stream()
                .filter(feature ->
                        feature.supported().test(kafka) && !feature.supported().test(target))
                .map(Feature::name)
                .toList();
    }
}
