package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.finalRead;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the blame for a missing record of a tiered partition after an election in the topic of the remote metadata. */
class RemoteMetadataTest {
    private static final String RUN = """
            header unclean-leader-election=true min-insync-replicas=1 require=contract
            observer: __remote_log_metadata-0 1 epoch=0 isr=%s
            observer: a 3 epoch=0 isr=3
            1: send a 10 @ 0
            1: send a 11 @ 1
            1: send a 12 @ 2
            observer: __remote_log_metadata-0 2 epoch=1 isr=%s
            observer: a 3 epoch=0 isr=3
            local-start-offsets: {"%s":3}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1     | 2   | a | 1 | 1=11 2=12 | UNKNOWN
            1     | 2   | a | 0 | 0=10 2=12 | UNKNOWN
            1,2,3 | 2,3 | a | 1 | 1=11 2=12 | INVALID
            1     | 2   | b | 1 | 1=11 2=12 | INVALID
            """)
    void onlyALossyElectionLeavesTheLossOfARemoteRecordUndecided(
            String isr,
            String laterIsr,
            String tiered,
            int logStart,
            String records,
            Verdict.Outcome expected,
            @TempDir Path directory) {
        String replica = "5: replica 3 a start=" + logStart + " hw=3 end=3 " + records + "\n";
        for (String earlierRead : new String[] {"", "2: assign-beginning a\n2: read a 0=10 1=11 2=12\n"}) {
            for (String replicaRead : new String[] {"", replica}) {
                String history =
                        RUN.formatted(isr, laterIsr, tiered) + earlierRead + finalRead(3, records) + replicaRead;

                Verdict verdict = HistoryCheck.check(HistoryText.write(directory, history));

                assertEquals(expected, verdict.outcome(), history);
                assertEquals(1, verdict.guarantees().records().lost(), history);
            }
        }
    }
}
