package io.sunder.harness.signature;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.baseline.Baseline;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.trace.TraceWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupFactsTest {
    private static final TraceSummary COMPLETE = new TraceSummary(TraceSummary.Status.COMPLETE, "", 0, 0, 0, 0, 0, 0);
    private static final String SENT = "1: send a 0 @ 0\n1: send b 0 @ 0\n8: read a 0=0, b 0=0\n";
    private static final String LED = "observer: __consumer_offsets-0 1 epoch=0 isr=1\n";
    private static final String OFFLINE =
            "observer: __consumer_offsets-0 -1 epoch=1 isr=1\nobserver: __consumer_offsets-0 1 epoch=2 isr=1\n";

    private static final String ORPHAN = """
            {'index':%d,'process':9,'type':'invoke','f':'open-transactions','value':[]}
            {'index':%d,'process':9,'type':'ok','f':'open-transactions','value':[{'partition':'__consumer_offsets-0','producer-id':5,'start-offset':7,'coordinated':false}]}
            """;

    @TempDir
    Path run;

    private String version = "4.4.0";

    /** Returns each violation with its ticket. */
    private List<String> tickets(String history, boolean orphan) throws IOException {
        return tickets(SyntheticRun.header(version), history, orphan);
    }

    private List<String> tickets(String header, String history, boolean orphan) throws IOException {
        List<String> lines = HistoryText.lines(history);
        int next = lines.size();
        String text = header + String.join("\n", lines) + "\n"
                + (orphan ? ORPHAN.formatted(next, next + 1) + ORPHAN.formatted(next + 2, next + 3) : "");
        CheckedHistory checked =
                HistoryCheck.examine(Files.writeString(run.resolve("history.jsonl"), text.replace('\'', '"')));
        return Baseline.kafka()
                .classify(
                        Signatures.of(checked, Optional.of(run)),
                        "any",
                        checked.verdict().provenance())
                .stream()
                .map(group -> group.signature().anomaly().json() + " "
                        + group.ticket().orElse("new"))
                .toList();
    }

    /** Process 2 advances in partition a, but not in b. */
    private static String stalled(String joins) {
        return SENT + "2: " + joins + "\n2: read a 0=0, b 0=0\n"
                + IntStream.rangeClosed(1, 20)
                        .mapToObj(
                                round -> "@#0s\n1: send a # @ #\n1: send b # @ #\n8: read a #=#, b #=#\n2: read a #=#\n"
                                        .replace("#", Integer.toString(round)))
                        .collect(Collectors.joining());
    }

    @Test
    void aGroupThatWaitsForASkippedMarkerIsTheKnownBug() throws IOException {
        assertThat(tickets(LED + OFFLINE + stalled("subscribe a b\n2: rebalanced a=0 b=0"), true))
                .containsExactly("no-progress KAFKA-20734", "hanging-transaction KAFKA-20734");
    }

    @Test
    void otherStallsAndOtherMissingMarkersAreNew() throws IOException {
        String group = stalled("subscribe a b\n2: rebalanced a=0 b=0");
        assertThat(tickets(LED + OFFLINE + group, false)).containsExactly("no-progress new");
        assertThat(tickets(LED + group, true)).containsExactly("no-progress new", "hanging-transaction new");
        assertThat(tickets(LED + OFFLINE + stalled("assign-beginning a b"), true))
                .contains("no-progress new");
    }

    @ParameterizedTest
    @CsvSource({
        "-a -b, group.instance.id, Heartbeat, kafka-unassigned-partitions",
        "-a, group.instance.id, Heartbeat, new",
        "-a -b, client.rack, Heartbeat, new",
        "-a -b, group.instance.id, ConsumerGroupHeartbeat, new"
    })
    void aPartitionWithoutAnOwnerIsKnownOnlyWithStaticCooperativeMembers(
            String revoked, String setting, String api, String expected) throws IOException {
        try (TraceWriter trace =
                new TraceWriter(Files.newOutputStream(run.resolve(TraceFile.NAME)), Optional.empty())) {
            trace.write(ofGroup(0, 1, new GroupApi.Request(api, "g", "m", 1, "", -1, -1, List.of())));
            trace.finish(COMPLETE);
        }
        String header = SyntheticRun.header("4.4.0")
                .replace(
                        "'tested':{",
                        "'tested':{'settings':{'consumer':{'" + setting + "':{'value':'m'},"
                                + "'partition.assignment.strategy':{'value':'"
                                + CooperativeStickyAssignor.class.getName() + "'}}},");
        String group = stalled("subscribe a b\n2: rebalanced a=0 b=0\n2: rebalanced " + revoked + "\n2: rebalanced a=0")
                .replace("2: read a 0=0, b 0=0", "2: read a 0=0");

        assertThat(tickets(header, group, false)).containsExactly("no-progress " + expected);
    }

    @ParameterizedTest
    @CsvSource({"group.instance.id, kafka-unassigned-partitions", "client.rack, new"})
    void aPartitionThatWasNeverAssignedIsKnownOnlyWithStaticMembers(String setting, String expected)
            throws IOException {
        try (TraceWriter trace =
                new TraceWriter(Files.newOutputStream(run.resolve(TraceFile.NAME)), Optional.empty())) {
            trace.write(ofGroup(0, 1, new GroupApi.Request("Heartbeat", "g", "m", 1, "", -1, -1, List.of())));
            trace.finish(COMPLETE);
        }
        String header = SyntheticRun.header("4.4.0")
                .replace("'tested':{", "'tested':{'settings':{'consumer':{'" + setting + "':{'value':'m'}}},");
        String group = stalled("subscribe a b\n2: rebalanced a=0").replace("2: read a 0=0, b 0=0", "2: read a 0=0");

        assertThat(tickets(header, "observer: b 1 epoch=0 isr=1\n" + group, false))
                .containsExactly("no-progress " + expected);
    }

    /** Each heartbeat is a member and its epoch. Member c is classic, and the others use the consumer protocol. */
    @ParameterizedTest
    @CsvSource({
        "c3 m0 m4 c4, 99, group.instance.id, kafka-upgrade-without-assignment",
        "n0 n3 c3 n-2 m0 m4, 99, group.instance.id, kafka-upgrade-without-assignment",
        "c3 m0 m4 c4, 99, client.rack, new",
        "c3 m0 m4 c4, 0, group.instance.id, new",
        "c3 m0 m4 c5, 99, group.instance.id, new",
        "n0 n3 c3 m0 m3, 99, group.instance.id, new",
        "m0 m4 c4, 99, group.instance.id, new"
    })
    void aGroupWithoutAssignmentsIsKnownOnlyIfAStaticMemberConvertedItInItsLastEpoch(
            String heartbeats, long eventsBefore, String setting, String expected) throws IOException {
        try (TraceWriter trace =
                new TraceWriter(Files.newOutputStream(run.resolve(TraceFile.NAME)), Optional.empty())) {
            long sequence = 0;
            for (String sent : heartbeats.split(" ", -1)) {
                String api = sent.startsWith("c") ? "Heartbeat" : "ConsumerGroupHeartbeat";
                int epoch = Integer.parseInt(sent.substring(1));
                GroupApi.Request request =
                        new GroupApi.Request(api, "g", sent.substring(0, 1), epoch, "", -1, -1, List.of());
                trace.write(ofGroup(sequence++, eventsBefore, 1, request));
            }
            trace.finish(COMPLETE);
        }
        String header = SyntheticRun.header("4.4.0")
                .replace("'tested':{", "'tested':{'settings':{'consumer':{'" + setting + "':{'value':'m'}}},");
        String group = stalled("subscribe a b\n2: rebalanced a=0 b=0\n2: rebalanced -b")
                .replace("2: read a 0=0, b 0=0", "2: read a 0=0");

        assertThat(tickets(header, group, false)).containsExactly("no-progress " + expected);
    }

    @Test
    void aCommitOfTheOpenPollIsTheKnownBugOnlyIfThatPollReturnsTheRecord() throws IOException {
        String early = """
                1: send a 0 @ 0
                1: send a 1 @ 1
                8: assign-beginning a
                8: read a 0=0 1=1
                2: auto-subscribe a
                2: read a 0=0
                2: committed a=1
                2: poll
                3: committed a=2
                """;
        assertThat(tickets(early + "2: ok a 1=1\n", false)).containsExactly("group-skip kafka-commit-within-poll");
        assertThat(tickets(early + "2: ok\n", false)).containsExactly("group-skip new");
        assertThat(tickets(early + "2: ok\n2: read a 1=1\n", false)).containsExactly("group-skip new");
    }

    /** The start offset of a share group is 2 in partition t-1, which was added after t-0. */
    @ParameterizedTest
    @CsvSource({"t-1, 2=2, KAFKA-20742", "t-1, 0=0 2=2, new", "t-0, 2=2, new"})
    void aShareGroupIsKnownToSkipOnlyTheFirstRecordsOfAnAddedPartition(String name, String received, String expected)
            throws IOException {
        String header = SyntheticRun.header("4.3.1").replace("'tested'", "'contract':{'assignment':'share'},'tested'");
        String history = """
                observer: t-0 1 epoch=0 isr=1
                2: subscribe t
                observer: t-1 1 epoch=0 isr=1
                1: send # 0 @ 0
                1: send # 1 @ 1
                1: send # 2 @ 2
                8: assign-beginning #
                8: read # 0=0 1=1 2=2
                2: read # %s
                2: committed #=2
                """.formatted(received).replace("#", name);

        assertThat(tickets(header, history, false)).containsExactly("group-skip " + expected);
    }

    private static TraceMessage commit(long sequence, long offset, Handling handling) {
        GroupApi.Request request = new GroupApi.Request(
                "OffsetCommit", "g", "m", 1, "", -1, -1, List.of(new GroupApi.Offset("a", offset, 0)));
        return new TraceMessage(
                sequence, sequence, 0, TraceMessage.CLIENT, "1", sequence, "member", 9, -1, 50, handling, 0, request);
    }

    private List<String> ticketsOfLostCommit(TraceEntry... entries) throws IOException {
        try (TraceWriter trace =
                new TraceWriter(Files.newOutputStream(run.resolve(TraceFile.NAME)), Optional.empty())) {
            for (TraceEntry entry : entries) {
                trace.write(entry);
            }
            trace.finish(COMPLETE);
        }
        return tickets(
                SENT
                        + "1: send a 1 @ 1\n2: subscribe a\n2: read a 0=0 1=1\n2: commits a=1\n2: commits a=2\n2: committed a=1\n",
                false);
    }

    @Test
    void aLostCommitIsKnownOnlyIfAnEarlierRequestWasDeliveredAfterIt() throws IOException {
        TraceMessage held = commit(0, 1, Handling.HELD);
        TraceMessage later = commit(1, 2, Handling.FORWARDED);
        assertThat(ticketsOfLostCommit(held, later, new MessageDelivery(2, 2, 0, 0, true)))
                .containsExactly("lost-commit kafka-delayed-commit");
        assertThat(ticketsOfLostCommit(held, later, new MessageDelivery(2, 2, 0, 0, false)))
                .containsExactly("lost-commit new");
        assertThat(ticketsOfLostCommit(held, new MessageDelivery(1, 1, 0, 0, true), commit(2, 2, Handling.FORWARDED)))
                .containsExactly("lost-commit new");
    }

    /** Broker 1 acknowledges the commit of offset 2, after broker 2 has been elected with or without its record. */
    private List<String> ticketsOfTruncatedCommit(String partition, long successorEndOffset) throws IOException {
        TraceBuilder trace = new TraceBuilder().partition("__consumer_offsets-0");
        trace.state(1, 0, 1, 2);
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, TraceBuilder.batch(0, 9, 0));
        trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10);
        var offsets = List.of(new GroupApi.Offset(partition, 2, 0));
        TraceMessage commit = trace.request(
                TraceBuilder.CLIENT, 1, new GroupApi.Request("OffsetCommit", "g", "m", 1, "", -1, -1, offsets));
        if (successorEndOffset > 10) {
            trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10, TraceBuilder.batch(10, 10, 0));
            trace.fetch(2, 1, 11, 0, 0);
            trace.state(2, 1, 1, 2);
        } else {
            trace.state(2, 1, 1, 2);
            trace.diverged(trace.fetch(1, 2, 11, 1, 0), 10, 0, 10);
            trace.fetched(trace.fetch(1, 2, 10, 1, 0), 10, TraceBuilder.batch(10, 10, 1));
        }
        trace.fetched(trace.fetch(1, 2, 11, 1, successorEndOffset > 10 ? 0 : 1), 11);
        var results = List.of(new GroupApi.Result(partition, MessageBody.NO_ERROR, "", -1));
        trace.respond(commit, new GroupApi.Response("OffsetCommit", MessageBody.NO_ERROR, results));
        version = "4.3.0";
        return ticketsOfLostCommit(trace.entries().toArray(TraceEntry[]::new));
    }

    @Test
    void aLostCommitIsKnownOnlyIfADeposedCoordinatorAcknowledgedItAfterItsTruncation() throws IOException {
        assertThat(ticketsOfTruncatedCommit("a", 10))
                .containsExactly("lost-commit KAFKA-20634", "premature-commit KAFKA-20634");
        assertThat(ticketsOfTruncatedCommit("b", 10))
                .containsExactly("lost-commit new", "premature-commit KAFKA-20634");
        assertThat(ticketsOfTruncatedCommit("a", 11)).containsExactly("lost-commit new");
    }

    private static TraceMessage ofGroup(long sequence, int version, MessageBody body) {
        return ofGroup(sequence, 0, version, body);
    }

    private static TraceMessage ofGroup(long sequence, long eventsBefore, int version, MessageBody body) {
        return new TraceMessage(
                sequence,
                sequence,
                eventsBefore,
                TraceMessage.CLIENT,
                "1",
                1,
                "member",
                version,
                -1,
                50,
                Handling.FORWARDED,
                0,
                body);
    }

    /** The group commits an offset before the recreation, and fetches the committed offset 1 after it. */
    private void traceRecreation(long oldOffset, int oldEpoch, int fetchVersion) throws IOException {
        var commit = List.of(new GroupApi.Offset("t-0", oldOffset, oldEpoch));
        var created = new MetadataChange.Partition("t-0", 1, 0, 0, List.of(1), List.of(1), List.of(), List.of(), false);
        var fetched = List.of(new GroupApi.Result("t-0", MessageBody.NO_ERROR, "g", 1));
        try (TraceWriter trace =
                new TraceWriter(Files.newOutputStream(run.resolve(TraceFile.NAME)), Optional.empty())) {
            trace.write(ofGroup(0, 9, new GroupApi.Request("OffsetCommit", "g", "m", 1, "", -1, -1, commit)));
            trace.write(new MetadataChange(1, 1, 0, 1, false, new MetadataChange.DeletedTopic("t")));
            trace.write(new MetadataChange(2, 2, 0, 2, false, created));
            trace.write(ofGroup(3, fetchVersion, new GroupApi.Response("OffsetFetch", MessageBody.NO_ERROR, fetched)));
            trace.finish(COMPLETE);
        }
    }

    private List<String> ticketsOfSkip(long oldOffset, int fetchVersion) throws IOException {
        traceRecreation(oldOffset, 0, fetchVersion);
        return tickets("""
        1: send t~2-0 5 @ 0
        1: send t~2-0 6 @ 1
        8: read t~2-0 0=5 1=6
        2: subscribe t~2
        2: rebalanced t~2-0=0
        2: read t~2-0 1=6
        """, false);
    }

    /** The owner of the new partition, which is in leader epoch 2, has no position and never receives a record. */
    @ParameterizedTest
    @CsvSource({"true, 3, no-progress KAFKA-19154", "true, 2, no-progress new", "false, 3, ''"})
    void aStallIsKnownOnlyIfTheOffsetOfTheDeletedTopicHasALaterEpoch(boolean earliest, int oldEpoch, String expected)
            throws IOException {
        traceRecreation(1, oldEpoch, 9);
        String header = SyntheticRun.header("4.4.0")
                .replace("'tested'", "'contract':{'resets-to-earliest':" + earliest + "},'tested'");
        String group = stalled("subscribe a t~2\n2: rebalanced a=0 b=?")
                .replace("2: read a 0=0, b 0=0", "2: read a 0=0")
                .replaceAll("\\bb\\b", "t~2-0");

        assertThat(String.join(", ", tickets(header, "observer: t~2-0 1 epoch=2 isr=1\n" + group, false)))
                .isEqualTo(expected);
    }

    @Test
    void aSkipIsKnownOnlyIfAnOffsetOfTheDeletedTopicWasFetchedByName() throws IOException {
        assertThat(ticketsOfSkip(1, 9)).containsExactly("group-skip KAFKA-19154");
        assertThat(ticketsOfSkip(1, 10)).containsExactly("group-skip new");
        assertThat(ticketsOfSkip(7, 9)).containsExactly("group-skip new");
    }
}
