package io.sunder.harness.run.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.ObserverEvent.Source;
import io.sunder.histories.history.event.PartitionReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ChangedReportsTest {
    private static final PartitionName ORDERS = new PartitionName("orders-0");

    private final ChangedReports changes = new ChangedReports();

    private static PartitionReport led(int leader, long asOf) {
        return new PartitionReport.Leadership(
                leader,
                leader,
                List.of(1, 2),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                OptionalLong.of(asOf),
                false);
    }

    private static PartitionReport polled(int broker, long logEnd, long asOf) {
        return new PartitionReport.Polled(
                broker, OptionalLong.of(0), OptionalLong.of(logEnd), OptionalLong.of(0), OptionalLong.of(asOf));
    }

    private static List<PartitionReport> reports(List<PartitionReports> events) {
        return events.stream().map(event -> event.reports().get(ORDERS)).toList();
    }

    private List<PartitionReport> select(Source source, PartitionReport report, long event) {
        return reports(changes.select(source, Map.of(ORDERS, report), event));
    }

    @Test
    void theLastRepetitionIsRecordedBeforeTheChangeThatEndsIt() {
        assertThat(select(Source.CLUSTER, led(1, 0), 1)).containsExactly(led(1, 0));
        assertThat(select(Source.CLUSTER, led(1, 10), 11)).isEmpty();
        assertThat(select(Source.CLUSTER, led(1, 20), 21)).isEmpty();
        assertThat(select(Source.CLUSTER, led(2, 30), 31)).containsExactly(led(1, 20), led(2, 30));
        assertThat(select(Source.CLUSTER, led(2, 40), 41)).isEmpty();
        assertThat(reports(changes.flush())).containsExactly(led(2, 40));
    }

    @Test
    void onlyAReportThatWasRequestedLaterConfirmsAState() {
        select(Source.CLUSTER, led(1, 0), 1);
        changes.confirmAll(15);

        assertThat(select(Source.CLUSTER, led(1, 10), 16)).hasSize(1);
        assertThat(select(Source.CLUSTER, led(1, 20), 21)).containsExactly(led(1, 20));
        assertThat(select(Source.CLUSTER, led(1, 30), 31)).isEmpty();
    }

    @Test
    void aReplicaThatStaysBehindAnotherIsRecordedAgain() {
        select(Source.REPLICA, polled(1, 5, 0), 1);
        select(Source.REPLICA, polled(2, 5, 2), 3);
        assertThat(select(Source.REPLICA, polled(2, 5, 4), 5)).isEmpty();

        assertThat(select(Source.REPLICA, polled(1, 9, 6), 7)).containsExactly(polled(1, 9, 6));
        assertThat(select(Source.REPLICA, polled(2, 5, 8), 9)).containsExactly(polled(2, 5, 8));
        assertThat(select(Source.REPLICA, polled(2, 5, 10), 11)).isEmpty();
    }
}
