package io.sunder.extension.hunt.template;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.hunt.template.ChangeableSetting.Owner;
import io.sunder.extension.kafka.clock.ClockSkewFault;
import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.random.RandomDraws;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTemplatesTest {
    private static final Target KAFKA = Target.parse("kafka");

    @ParameterizedTest
    @CsvSource({
        "BROKER, num.io.threads, 2 6", // 1 could not be doubled back to 3
        "BROKER, num.replica.fetchers, 2",
        "BROKER, max.connections, 1000000",
        "BROKER, log.cleaner.io.buffer.load.factor, 0.45",
        "BROKER, message.max.bytes, 2097176", // a limit of batches only rises
        "TOPIC, max.message.bytes, 2097176",
        "TOPIC, segment.ms, 250 1000",
        "TOPIC, segment.index.bytes, 2048 8192",
        "TOPIC, segment.bytes, 536870912 2000000000",
        "TOPIC, compression.gzip.level, 9",
        "TOPIC, message.timestamp.type, LogAppendTime",
        "TOPIC, remote.log.delete.on.disable, true"
    })
    void aValueIsNearTheInitialOneAndWithinKafkasRange(Owner owner, String name, String expected) {
        InitialSettings initial = new InitialSettings(
                KAFKA,
                Map.of("num.io.threads", "3", "log.index.size.max.bytes", "4096", "log.roll.ms", "70"),
                Map.of("segment.ms", "500"));
        ChangeableSetting setting = ChangeableSetting.drawnOn(KAFKA, owner).stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
        RandomDraws draws = new RandomDraws(new SplittableRandom(1));

        assertThat(Stream.generate(() -> setting.drawValue(initial, draws)).limit(30))
                .containsOnly(expected.split(" ", -1));
    }

    @Test
    void aReleaseGetsOnlyTheSettingsThatItHas() {
        assertThat(ChangeableSetting.drawnOn(Target.parse("kafka:3.6.0"), Owner.TOPIC))
                .extracting(ChangeableSetting::name)
                .contains("retention.ms")
                .doesNotContain("compression.gzip.level", "remote.storage.enable");
    }

    @Test
    void theClockJumpsByMostOfTheShortestPeriod() {
        assertThat(jumps(Map.of())).allMatch(jump -> jump.toHours() >= 12 && jump.toHours() < 24);
        assertThat(jumps(Map.of("log.retention.hours", "1", "log.retention.minutes", "600")))
                .allMatch(jump -> jump.toHours() >= 5 && jump.toHours() < 10);
        assertThat(jumps(Map.of("log.retention.hours", "1", "log.retention.ms", "-1")))
                .allMatch(jump -> jump.toHours() >= 12);
    }

    private static List<Duration> jumps(Map<String, String> properties) {
        InitialSettings initial = new InitialSettings(KAFKA, properties, Map.of());
        return IntStream.range(0, 50)
                .mapToObj(seed -> new EpisodeDraw("t", Set.of(), () -> initial, new SplittableRandom(seed)))
                .map(SettingsTemplates.SIMULATED.get(0).chain())
                .map(chain -> ((ClockSkewFault) chain.faults().get(0)).by())
                .toList();
    }
}
