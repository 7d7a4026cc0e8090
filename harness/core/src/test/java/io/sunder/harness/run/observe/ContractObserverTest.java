package io.sunder.harness.run.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.broker.metadata.DynamicSettings;
import io.sunder.harness.broker.metadata.DynamicSettings.TopicEntry;
import io.sunder.harness.fault.Administrator.SettingsOwner;
import io.sunder.harness.run.observe.ContractObserver.Report;
import io.sunder.harness.run.observe.ContractObserver.Source;
import io.sunder.harness.run.plan.RunHeader;
import io.sunder.harness.run.plan.TopicContracts;
import io.sunder.harness.scenario.ScenarioFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ContractObserverTest {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final Map<String, String> STRICT = Map.of(MIN_ISR, "2");
    private static final Map<String, String> WEAK = Map.of(MIN_ISR, "1");
    private static final String LOWERED = "the contract of a becomes min-insync-replicas=1";
    private static final String RESTORED = "the contract of a becomes the initial one again";
    private static final String APPLIED = "broker 1 has applied the settings of a";

    private final List<String> events = new ArrayList<>();
    private boolean polls;

    private ContractObserver observer(Source source) {
        TopicContracts contracts = new TopicContracts(
                ScenarioFile.parse("s.yaml", "name: s\ntopics: [{name: a, config: {min.insync.replicas: 2}}]"),
                RunHeader.EffectiveSettings.UNKNOWN);
        ContractObserver observer = new ContractObserver(
                contracts, source, List.of(1, 2), event -> events.add(event.describe()), events::size);
        observer.pollWhenNeeded(() -> polls = true);
        if (source == Source.METADATA_LOG) {
            observer.committed(log(STRICT, Map.of()), 0);
        }
        return observer;
    }

    private static DynamicSettings log(Map<String, String> topic, Map<Integer, Map<String, String>> brokers) {
        return new DynamicSettings(Map.of("a", new TopicEntry(3, topic)), brokers);
    }

    private void report(ContractObserver observer, Map<String, String> config, int replicas) {
        observer.reported(1, "a", new Report(config, List.of(replicas)), events.size());
    }

    private static void request(ContractObserver observer, Optional<String> minIsr) {
        observer.settingsRequested(new SettingsOwner.Topic("a"), Map.of(MIN_ISR, minIsr));
    }

    @Test
    void aRequestThatIsNeverCommittedChangesNothing() {
        request(observer(Source.METADATA_LOG), Optional.of("1"));

        assertThat(events).isEmpty();
        assertThat(polls).isFalse();
    }

    @Test
    void aBrokerConfirmsAChangeWithALaterReportThatIsNoWeaker() {
        ContractObserver observer = observer(Source.METADATA_LOG);
        observer.committed(log(WEAK, Map.of()), 0);
        observer.committed(log(STRICT, Map.of()), 0);
        report(observer, WEAK, 3);
        observer.reported(1, "a", new Report(STRICT, List.of(3)), 1);
        assertThat(events).containsExactly(LOWERED, RESTORED);

        report(observer, STRICT, 3);
        assertThat(events).containsExactly(LOWERED, RESTORED, APPLIED);
        assertThat(observer.awaited(1)).isEmpty();
        assertThat(observer.awaited(2)).containsExactly("a");
        assertThat(polls).isTrue();
    }

    @Test
    void aTopicInheritsWhatItDoesNotOverrideFromTheWeakestBroker() {
        ContractObserver observer = observer(Source.METADATA_LOG);
        Map<String, String> flushing = Map.of("log.flush.interval.messages", "1");
        observer.committed(log(STRICT, Map.of(-1, WEAK, 2, flushing)), 0);
        assertThat(events).isEmpty();

        observer.committed(log(STRICT, Map.of(-1, flushing)), 0);
        observer.committed(log(Map.of(), Map.of(-1, WEAK)), 0);
        assertThat(events).containsExactly("the contract of a becomes flush-messages=1", LOWERED);
    }

    @Test
    void aTopicOfAnotherClientIsFollowedFromItsCreation() {
        ContractObserver observer = observer(Source.METADATA_LOG);
        observer.followAllTopics(STRICT);
        TopicEntry unclean = new TopicEntry(3, Map.of("unclean.leader.election.enable", "true"));
        observer.committed(new DynamicSettings(Map.of("b", unclean), Map.of()), 0);

        assertThat(events).containsExactly("the contract of b becomes unclean-leader-election=true");
    }

    @Test
    void withoutTheMetadataLogARequestCountsAndABrokersOwnWeakerReportDoesNot() {
        ContractObserver observer = observer(Source.REQUESTS);
        request(observer, Optional.of("1"));
        request(observer, Optional.empty());
        report(observer, WEAK, 3);

        assertThat(events).containsExactly(LOWERED, RESTORED);
    }

    @Test
    void theReportsShowTheChangesOfOtherClients() {
        ContractObserver observer = observer(Source.REQUESTS_AND_REPORTS);
        report(observer, STRICT, 3);
        report(observer, WEAK, 3);
        report(observer, STRICT, 3);
        report(observer, STRICT, 3);

        assertThat(events).containsExactly(LOWERED, RESTORED, APPLIED);
    }

    @Test
    void fewerReplicasLowerTheMinimumUntilTheyAreBack() {
        ContractObserver observer = observer(Source.METADATA_LOG);
        observer.replicasRequested("a-0", Optional.of(List.of(3, 2, 1)));
        observer.replicasRequested("a-0", Optional.of(List.of(1)));
        observer.replicasRequested("a-0", Optional.of(List.of(1, 2, 3)));
        report(observer, STRICT, 1);
        assertThat(events).containsExactly(LOWERED, RESTORED);

        report(observer, STRICT, 3);
        observer.replicasRequested("a-0", Optional.empty());
        assertThat(events).containsExactly(LOWERED, RESTORED, APPLIED, LOWERED);
    }

    @Test
    void aClockThatIsFarAheadMakesTheDefaultRetentionEffective() {
        ContractObserver observer = observer(Source.METADATA_LOG);
        observer.clocksSkewed(Duration.ofMinutes(10));
        assertThat(events).isEmpty();

        observer.clocksSkewed(Duration.ofDays(8));
        assertThat(events).singleElement().asString().contains("retention=limited", "retention-ms=604800000");
    }
}
