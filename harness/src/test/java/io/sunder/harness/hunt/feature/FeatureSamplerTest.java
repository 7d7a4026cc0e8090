package io.sunder.harness.hunt.feature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.sunder.harness.hunt.feature.FeatureSet.EnabledFeature;
import io.sunder.harness.nemesis.RandomDraws;
import io.sunder.harness.target.Target;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.MemberIdentity;
import io.sunder.workloads.workload.GroupWorkload;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class FeatureSamplerTest {
    private final FeatureSampler sampler = new FeatureSampler(Target.parse("kafka"), true, FeatureChoice.RANDOM);
    private final RandomDraws draws = new RandomDraws(new SplittableRandom(1));

    private List<FeatureSet> sample(int count) {
        return Stream.generate(() -> sampler.draw(draws))
                .limit(count)
                .flatMap(Optional::stream)
                .toList();
    }

    @Test
    void featuresAndFaultTemplatesHaveDistinctNames() {
        assertThat(FeatureChoice.names()).doesNotHaveDuplicates();
    }

    @Test
    void everyFeatureIsInSomeEpisodesAndMissingFromOthers() {
        List<FeatureSet> episodes = sample(3_000);

        assertThat(episodes).allMatch(sampler::accepts);
        assertThat(Features.ALL)
                .allSatisfy(feature -> assertThat(episodes.stream()
                                .filter(episode -> episode.names().contains(feature.name()))
                                .count())
                        .as(feature.name())
                        .isBetween(3L, 2_900L));
    }

    @Test
    void featuresThatCannotHaveBeenDrawnAreNotAccepted() {
        assertThat(sampler.accepts(named("txn", "short-transactions"))).isTrue();
        assertThat(sampler.accepts(named("log", "short-transactions"))).isFalse();
        assertThat(sampler.accepts(named("log", "txn"))).isFalse();
        assertThat(sampler.accepts(named("small-isr"))).isFalse();
        assertThat(sampler.accepts(named("log", "unknown"))).isFalse();
    }

    private static FeatureSet named(String... names) {
        return new FeatureSet(
                Stream.of(names).map(name -> new EnabledFeature(name, 1)).toList());
    }

    @Test
    void aFeatureOfALaterReleaseIsNotOfferedOnAnEarlierOneOrOnAnotherBroker() {
        assertThat(Stream.of("kafka:3.9.1", "kafka:4.1.0", "kafka:4.10.0", "kafka", "target-broker")
                        .map(Target::parse)
                        .map(Features.kafkaSince("4.1.0")::test))
                .containsExactly(false, true, true, true, false);
    }

    @Test
    void kafkasConsumerAcceptsEveryCombinationInAndOutsideTheGroup() {
        for (FeatureSet episode : sample(300)) {
            WorkloadSettings load = sampler.apply(episode, "t").workload();
            Map<String, String> consumer = load.get(Workload.CONSUMER);
            Stream.concat(
                            Stream.of(ClientDefaults.consumer("localhost:1", "a", consumer, Optional.empty())),
                            load.get(GroupWorkload.PROTOCOLS).stream()
                                    .map(protocol -> new MemberIdentity(0, Optional.of(protocol)).properties(consumer))
                                    .map(own -> ClientDefaults.member("localhost:1", "a", own)))
                    .map(HashMap::new)
                    .forEach(properties -> {
                        properties.put("key.deserializer", ByteArrayDeserializer.class);
                        properties.put("value.deserializer", ByteArrayDeserializer.class);
                        assertThatCode(() -> new ConsumerConfig(properties))
                                .as("%s", episode)
                                .doesNotThrowAnyException();
                    });
        }
    }

    @Test
    void kafkasProducerAcceptsEveryCombination() {
        for (FeatureSet episode : sample(300)) {
            Map<String, String> producer =
                    sampler.apply(episode, "t").workload().get(Workload.PRODUCER);
            Map<String, Object> properties = new HashMap<>(
                    episode.names().contains("txn")
                            ? ClientDefaults.transactional("localhost:1", "a", "a", producer)
                            : ClientDefaults.producer("localhost:1", "a", producer, Optional.empty()));
            properties.put("key.serializer", ByteArraySerializer.class);
            properties.put("value.serializer", ByteArraySerializer.class);
            ProducerConfig config = new ProducerConfig(properties);
            assertThat(config.getInt("delivery.timeout.ms"))
                    .as("%s", episode)
                    .isGreaterThan(config.getInt("request.timeout.ms")
                            + config.getLong("linger.ms").intValue());
        }
    }
}
