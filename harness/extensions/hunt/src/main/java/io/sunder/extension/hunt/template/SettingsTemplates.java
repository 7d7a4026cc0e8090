package io.sunder.extension.hunt.template;

import static io.sunder.extension.hunt.template.EpisodeProperty.CHANGING_SETTINGS;
import static io.sunder.extension.hunt.template.EpisodeProperty.LONG_RETENTION;
import static io.sunder.extension.hunt.template.EpisodeProperty.RECREATED_TOPIC;
import static io.sunder.extension.hunt.template.EpisodeProperty.TXNS;
import static io.sunder.extension.hunt.template.FaultTemplate.additional;
import static io.sunder.extension.hunt.template.FaultTemplate.last;

import io.sunder.extension.hunt.template.ChangeableSetting.Owner;
import io.sunder.extension.kafka.admin.ConfigFault;
import io.sunder.extension.kafka.clock.ClockSkewFault;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.random.FaultChain;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The faults of a hunt that change dynamic settings, and that test whether the retention periods still hold. */
final class SettingsTemplates {
    private static final int MAX_SETTINGS_PER_FAULT = 4;

    static final List<FaultTemplate> ALL = List.of(
            additional("broker-settings", 80, CHANGING_SETTINGS, SettingsTemplates::brokerSettings),
            additional(
                            "topic-settings",
                            60,
                            CHANGING_SETTINGS,
                            d -> atAnyTime(d, ConfigFault.ofTopic(d.topic(), changes(d, Owner.TOPIC))))
                    .excluding(FaultTemplates.LOST_SETTINGS, RECREATED_TOPIC));

    /** On real nodes, moving a clock needs a library that may not be installed. */
    static final List<FaultTemplate> SIMULATED = List.of(last(
                    "clock-jump", 90, LONG_RETENTION, SettingsTemplates::clockJump)
            .excluding(
                    "A transaction that began in the future does not time out once the clock is right again.", TXNS));

    private SettingsTemplates() {}

    private static FaultChain brokerSettings(EpisodeDraw d) {
        return atAnyTime(
                d,
                ConfigFault.ofBrokers(
                        d.happens(0.3) ? Optional.of(d.broker) : Optional.empty(), changes(d, Owner.BROKER)));
    }

    private static FaultChain atAnyTime(EpisodeDraw d, Fault fault) {
        return FaultChain.of(fault)
                .delayed(d.generator().nextInt(2_000))
                .lasting(d.generator().nextInt(300, 2_000));
    }

    private static Map<String, String> changes(EpisodeDraw d, Owner owner) {
        InitialSettings initial = d.settings();
        List<ChangeableSetting> settings = ChangeableSetting.drawnOn(initial.target(), owner);
        Map<String, String> changes = new TreeMap<>();
        int count = d.generator().nextInt(MAX_SETTINGS_PER_FAULT) + 1;
        for (int i = 0; i < count; i++) {
            ChangeableSetting setting = d.elementOf(settings);
            changes.put(setting.name(), setting.drawValue(initial, d));
        }
        return changes;
    }

    /**
     * Moves a broker's clock ahead by most of the shortest retention period, so that nothing may expire. The clock
     * returns while the broker is down, because its timers would otherwise wait for the later time.
     */
    private static FaultChain clockJump(EpisodeDraw d) {
        InitialSettings initial = d.settings();
        Duration shortest = Arrays.stream(RetentionPeriod.values())
                .flatMap(period -> period.in(initial).stream())
                .min(Comparator.naturalOrder())
                .orElseThrow();
        long millis = shortest.toMillis() * d.generator().nextInt(50, 96) / 100;
        return FaultChain.of(new ClockSkewFault(d.broker, Duration.ofMillis(Math.max(1, millis))))
                .lasting(1_200)
                .and(new KillFault(d.broker))
                .delayed(1_000)
                .lasting(500);
    }
}
