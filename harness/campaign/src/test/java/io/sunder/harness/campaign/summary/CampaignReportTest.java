package io.sunder.harness.campaign.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CampaignReportTest {
    @Test
    void listsUnexpectedResultsThatAreNotInThePlan() {
        List<RunSummary> all = List.of(
                Results.invalid("three", 1),
                Results.valid("three", 2),
                Results.invalid("scen", 1),
                Results.inconclusive("four", 1, Status.UNKNOWN),
                Results.inconclusive("four", 2, Status.UNKNOWN));

        assertEquals(
                List.of(
                        "not shown: 1 failed run of other seeds or scenarios in this directory: three seed 1",
                        "not shown: 2 unknown runs of other seeds or scenarios in this directory: four seed 1, four seed 2"),
                CampaignReport.notShown(all, Set.of(new RunKey("scen", 1))));
    }

    @Test
    void namesOnlyTheFirstTenCases() {
        List<RunSummary> all = LongStream.rangeClosed(1, 12)
                .mapToObj(seed -> Results.invalid("a", seed))
                .toList();

        String line = CampaignReport.notShown(all, Set.of()).get(0);
        assertTrue(line.endsWith(", a seed 10 and 2 more"), line);
    }
}
