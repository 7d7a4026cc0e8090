package io.sunder.extension.application.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.Histories;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.RunEvent;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.ExternalRead;
import io.sunder.histories.trace.FinalBatches;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TracedBatch.Kind;
import io.sunder.histories.trace.TransactionApi;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application writes to {@code orders-0}, which only the trace and the final batches show. */
class ApplicationWritesTest {
    private static final String HISTORY = """
            header app.reads=workload
            controller: orders-0 1 epoch=0 isr=1,2,3
            1: send a 10 @ 0
            @1s
            controller: orders-0 1 epoch=0 isr=1,2,3
            3: end a=1
            3: assign-beginning a
            3: read a 0=10""";

    private final TraceBuilder trace = new TraceBuilder().at(100, 3);

    @TempDir
    private Path directory;

    @Test
    void theWritesAreMentionedOnlyIfSomeAreLost() throws IOException {
        TracedBatch plain = new TracedBatch(0, 2, 0, 8, 3, -1, -1, -1, Kind.DATA);
        TracedBatch aborted = new TracedBatch(3, 5, 0, 50, 3, 42, 0, 0, Kind.TRANSACTIONAL);
        write(plain);
        write(aborted);
        var abort = new TransactionApi.Step(TransactionApi.Action.ABORT, "billing", 42, 0, "", List.of());
        trace.respond(
                trace.request(TraceBuilder.CLIENT, 2, new TransactionApi.Request("EndTxn", List.of(abort))),
                new TransactionApi.Response("EndTxn", MessageBody.NO_ERROR, -1, -1, List.of()));
        TracedBatch marker = new TracedBatch(6, 6, 0, 1, 1, 42, 0, -1, Kind.ABORT);

        assertThat(check(plain, aborted, marker).clients()).isEmpty();
        assertThat(check().clients().orElseThrow().lost()).isEqualTo(3);
    }

    @Test
    void theEndOfTheTraceLeavesTheWorkUndecided() throws IOException {
        trace.truncate("it is full");

        assertThat(check().unknownMessages()).anyMatch(message -> message.contains("application's work is missing"));
    }

    private void write(TracedBatch batch) {
        var records = new ProduceApi.Records(trace.partition(), List.of(batch));
        var request = new ProduceApi.Request(-1, 30_000, "", List.of(records));
        trace.produced(trace.request(TraceBuilder.CLIENT, 1, request), batch.baseOffset());
    }

    private Verdict check(TracedBatch... log) throws IOException {
        List<String> lines = new ArrayList<>(HistoryText.lines(HISTORY));
        long end = log.length == 0 ? 0 : log[log.length - 1].lastOffset() + 1;
        add(lines, new ExternalRead(List.of("workload"), "sunder-", false, false));
        add(
                lines,
                new FinalBatches(
                        "orders-0", FinalBatches.Status.COMPLETE, 0, end, ContractOverrides.NONE, List.of(log)));
        trace.write(directory.resolve(TraceFile.NAME));
        return Histories.check(Files.write(directory.resolve("history.jsonl"), lines), Requirements.CONTRACT);
    }

    private static void add(List<String> lines, RunEvent event) {
        lines.add("""
                {"index":%d,"time":2000000000,"process":"observer","type":"info","f":"%s","value":%s}""".formatted(lines.size() - 1, event.f(), EventJson.write(event)));
    }
}
