package io.sunder.histories.check;

import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.ShareFetchApi;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the evidence that lets a share group pass offset 0, which no member received. The delivery count limit is 3.
 */
class ShareArchivingTest extends HistoryCases {
    private static final String HISTORY = """
            header assignment=share delivery-count-limit=3
            %s1: send a 10 @ 0
            1: send a 11 @ 1
            2: subscribe t
            nemesis: hold f1 begin client>1 effects partition=client>1
            nemesis: hold f1 witness seen
            2: read a 1=11
            nemesis: hold f1 end client>1
            8: committed a=2
            9: end a=2
            9: assign-beginning a
            9: read a 0=10 1=11
            """;

    private static final String SKIPPED = "invalid group-skip/violation*1";
    private static final String UNDECIDED = "unknown group-skip/undecided*1";
    private static final String ARCHIVED = "valid group-skip/allowed*1";

    private final TraceBuilder trace = new TraceBuilder().at(1, 6);

    private TraceMessage fetch(String member, String... partitions) {
        var named = Stream.of(partitions).map(ShareFetchApi.Partition::new).toList();
        return trace.request(TraceBuilder.CLIENT, 1, new ShareFetchApi.Request("g", member, named));
    }

    private void acquire(long firstOffset, long lastOffset, int deliveryCount) {
        var range = new ShareFetchApi.Acquired(firstOffset, lastOffset, deliveryCount);
        var result = new ShareFetchApi.Result("a", MessageBody.NO_ERROR, List.of(range));
        trace.respond(fetch("m", "a"), new ShareFetchApi.Response(MessageBody.NO_ERROR, List.of(result)));
    }

    @Override
    Path write(String history) {
        Path file = super.write(history);
        trace.write(Path.of(file.toString().replace(".jsonl", ".trace.jsonl")));
        return file;
    }

    private void expect(String expected) {
        expectAfter("", expected);
    }

    private void expectAfter(String start, String expected) {
        expect(expected, HISTORY.formatted(start));
    }

    @Test
    void aFaultDoesNotExcuseARecordThatWasNeverAcquired() {
        acquire(1, 1, 3);
        expect(SKIPPED);
    }

    @Test
    void onlyTheLastAttemptArchivesARecord() {
        acquire(0, 1, 1);
        acquire(0, 1, 2);
        expect(SKIPPED);
        acquire(0, 1, 3);
        expect(ARCHIVED);
    }

    @Test
    void anAttemptAfterTheStartOffsetHadPassedExcusesNothing() {
        acquire(0, 1, 2);
        trace.at(10, 16);
        acquire(0, 1, 3);
        expect(SKIPPED);
    }

    @Test
    void anAttemptThatMayPrecedeTheSendProvesNothing() {
        trace.at(1, 0);
        acquire(0, 1, 3);
        expect(UNDECIDED);
    }

    @Test
    void eachUnansweredFetchOfTheSessionMayHaveBeenAnAttempt() {
        acquire(0, 1, 1);
        fetch("m");
        expect(SKIPPED);
        fetch("m");
        expect(UNDECIDED);
    }

    @Test
    void aFetchThatWasDiscardedOrIsOfAnotherPartitionWasNoAttempt() {
        acquire(0, 1, 2);
        fetch("other", "b");
        trace.next(Handling.DROPPED);
        fetch("m");
        trace.next(Handling.HELD);
        trace.deliver(fetch("m"), false);
        expect(SKIPPED);
    }

    @Test
    void aFetchEndsWithTheProcessOfItsBroker() {
        trace.at(1, 0);
        Stream.of("m", "n", "o").forEach(member -> fetch(member, "a"));
        expect(UNDECIDED);
        expectAfter("nemesis: kill f0 begin 1\nnemesis: kill f0 witness dead\nnemesis: kill f0 end 1\n", SKIPPED);
    }

    @Test
    void aGapInTheTraceMayHideAttempts() {
        acquire(1, 1, 1);
        trace.gap(TraceGap.Kind.FRAME, 1, 2);
        expect(SKIPPED);
        trace.gap(TraceGap.Kind.FRAME, 1, TraceBuilder.CLIENT);
        expect(UNDECIDED);
    }

    @Test
    void aTraceWithoutShareFetchesProvesNothing() {
        expect(UNDECIDED);
    }
}
