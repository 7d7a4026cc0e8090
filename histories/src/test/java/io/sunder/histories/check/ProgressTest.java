package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stalls after the last heal, hanging transactions, and runs that tested nothing. */
class ProgressTest {
    private static final String START = "1: send a 0 @ 0\n1: send b 0 @ 0\n8: read a 0=0, b 0=0\n";
    private static final String FAULT =
            "nemesis: kill f1 begin 1\nnemesis: kill f1 witness gone\nnemesis: kill f1 end 1\n";
    private static final String SEND_A = "1: send a # @ #\n8: read a #=#\n";

    @TempDir
    Path directory;

    /** Repeats lines every ten seconds; {@code #} stands for the round, from 1. */
    private static String rounds(int count, String lines) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(round -> "@" + 10 * round + "s\n" + lines.replace("#", Integer.toString(round)))
                .collect(Collectors.joining());
    }

    /** Returns the violations and the unknown reasons, after requiring that a multi-pass check agrees. */
    private String check(String text, String... appendedEvents) throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>(HistoryText.lines(text));
        for (String event : appendedEvents) {
            lines.add("{\"index\":"
                    + lines.stream().filter(line -> line.contains("\"index\"")).count() + "," + event.replace('\'', '"')
                    + "}");
        }
        return check(lines);
    }

    private String checkSimulated(String text) throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>(HistoryText.lines(text));
        lines.set(0, lines.get(0).replaceFirst("}$", ",\"tested\":{\"runtime\":\"simulation\"}}"));
        return check(lines);
    }

    private String check(List<String> lines) throws IOException, InterruptedException {
        Path file = Files.write(Files.createTempFile(directory, "history", ".jsonl"), lines);
        Verdict verdict = HistoryCheck.check(file);
        assertEquals(
                verdict.toJson(),
                MultiPassCheck.check(HistorySource.of(file), Findings.DEFAULT_EXAMPLES, directory, 1, message -> {})
                        .toJson());
        return Stream.concat(
                        verdict.violations().stream().map(found -> found.kind().json()),
                        verdict.unknown().stream()
                                .map(UnknownReason::kind)
                                // These histories have no final read.
                                .filter(kind -> kind != UnknownReason.Kind.NOT_READ_AFTER_FAULT)
                                .map(UnknownReason.Kind::json))
                .distinct()
                .collect(Collectors.joining(" "));
    }

    @Test
    void aPartitionThatAcceptsNothingIsAViolationOnlyIfAnotherIsServed() throws Exception {
        String failing = "2: send b #\n2: fail\n";
        assertEquals("no-progress", check(START + FAULT + rounds(20, SEND_A + failing)));
        assertEquals("stalled", check(START + FAULT + rounds(20, failing)));
        assertEquals("stalled", check(START + FAULT + rounds(6, SEND_A + failing)));
        assertEquals("", check(START + FAULT + rounds(1, SEND_A + failing)));
        assertEquals(
                "stalled",
                check(START + FAULT + rounds(20, SEND_A) + "2: send b 1\n2: fail\n@400s\n2: send b 2\n2: fail\n"));
        assertEquals("", check(START + rounds(20, SEND_A + failing) + FAULT));
        assertEquals("", check(START + FAULT + rounds(20, SEND_A + failing) + "2: send b 99 @ 1\n8: read b 1=99\n"));
    }

    @Test
    void theFirstLineOfAStallIsShortAndItsCauseSaysWhoStalledSinceWhen() throws IOException {
        List<String> lines = HistoryText.lines(START + FAULT + rounds(20, SEND_A + "2: send b #\n2: fail\n"));
        Verdict verdict = HistoryCheck.check(Files.write(directory.resolve("history.jsonl"), lines));

        assertThat(verdict.guarantees().headline()).hasSizeLessThan(40).contains("stalled");
        assertThat(verdict.reasons()).singleElement().asString().contains("no send", "10.0 s", "200.0 s");
    }

    @Test
    void aGroupThatKeepsRereadingDoesNotAdvance() throws Exception {
        String member = START + FAULT + "2: subscribe t\n";
        String loop = SEND_A
                + "2: rebalanced a=0\n2: poll\n2: ok\n2: read a 0=0\n2: read a 1=1\n2: poll\n2: ok\n2: rebalanced -a\n";
        assertEquals("no-progress", check(member + rounds(20, loop)));
        assertEquals("", check(member + rounds(20, loop) + "2: rebalanced a=0\n2: read a 0=0 1=1 2=2\n"));
    }

    @Test
    void aGroupThatWentBackOnceAdvancesThroughTheSameRecords() throws Exception {
        String read = rounds(30, SEND_A + "2: read a #=#\n").replaceAll("@\\d+s\n", "");
        String again =
                "2: rebalanced -a\n2: rebalanced a=1\n" + rounds(20, "1: send b # @ #\n8: read b #=#\n2: read a #=#\n");
        assertEquals("", check(START + FAULT + "2: subscribe t\n2: rebalanced a=1\n" + read + again));
    }

    @Test
    void aGroupWhoseCommitsAllFailDoesNotAdvance() throws Exception {
        String member = START + FAULT + "2: subscribe t\n2: rebalanced a=1\n";
        String rejected = rounds(20, SEND_A + "2: read a #=#\n2: commits a=# !\n");
        assertEquals("no-progress", check(member + rejected));

        assertEquals("", check(member + rejected + "2: commits a=21\n"));
    }

    @Test
    void theChecksumOfTheTraceDoesNotEndAStall() throws Exception {
        String checksum = "'time':201000000000,'process':'nemesis','type':'info','f':'trace','value':{'checksum':'x'}";
        assertEquals(
                "no-progress evidence-missing",
                check(START + FAULT + rounds(20, SEND_A + "2: send b #\n2: fail\n"), checksum));
    }

    @Test
    void sendsThatALiveLeaderRejectsPromptlyNeedNoOtherPartition() throws Exception {
        String rejected = "10#: send a 10# by 7\n10#: info SomeError\n";
        String responds = "3: end a=1\n";
        assertEquals("no-progress", check(START + FAULT + rounds(20, rejected + responds)));
        assertEquals("stalled", check(START + FAULT + rounds(20, rejected)));
        assertEquals("stalled", check(START + FAULT + rounds(20, rejected + "3: end b=1\n")));
        assertEquals("stalled", check(START + FAULT + rounds(6, rejected + responds)));
        String timeouts = rounds(20, responds + rejected).replaceAll("(?m)^10(\\d+): info", "@$15s\n$0");
        assertEquals("stalled", check(START + FAULT + timeouts));
    }

    @Test
    void inASimulationSendsThatTimeOutAtALiveLeaderNeedNoOtherPartition() throws Exception {
        String timeout = "10#: send a 10# by 7\n@#5s\n10#: info TimeoutException\n";
        String stall = rounds(20, "3: end a=0\n" + timeout);
        String unread = "too-few-acknowledged no-successful-poll no-final-read";

        assertEquals("no-progress " + unread, checkSimulated("header\n" + stall));
        assertEquals(unread + " stalled", check("header\n" + stall));
        assertEquals(unread + " stalled", checkSimulated("header\n" + rounds(20, timeout)));
    }

    @Test
    void theSettingsMayExplainWhyAPartitionHasRejectedEverySend() throws Exception {
        assertEquals(
                "stalled", check(START + FAULT + rounds(20, SEND_A + "2: send c #\n2: fail TooLarge\n3: end c=0\n")));
    }

    @Test
    void aStallNamesItsMostFrequentError() {
        String history = START + "2: send b 99\n2: fail Timeout\n"
                + rounds(20, SEND_A + "2: send b #\n2: fail OutOfOrder: sequence #\n");
        String verdict =
                HistoryCheck.check(HistoryText.write(directory, history)).toJson();
        assertTrue(verdict.contains("; the most frequent error was OutOfOrder\""), verdict);
    }

    @Test
    void theHealOfAnOutageDoesNotExcuseAStallThatTheRunHasWaitedFor() throws Exception {
        String stall = START + "nemesis: kill f1 begin 1\nnemesis: kill f1 witness gone\n"
                + rounds(20, SEND_A + "2: send b #\n2: fail\n");
        String healed = "nemesis: kill f1 end 1\n2: send b 99 @ 1\n8: read b 1=99\n";
        assertEquals("no-progress", check(stall + "nemesis: progress progress note producer\n" + healed));
        assertEquals("", check(stall + healed));
    }

    @Test
    void aClientMayKnowOnlyTheBrokerThatAnOutageKeepsDown() throws Exception {
        String history = START + """
                observer: b 1 epoch=0 isr=%s
                observer: b 2 epoch=1 isr=1,2,3
                nemesis: kill f1 begin 1
                nemesis: kill f1 witness gone
                recovery: {"limit-ms":1,"retry-timeout-ms":1,"controller":"serving","nodes":[],"partitions":[],"outage":[1]}
                """ + rounds(20, SEND_A + "2: send b #\n2: fail\n") + """
                nemesis: progress progress note producer
                nemesis: kill f1 end 1
                2: send b 99 @ 1
                8: read b 1=99
                """;

        assertEquals("stalled", check(history.replace("%s", "1")));
        assertEquals("no-progress", check(history.replace("%s", "1,2")));
    }

    @Test
    void clientsNeedNotProgressWhileTheClusterIsStillStarting() throws Exception {
        String stall = START + FAULT + rounds(20, SEND_A + "2: send b #\n2: fail\n");
        String report = "'process':'observer','type':'info','f':'recovery','value':{'limit-ms':60000,"
                + "'retry-timeout-ms':30000,'controller':'%s','nodes':[],'partitions':[]}";
        assertEquals("still-recovering", check(stall, report.formatted("starting")));
        assertEquals("no-progress", check(stall, report.formatted("serving")));
    }

    @Test
    void theHeaderSetsHowLongAStallMayLast() throws Exception {
        String stall = START + FAULT + rounds(20, SEND_A + "2: send b #\n2: fail\n");
        assertEquals("stalled", check("header max-stall-ms=600000\n" + stall));
        assertEquals("no-progress", check("header max-stall-ms=60000\n" + stall));
    }

    @Test
    void aProducerIsFollowedAcrossItsProcesses() throws Exception {
        assertEquals("no-progress", check(START + rounds(20, SEND_A + "10#: send a 10# by 7\n10#: info\n")));
        assertEquals("", check(START + rounds(20, SEND_A + "10#: send a 10#\n10#: info\n")));
    }

    @Test
    void transactionsMustCommit() throws Exception {
        String failing = START + FAULT + rounds(20, SEND_A + "2: begin b #\n2: abort\n");
        assertEquals("no-progress", check(failing));
        assertEquals("", check(failing + "2: whole b 99 @ 1\n8: read b 1=99\n"));
    }

    @Test
    void aConsumerMustAdvanceInEveryPartitionThatHasRecords() throws Exception {
        for (String joins : List.of("2: assign-beginning a b\n", "2: subscribe a b\n2: rebalanced a=0 b=0\n")) {
            String start = START + joins + "2: read a 0=0, b 0=0\n";
            String onlyA = SEND_A + "2: read a #=#\n";
            assertEquals("no-progress", check(start + rounds(20, onlyA + "1: send b # @ #\n8: read b #=#\n")), joins);
            assertEquals("", check(start + rounds(20, onlyA)), joins);
        }
    }

    @Test
    void aGroupMustAssignAPartitionInWhichItHasNoPosition() throws Exception {
        String joins = START + "2: subscribe a b\n";
        String onlyA = "2: read a 0=0\n" + rounds(20, SEND_A + "2: read a #=#\n1: send b # @ #\n8: read b #=#\n");
        assertEquals("no-progress", check(joins + "2: rebalanced a=0\n" + onlyA));
        assertEquals("stalled", check(joins + onlyA));
    }

    @Test
    void aPartitionWithoutAnOwnerNeedsNoProofThatItsRecordsWereAvailable() throws Exception {
        String joins =
                START + "2: subscribe a b\n2: rebalanced a=0 b=0\n2: read a 0=0, b 0=0\n" + FAULT + "1: send b 1 @ 1\n";
        String onlyA = rounds(20, SEND_A + "2: read a #=#\n") + "8: read b 1=1\n";
        assertEquals("no-progress", check(joins + "2: rebalanced -b\n" + onlyA));
        assertEquals("stalled", check(joins + onlyA));
    }

    @Test
    void aSlowConsumerIsNotStalled() throws Exception {
        String records = IntStream.rangeClosed(1, 50)
                .mapToObj(i -> SEND_A.replace("#", Integer.toString(i)))
                .collect(Collectors.joining());
        assertEquals(
                "",
                check(START + records + "2: assign-beginning a\n2: read a 0=0\n"
                        + rounds(20, "2: poll\n2: ok\n2: read a #=#\n")));
    }

    @Test
    void aConsumerThatPassesOnlyMarkersAdvancesUntilItsPositionStops() throws Exception {
        String start = START + "2: assign-beginning a\n2: read a 0=0\n";
        String sent = "1: send a 10# @ 10#\n8: read a 10#=10#\n";
        assertEquals("", check(start + rounds(20, sent + "2: passes a #\n")));
        assertEquals("no-progress", check(start + rounds(20, sent + "2: passes a 7\n")));
    }

    @Test
    void aConsumerThatPassesTheRecordsOfOthersDoesNotAdvance() throws Exception {
        for (String joins : List.of("2: assign-beginning a\n", "2: subscribe a\n2: rebalanced a=0\n")) {
            String skipping = rounds(20, "2: passes a #\n" + SEND_A);
            assertEquals("no-progress", check(START + joins + "2: read a 0=0\n" + skipping), joins);
        }
    }

    /** Writes and reads the records 1 to 50 of partition a, and one of b, in a process that is not under test. */
    private static String backlog() {
        return START
                + IntStream.rangeClosed(1, 50)
                        .mapToObj(i -> SEND_A.replace("#", Integer.toString(i)))
                        .collect(Collectors.joining())
                + "1: send b 1 @ 1\n8: read b 1=1\n";
    }

    @Test
    void aPollThatAnotherPartitionFillsIsNoChanceToAdvance() throws Exception {
        for (String joins : List.of("2: assign-beginning a b\n", "2: subscribe a b\n2: rebalanced a=0 b=0\n")) {
            String slow = backlog() + joins + "2: read b 0=0\n2: read a 0=0\n";
            assertEquals("stalled", check(slow + rounds(20, "2: read a #=#\n")), joins);
            assertEquals("no-progress", check(slow + rounds(20, "2: poll\n2: ok\n2: read a #=#\n")), joins);
            String withRoom = backlog() + joins + "2: read a 0=0, b 0=0\n";
            assertEquals("no-progress", check(withRoom + rounds(20, "2: read a #=#\n")), joins);
        }
    }

    @Test
    void membersThatLeaveWhileTheyAreBusyAreNotStuck() throws Exception {
        String member = "10#: subscribe a b\n10#: rebalanced a=# b=1\n10#: poll\n10#: ok\n10#: read a #=#\n";
        String start =
                backlog() + "2: subscribe a b\n2: rebalanced a=0 b=0\n2: read a 0=0, b 0=0\n2: rebalanced -a -b\n";
        for (String leaves : List.of("10#: rebalanced -a -b\n", "10#: crash\n")) {
            assertEquals("stalled", check(start + rounds(20, member + leaves)), leaves);
            assertEquals("no-progress", check(start + rounds(20, member + "10#: poll\n10#: ok\n" + leaves)), leaves);
        }
    }

    @Test
    void aClientThatTheRunAwaitedInVainMakesTheVerdictUnknown() throws Exception {
        assertEquals("stalled", check(START + "nemesis: progress progress note consumer 2 (a)\n"));
    }

    @Test
    void aHangingTransactionExplainsTheClientsThatTheRunAwaited() throws Exception {
        String awaited = START + "nemesis: progress progress note consumer 2 (a)\n";
        assertEquals("hanging-transaction", check(awaited, described("1 false", "1 false")));
        assertEquals("stalled", check(awaited, described("1 false")));
    }

    @Test
    void anAllowedHangingTransactionExplainsOnlyTheReadersOfItsPartition() throws Exception {
        String awaited = uncleanElection("", "a", "nemesis: progress progress note %s\n");
        String[] orphan = described("1 false", "1 false");
        assertEquals("", check(awaited.formatted("consumer 2 (a)"), orphan));
        assertEquals("stalled", check(awaited.formatted("consumer 2 (a)")));
        assertEquals("stalled", check(awaited.formatted("consumer 2 (b)"), orphan));
        assertEquals("stalled", check(awaited.formatted("producer 1 (a)"), orphan));
    }

    @Test
    void theLastStableOffsetMustPassATransactionThatEnded() throws Exception {
        String hidden = START + "2: whole a 1 @ 1\n" + FAULT + "1: send a 2 @ 2\n@%s\n3: end a=1\n";
        assertEquals("hanging-transaction unread-records", check(hidden.formatted("300s")));
        assertEquals("unread-records", check(hidden.formatted("60s")));
    }

    private static String[] described(String... startOffsetAndCoordinated) {
        return Stream.of(startOffsetAndCoordinated)
                .flatMap(state -> Stream.of(
                        "'process':9,'type':'invoke','f':'open-transactions','value':[]",
                        "'process':9,'type':'ok','f':'open-transactions','value':[{'partition':'a','producer-id':5,"
                                + "'start-offset':" + state.replace(" ", ",'coordinated':") + "}]"))
                .toArray(String[]::new);
    }

    @Test
    void aTransactionHangsIfItIsStillOpenAfterItsCoordinatorHasForgottenIt() throws Exception {
        assertEquals("hanging-transaction", check(START, described("1 false", "1 false")));
        assertEquals("", check(START, described("1 false")));
        assertEquals("", check(START, described("1 true", "1 false")));
        assertEquals("", check(START, described("1 false", "4 false")));
    }

    @Test
    void theCoordinatorMustReturnTheCommittedOffset() throws Exception {
        String committed = START + "2: subscribe a\n2: read a 0=0\n2: commits a=1\n";
        String request = "'process':9,'type':'invoke','f':'committed-offsets','value':{'a':null}";
        String response = "'process':9,'type':'ok','f':'committed-offsets','value':{'a':%s}";
        assertEquals("", check(committed, request, response.formatted("1")));
        assertEquals("lost-commit", check(committed, request, response.formatted("0")));
        assertEquals("lost-commit", check(committed, request, response.formatted("null")));
    }

    /** An unclean election of one partition, between the given lines, under a contract that permits it. */
    private static String uncleanElection(String before, String partition, String after) {
        String inSync = Stream.of("a", "b", "__transaction_state-0", "__consumer_offsets-0")
                .map(name -> "observer: " + name + " 2 epoch=4 isr=2,3\n")
                .collect(Collectors.joining());
        return "header max-stall-ms=120000 unclean-leader-election=true\n" + inSync + START + before + "observer: "
                + partition + " 1 epoch=5 isr=1\n" + after;
    }

    @Test
    void aPermittedLossOfTheMarkerOrTheCoordinatorStateExcusesAHangingTransaction() throws Exception {
        String[] orphan = described("1 false", "1 false");
        assertEquals("", check(uncleanElection("", "a", ""), orphan));
        assertEquals("", check(uncleanElection("", "__transaction_state-0", ""), orphan));
        assertEquals("hanging-transaction", check(uncleanElection("", "b", ""), orphan));
        assertEquals("hanging-transaction", check(uncleanElection("", "__consumer_offsets-0", ""), orphan));

        String unobserved = "header max-stall-ms=120000 unclean-leader-election=true\nobserver: a 2 epoch=4 isr=2,3\n"
                + START + FAULT;
        assertEquals("undecided-anomaly", check(unobserved, orphan));
    }

    @Test
    void aPermittedLossOfTheCoordinatorStateExcusesAHeldBackLastStableOffset() throws Exception {
        String transaction = "2: whole a 1 @ 1\n";
        String hidden = FAULT + "1: send a 2 @ 2\n@300s\n3: end a=1\n";
        assertEquals("unread-records", check(uncleanElection(transaction, "__transaction_state-0", hidden)));
        assertEquals("hanging-transaction unread-records", check(uncleanElection(transaction, "b", hidden)));
    }

    @Test
    void aHangingTransactionAccountsForTheRecordsBehindIt() throws Exception {
        String transaction = "2: whole a 1 @ 1\n";
        String finalRead = FAULT + "1: send a 2 @ 2\n3: end a=1\n3: assign-beginning a\n3: read a 0=0\n";
        String permitted = uncleanElection(transaction, "__transaction_state-0", finalRead);
        String[] orphan = described("1 false", "1 false");
        assertEquals("", check(permitted, orphan));
        assertEquals("unread-records", check(permitted));
        assertEquals("unread-records", check(permitted, described("2 false", "2 false")));
        assertEquals("hanging-transaction", check(uncleanElection(transaction, "b", finalRead), orphan));
    }

    @Test
    void aPermittedLossInTheOffsetsTopicExcusesALowerCommittedOffset() throws Exception {
        String committed = "2: subscribe a\n2: read a 0=0\n2: commits a=1\n";
        String[] fetch = {
            "'process':9,'type':'invoke','f':'committed-offsets','value':{'a':null}",
            "'process':9,'type':'ok','f':'committed-offsets','value':{'a':null}"
        };
        assertEquals("", check(uncleanElection(committed, "__consumer_offsets-0", ""), fetch));
        assertEquals("lost-commit", check(uncleanElection(committed, "a", ""), fetch));
    }

    @Test
    void anOutageFailsTheRunOnlyAboveTheLimit() throws Exception {
        String outage = START + "1: send a 1\n@5s\n1: ok 1\n8: read a 1=1\n";
        assertEquals("unavailable", check("header max-unavailable-ms=4000\n" + outage));
        assertEquals("", check("header max-unavailable-ms=6000\n" + outage));
        assertEquals("", check("header max-unavailable-ms=4000\n1: send a 1\n@5s\n1: ok 0\n8: read a 0=1\n"));
    }

    @Test
    void faultsThatEndBeforeTheFirstAcknowledgementTestNothing() throws Exception {
        assertEquals("nothing-acknowledged-before-heal", check(FAULT + START));
        assertEquals("", check(FAULT + START + FAULT));
    }

    @Test
    void aStallIsNoViolationWhileLeadersMissTheirHeartbeats() throws Exception {
        String stall = START + FAULT + rounds(20, SEND_A + "2: send b #\n2: fail\n");
        String election = "observer: a 1 epoch=0 isr=1,2,3\nobserver: a 2 epoch=1 isr=%s\n@100s";
        assertEquals("missed-heartbeats", check(stall.replace("@100s", election.formatted("2,3"))));
        assertEquals("no-progress", check(stall.replace("@100s", election.formatted("1,2,3"))));
    }

    @Test
    void missedHeartbeatsExplainAStallOnlyIfTheClusterFailedInNoOtherWay() throws Exception {
        String fenced = "observer: a 1 epoch=0 isr=1,2,3\nobserver: a 2 epoch=1 isr=2,3\n@30s";
        String stall = START + FAULT + rounds(5, SEND_A + "2: send b #\n2: fail\n");
        assertEquals("stalled", check(stall));
        assertEquals("missed-heartbeats", check(stall.replace("@30s", fenced)));
        assertEquals(
                "no-successful-poll stalled unread-records",
                check(stall.replace("@30s", fenced).replaceAll("8: read.*\\n", "")));
    }

    /**
     * Checks 20 rounds with a send and a request. The last request completes as {@code last}, and the others as
     * {@code usual}.
     */
    private String checkRequests(String request, String usual, String last) throws Exception {
        String round = """
                'time':#0000000000,'process':1,'type':'invoke','f':'send','value':[['send','a',#]]
                'process':1,'type':'ok','f':'send','value':[['send','a',[#,#]]]
                'process':8,'type':'invoke','f':'poll','value':[['poll']]
                'process':8,'type':'ok','f':'poll','value':[['poll',{'a':[[#,#]]}]]
                'process':10#,'type':'invoke',%s
                'process':10#,%s
                """;
        return check(
                START + FAULT,
                IntStream.rangeClosed(1, 20)
                        .mapToObj(i ->
                                round.formatted(request, i < 20 ? usual : last).replace("#", "" + i))
                        .flatMap(String::lines)
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'f':'end-offsets','value':{'b':1}",
                "'f':'acknowledge','value':{'b':[0]}",
                "'f':'committed-offsets','value':{'b':null}",
                "'f':'assign','value':['b']",
                "'f':'subscribe','value':['t']",
                "'f':'flush','producer':1,'value':null"
            })
    void everyKindOfRequestMustSucceedAgain(String request) throws Exception {
        String failed = "'type':'info'," + request;
        assertEquals("no-progress", checkRequests(request, failed, failed));
        assertEquals("", checkRequests(request, failed, "'type':'ok'," + request));
    }

    @Test
    void acknowledgementsMustSucceedInEachPartition() throws Exception {
        String request = "'f':'acknowledge','value':{'a':[#],'b':[0]}";
        String partial = "'type':'ok','f':'acknowledge','value':{'a':[#]},'error':'SomeError'";
        assertEquals("no-progress", checkRequests(request, partial, partial));
        assertEquals("", checkRequests(request, partial, "'type':'ok'," + request));
    }

    @Test
    void theRequestsOfOneProcessMustSucceedAgain() throws Exception {
        String failing = START + FAULT + rounds(20, SEND_A + "3: end b\n3: fail\n4: end b=1\n");
        assertEquals("no-progress", check(failing));
        assertEquals("", check(failing + "3: end b=1\n"));
        assertEquals("", check(failing.replace("3: end b", "3: end b absent")));
    }
}
