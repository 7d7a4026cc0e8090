package io.sunder.harness.report;

import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Renders the HTML report of server logs for which there is no history, and therefore no verdict. */
final class BrokerLogsReport {
    private static final List<String> SCRIPTS =
            List.of("page.js", "timeline.js", "lanes.js", "charts.js", "logs.js", "run.js");

    private BrokerLogsReport() {}

    static String of(BrokerLogs logs) throws IOException {
        List<String> partitions = ReportPartitions.shown(logs.partitions());
        PartitionLanes lanes = new PartitionLanes(new ReplicaTimeline(), partitions, logs, 0, 0);
        List<String> omissions = new ArrayList<>();
        logs.notes().forEach(note -> omissions.add(note + "."));
        ReportPartitions.hidden(logs.partitions()).ifPresent(omissions::add);

        List<Map<String, Object>> drawn = new ArrayList<>();
        List<ReplicaTable> tables = new ArrayList<>();
        for (String name : partitions) {
            var states = lanes.loggedStates(name);
            drawn.add(lanes.json(name, states, new long[0]));
            ReplicaTable.of(name, lanes.replicas(), states, Map.of(), List.of(), Optional.empty())
                    .ifPresent(tables::add);
        }
        Map<String, Object> data = lanes.axis();
        data.put("onlyLogsHaveTimes", true);
        data.put("partitions", drawn);
        data.put("lines", ReportLogs.lines(Optional.empty(), logs, new double[0], omissions::add));
        logs.start().ifPresent(start -> data.put("started", start.toEpochMilli()));

        Map<String, Object> model = Map.of(
                "heading",
                ReportSummary.sentence(logs.headline()),
                "findings",
                ReportSummary.findingsOf(logs),
                "tables",
                tables,
                "thinned",
                omissions);
        return HtmlTemplates.renderTimeline("broker-logs", "unknown: broker logs", model, data, SCRIPTS);
    }
}
