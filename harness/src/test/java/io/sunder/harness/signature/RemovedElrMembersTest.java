package io.sunder.harness.signature;

import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemovedElrMembersTest {
    private static final String STALL = """
            1: send orders-0 10 @ 0
            recovery: {"limit-ms":60000,"retry-timeout-ms":30000,"controller":"serving","partitions":[\
            {"partition":"orders-0","recovered":false,"idle-ms":60000,"replicas":[\
            {"node":1,"in-sync":false,"leo":9,"idle-ms":60000},{"node":2,"in-sync":false,"leo":9,"idle-ms":60000}]},\
            {"partition":"orders-1","recovered":true,"leader":1,"idle-ms":0,"replicas":[\
            {"node":1,"in-sync":true,"leo":9,"idle-ms":0}]}]}
            """;

    private static final String ELECTION = """
            {"format":"sunder-history/1","run":"synthetic/1","expect":{"final-read":false},\
            "topics":[{"name":"orders","partitions":1,"replication-factor":3}]}
            {"index":0,"time":1,"process":"observer","type":"info","f":"controller",\
            "value":{"orders-0":{"leader":1,"epoch":0,"isr":[1],"elr":[3]}}}
            {"index":1,"time":2,"process":"observer","type":"info","f":"controller",\
            "value":{"orders-0":{"leader":3,"epoch":1,"isr":[3],"elr":[1]}}}
            """;

    private final TraceBuilder trace = new TraceBuilder();
    private int partitionEpoch;

    @TempDir
    private Path directory;

    /** Each digit is a broker. */
    private static List<Integer> brokers(String digits) {
        return digits.chars().mapToObj(digit -> digit - '0').toList();
    }

    private void state(String partition, int leader, int epoch, String replicas, String isr, String elr) {
        trace.metadata(new MetadataChange.Partition(
                partition,
                leader,
                epoch,
                partitionEpoch++,
                brokers(replicas),
                brokers(isr),
                brokers(elr),
                List.of(),
                false));
    }

    private List<Signature> signatures(String history) {
        trace.write(directory.resolve(TraceFile.NAME));
        CheckedHistory checked = SyntheticRun.write(directory, history, List.of());
        return Signatures.of(checked, Optional.of(directory)).stream()
                .map(ViolationGroup::signature)
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            only a removed broker is eligible | orders-0 | -1 | 3  | true
            a replica is eligible too         | orders-0 | -1 | 23 | false
            nobody is eligible any longer     | orders-0 | -1 | '' | false
            there is a leader                 | orders-0 | 1  | 3  | false
            in another partition              | orders-1 | -1 | 3  | false
            """)
    void aStallHasTheFactOnlyIfThePartitionWaitsForRemovedBrokersAlone(
            String name, String partition, int leader, String elr, boolean explained) {
        state(partition, -1, 1, "12", "", "3");
        state(partition, leader, 2, "12", leader < 0 ? "" : "1", elr);

        assertThat(signatures(String.join("\n", HistoryText.lines(STALL)) + "\n"))
                .as(name)
                .extracting(found -> found.facts().contains(Fact.ELR_WITHOUT_REPLICAS))
                .containsExactly(explained);
    }

    /** Broker 3 is elected with an empty log, after the other two have committed ten records. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            eligible since its removal | 12  | 3  | true
            never removed              | 123 | 3  | false
            not eligible in between    | 12  | '' | false
            """)
    void anIncompleteLeaderHasTheFactOnlyIfItHasBeenEligibleSinceItsRemoval(
            String name, String replicas, String laterElr, boolean explained) {
        state("orders-0", 1, 0, "123", "12", "");
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, batch(0, 9, 0));
        trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10);
        state("orders-0", 1, 0, replicas, "1", "3");
        state("orders-0", 1, 0, "123", "1", laterElr);
        state("orders-0", 1, 0, "123", "1", "3");
        trace.fetch(3, 1, 0, 0, -1);
        state("orders-0", 3, 1, "123", "3", "1");
        trace.diverged(trace.fetch(2, 3, 10, 1, 0), 0, 0, 0);

        assertThat(signatures(ELECTION))
                .as(name)
                .extracting(Signature::anomaly, found -> found.facts().contains(Fact.REMOVED_ELR_MEMBER_ELECTED))
                .containsExactly(tuple(AnomalyKind.INCOMPLETE_LEADER, explained));
    }
}
