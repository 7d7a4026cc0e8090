package io.sunder.histories.table;

import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.history.write.CsvTable;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.FetchApi.Position;
import io.sunder.histories.trace.FetchApi.Result;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import java.io.IOException;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Writes a row for each partition of each Fetch response in a trace, with its request. A request that failed as a
 * whole, or that has no response, has a row for each of its partitions; the latter come last.
 */
public final class FetchTable {
    private static final String COLUMNS = "client,replica,server,requested_s,responded_s,partition,fetch_offset,"
            + "leader_epoch,last_fetched_epoch,error,high_watermark,last_stable_offset,log_start_offset,first_offset,"
            + "last_offset,records,bytes,diverging_epoch,diverging_end_offset,request_handling,response_handling,"
            + "omitted_before,message";

    private static final Position NO_POSITION = new Position("", -1, -1, -1, -1, -1);

    private final CsvTable out;

    /** The requests without a response so far, by sequence number. */
    private final Map<Long, TraceMessage> requests = new LinkedHashMap<>();

    private FetchTable(CsvTable out) {
        this.out = out;
    }

    public static void write(TraceFile trace, Writer out) throws IOException {
        FetchTable table = new FetchTable(new CsvTable(out, COLUMNS));
        trace.read(entry -> {
            if (entry instanceof TraceMessage message) {
                table.add(message);
            }
        });
        table.requests.values().forEach(request -> table.withoutResults(request, Optional.empty(), ""));
        table.out.end();
    }

    private void add(TraceMessage message) {
        if (message.body() instanceof FetchApi.Request) {
            requests.put(message.sequence(), message);
        } else if (message.body() instanceof FetchApi.Response response) {
            TraceMessage request = requests.remove(message.request());
            if (request == null) {
                return; // it is older than the trace
            }
            if (response.partitions().isEmpty() && !response.error().equals(MessageBody.NO_ERROR)) {
                withoutResults(request, Optional.of(message), response.error());
            }
            response.partitions().forEach(result -> row(request, Optional.of(message), result));
        }
    }

    private void withoutResults(TraceMessage request, Optional<TraceMessage> response, String error) {
        for (MessageBody.Part part : request.body().partitions()) {
            row(
                    request,
                    response,
                    new Result(part.partition(), error, -1, -1, -1, -1, -1, -1, -1, -1, 0, List.of(), List.of()));
        }
    }

    private void row(TraceMessage request, Optional<TraceMessage> response, Result result) {
        FetchApi.Request fetch = (FetchApi.Request) request.body();
        Position position = fetch.positions().find(result.partition()).orElse(NO_POSITION);
        List<TracedBatch> batches = result.batches();
        boolean named = TraceMessage.isSharedByClients(request.from())
                && !request.clientId().isEmpty();
        // Controllers fetch the metadata log too.
        String role = result.partition().startsWith("__cluster_metadata-") ? "node " : "broker ";
        String other = request.fromNode() < 0 ? request.from() : role + request.from();
        out.text(named ? ClientNames.ofClientId(request.clientId()) : other);
        out.number(Math.max(-1, fetch.replicaId())).number(request.toNode());
        out.seconds(request.timeNanos())
                .seconds(response.map(TraceMessage::timeNanos).orElse(-1L));
        out.text(result.partition()).number(position.fetchOffset());
        out.number(position.currentLeaderEpoch())
                .number(position.lastFetchedEpoch())
                .text(result.error());
        out.number(result.highWatermark()).number(result.lastStableOffset()).number(result.logStartOffset());
        out.number(batches.isEmpty() ? -1 : batches.get(0).baseOffset());
        out.number(batches.isEmpty() ? -1 : batches.get(batches.size() - 1).lastOffset());
        out.number(batches.stream().mapToLong(TracedBatch::records).sum()).number(result.bytes());
        out.number(result.divergingEpoch()).number(result.divergingEndOffset());
        out.verbatim(handling(request, result))
                .verbatim(response.map(message -> handling(message, result)).orElse(""));
        out.number(request.folded()).number(request.sequence()).endRow();
    }

    private static String handling(TraceMessage message, Result result) {
        boolean injected = message.injected().contains(result.partition());
        return (injected ? TraceMessage.Handling.INJECTED : message.handling())
                .name()
                .toLowerCase(Locale.ROOT);
    }
}
