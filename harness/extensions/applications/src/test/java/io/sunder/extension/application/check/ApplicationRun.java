package io.sunder.extension.application.check;

import io.sunder.extension.application.event.ApplicationEvent;
import io.sunder.extension.application.event.ApplicationEvent.CatchUp;
import io.sunder.extension.application.event.ApplicationEvent.InstanceChanged;
import io.sunder.extension.application.event.ApplicationEvent.ResultSet;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.event.ApplicationObservation.InstanceState;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.trace.TraceWriter;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TransactionApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Builds the history and the trace of a run in which an application copies {@code in-0} to {@code out-0}. The input has
 * the ids 10, 11 and 12 at the offsets 0, 1 and 2, all with one key. Each step takes one second.
 */
public final class ApplicationRun {
    static final String INPUT = """
            1: send in-0 10 of k @ 0
            1: send in-0 11 of k @ 1
            1: send in-0 12 of k @ 2
            """;
    static final String FINAL_READ = """
            2: end in-0=3
            2: assign-beginning in-0
            2: read in-0 0=10 1=11 2=12
            """;
    public static final String OK = MessageBody.NO_ERROR;

    private final StringBuilder history = new StringBuilder();
    private final List<TraceEntry> trace = new ArrayList<>();
    private String finalRead = FINAL_READ;
    private CatchUp catchUp = CatchUp.reached(Map.of("in-0", 3L));
    private long seconds;

    /** Starts a run with two instances; {@code header} has further fields in the notation of {@link HistoryText}. */
    ApplicationRun(String header, String input) {
        history.append(("header app.reads=in " + header).strip()).append('\n').append(input);
        instance(1, InstanceState.STARTED).instance(2, InstanceState.STARTED);
    }

    public static ApplicationRun of(String header) {
        return new ApplicationRun("app.writes=out " + header, INPUT);
    }

    public static ApplicationRun sink() {
        return new ApplicationRun("", INPUT);
    }

    public ApplicationRun finalRead(String text) {
        finalRead = text;
        return this;
    }

    public ApplicationRun catchUp(CatchUp event) {
        catchUp = event;
        return this;
    }

    public ApplicationRun instance(int number, InstanceState state) {
        history.append('@').append(++seconds).append("s\n");
        return event(new InstanceChanged(number, state));
    }

    public ApplicationRun expects(ApplicationResult... results) {
        ApplicationEvent.Results.chunks(ResultSet.EXPECTED, 0, List.of(results)).forEach(this::event);
        return this;
    }

    public ApplicationRun event(ApplicationEvent event) {
        history.append("application: ")
                .append(JsonMapper.shared().writeValueAsString(EventJson.write(event)))
                .append('\n');
        return this;
    }

    public ApplicationRun fetch(int instance, long first, long last) {
        TracedBatch batch =
                new TracedBatch(first, last, 0, 0, (int) (last - first + 1), 9, 0, 0, TracedBatch.Kind.DATA);
        return fetch(instance, batch);
    }

    /** Fetches a batch with read_uncommitted. */
    public ApplicationRun fetch(int instance, TracedBatch batch) {
        var position = new FetchApi.Position("in-0", batch.baseOffset(), 0, -1, -1, 1);
        var result = new FetchApi.Result("in-0", OK, 3, 3, 0, -1, -1, -1, -1, -1, 1, List.of(batch), List.of());
        request(instance, new FetchApi.Request(-1, -1, false, 1, 1, 1, List.of(position)));
        return response(new FetchApi.Response(OK, 0, List.of(result)));
    }

    /** Sends a batch without idempotence. */
    public ApplicationRun produce(int instance, int acks, int records) {
        return produce(
                instance,
                acks,
                new TracedBatch(0, records - 1, -1, trace.size(), records, -1, -1, -1, TracedBatch.Kind.DATA));
    }

    public ApplicationRun produceInTransaction(int instance, int records) {
        return produce(
                instance,
                -1,
                new TracedBatch(0, records - 1, -1, 0, records, 7, 0, trace.size(), TracedBatch.Kind.TRANSACTIONAL));
    }

    private ApplicationRun produce(int instance, int acks, TracedBatch batch) {
        return request(
                instance,
                new ProduceApi.Request(acks, 1, "", List.of(new ProduceApi.Records("out-0", List.of(batch)))));
    }

    public ApplicationRun produced(String error, long baseOffset) {
        return response(new ProduceApi.Response(0, List.of(new ProduceApi.Result("out-0", error, baseOffset, 0))));
    }

    public ApplicationRun commit(int instance, long offset) {
        return commit("OffsetCommit", instance, offset, OK);
    }

    public ApplicationRun commit(String api, int instance, long offset, String error) {
        request(
                instance,
                new GroupApi.Request(api, "g", "m", 1, "", 7, 0, List.of(new GroupApi.Offset("in-0", offset, 0))));
        return response(new GroupApi.Response(api, OK, List.of(new GroupApi.Result("in-0", error, "", -1))));
    }

    public ApplicationRun endTransaction(int instance, TransactionApi.Action action) {
        request(
                instance,
                new TransactionApi.Request(
                        "EndTxn", List.of(new TransactionApi.Step(action, "t", 7, 0, "", List.of()))));
        return response(new TransactionApi.Response("EndTxn", OK, -1, -1, List.of()));
    }

    public ApplicationRun resume(int instance, long offset) {
        return resume(instance, "g", offset);
    }

    public ApplicationRun resume(int instance, String group, long offset) {
        request(instance, new GroupApi.Request("OffsetFetch", group, "", -1, "", -1, -1, List.of()));
        return response(
                new GroupApi.Response("OffsetFetch", OK, List.of(new GroupApi.Result("in-0", OK, group, offset))));
    }

    private ApplicationRun request(int instance, MessageBody body) {
        seconds++;
        return message(InstanceNames.name(instance), "1", -1, body);
    }

    private ApplicationRun response(MessageBody body) {
        return message("1", ((TraceMessage) trace.get(trace.size() - 1)).from(), trace.size() - 1, body);
    }

    private ApplicationRun message(String from, String to, long request, MessageBody body) {
        trace.add(new TraceMessage(
                trace.size(),
                seconds * 1_000_000_000,
                8,
                from,
                to,
                1,
                "app",
                1,
                request,
                1,
                TraceMessage.Handling.FORWARDED,
                0,
                body));
        return this;
    }

    /** Returns results with these ids at consecutive offsets of {@code out-0}. */
    public static List<ApplicationResult> output(int... ids) {
        return IntStream.range(0, ids.length)
                .mapToObj(i -> ApplicationResult.of("" + ids[i]).at("out-0", i))
                .toList();
    }

    public static List<ApplicationResult> stored(int... ids) {
        return IntStream.of(ids).mapToObj(id -> ApplicationResult.of("" + id)).toList();
    }

    /** Ends the run with its actual results, and writes its files. */
    public Path write(Path directory, List<ApplicationResult> results) throws IOException {
        history.append('@').append(++seconds).append("s\n").append(finalRead);
        event(catchUp);
        ApplicationEvent.Results.chunks(ResultSet.ACTUAL, 0, results).forEach(this::event);
        instance(1, InstanceState.STOPPED).instance(2, InstanceState.STOPPED);
        Path file = HistoryText.write(directory, history.toString());
        if (!trace.isEmpty()) {
            String name = file.getFileName().toString().replace(".jsonl", ".trace.jsonl");
            try (TraceWriter writer =
                    new TraceWriter(Files.newOutputStream(file.resolveSibling(name)), Optional.empty())) {
                for (TraceEntry entry : trace) {
                    writer.write(entry);
                }
                writer.finish(new TraceSummary(TraceSummary.Status.COMPLETE, "", trace.size(), 0, 0, 0, 0, 0));
            }
        }
        return file;
    }
}
