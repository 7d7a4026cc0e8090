package io.sunder.histories.check.follower;

import static io.sunder.histories.trace.TraceBuilder.batch;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A run of one partition, which broker 1 leads at first. Its trace has times in milliseconds. */
final class FollowedRun {
    final TraceBuilder trace = new TraceBuilder();
    String limits = "";
    String events = "";
    List<String> lastLines = List.of();
    boolean traced = true;

    private final Path directory;
    private long leaderEnd;

    FollowedRun(Path directory) {
        this.directory = directory;
        trace.state(1, 0, 1, 2, 3);
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0);
        trace.fetched(trace.fetch(3, 1, 0, 0, -1), 0);
    }

    long leaderEnd() {
        return leaderEnd;
    }

    /** Appends a record to the leader, which acknowledges it at once. Some followers that had all others copy it. */
    void write(long millis, int... copying) {
        trace.produced(trace.at(millis, 0).produce(1, 1, 1), leaderEnd++);
        for (int follower : copying) {
            copy(follower, leaderEnd - 1, leaderEnd);
        }
    }

    /** Lets a follower fetch the records from one offset to another, and report that it has them. */
    void copy(int follower, long from, long to) {
        TraceMessage request = trace.fetch(follower, 1, from, 0, from == 0 ? -1 : 0);
        trace.fetched(request, from, batch(from, to - 1, 0));
        trace.fetch(follower, 1, to, 0, 0);
    }

    Verdict verdict() {
        String text = ("header " + limits).strip() + """

                controller: orders-0 1 epoch=0 isr=1,2,3
                1: send orders-0 10 @ 0
                """ + events + """
                @20s
                2: read orders-0 0=10
                """;
        try {
            Files.deleteIfExists(directory.resolve(TraceFile.NAME));
            if (traced) {
                trace.write(directory.resolve(TraceFile.NAME));
            }
            return HistoryCheck.check(Files.write(
                    directory.resolve("history.jsonl"),
                    Stream.concat(HistoryText.lines(text).stream(), lastLines.stream())
                            .toList()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    FollowerResult follower(int broker) {
        return verdict().followers().broker(broker).orElseThrow();
    }
}
