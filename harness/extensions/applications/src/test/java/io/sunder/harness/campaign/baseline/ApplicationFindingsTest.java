package io.sunder.harness.campaign.baseline;

import static io.sunder.extension.application.check.ApplicationRun.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.application.check.ApplicationRun;
import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.report.ReportPreparation;
import io.sunder.harness.report.RunReport;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.event.ApplicationObservation.InstanceState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplicationFindingsTest {
    @TempDir
    Path directory;

    /** Instance 1 drops the first input, and instance 2 is killed after it has committed the last. */
    private Path twoCauses() throws IOException {
        return ApplicationRun.sink()
                .fetch(1, 0, 1)
                .commit(1, 2)
                .fetch(2, 2, 2)
                .commit(2, 3)
                .instance(2, InstanceState.KILLED)
                .write(directory, stored(11));
    }

    @Test
    void aBaselineAcceptsOneCauseOfOneApplication() throws IOException {
        Path file = Files.writeString(directory.resolve("baseline.yaml"), """
                findings:
                  - {ticket: A-7, versions: {kafka: any}, application: in, anomalies: lost-result, facts: commit-before-result}
                  - {ticket: B-1, versions: {kafka: any}, application: other, anomalies: lost-result, facts: result-dropped}
                """);
        List<BaselineEntry> entries = Baseline.read(file).entries();

        List<ViolationGroup> groups = Signatures.of(HistoryCheck.examine(twoCauses()), Optional.empty());

        assertThat(groups)
                .map(group -> group.describe() + ", " + group.signature().describeFacts() + ": "
                        + entries.stream().anyMatch(entry -> entry.describes(group.signature())))
                .containsExactly(
                        "1 lost-result in in-0, facts: result-dropped: false",
                        "1 lost-result in in-0, facts: commit-before-result: true");
    }

    @Test
    void theReportHasTheCauseTheRiskAndALaneForEachInstance() throws IOException {
        Path history = ApplicationRun.of("")
                .fetch(1, 0, 2)
                .produce(1, 1, 1)
                .produced(ApplicationRun.OK, 0)
                .commit(1, 3)
                .instance(1, InstanceState.KILLED)
                .write(directory, ApplicationRun.output(10, 99));

        String html = RunReport.of(
                HistoryCheck.examine(history),
                new ReportPreparation(),
                history,
                Optional.empty(),
                BrokerLogs.NONE,
                directory);

        assertThat(html)
                .contains(
                        "<h1>2 results are missing",
                        "Instance 1 committed offset 3 of in-0 before it produced the result for 1")
                .containsPattern("Risky setting: acks.{1,6}1 \\(instance-1 on out\\)");
        String data = Pattern.compile("H4sI[\\w+/=]+")
                .matcher(html)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        assertThat(new GZIPInputStream(
                        new ByteArrayInputStream(Base64.getDecoder().decode(data))))
                .asString(StandardCharsets.UTF_8)
                .contains("{\"role\":\"client\",\"name\":\"instance-1\"}");
    }
}
