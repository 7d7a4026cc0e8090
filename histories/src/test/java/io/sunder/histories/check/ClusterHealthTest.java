package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterHealthTest {
    private static final String READ = "1: send a 10 @ 0\n2: read a 0=10\n";
    private static final String STARTED = "node: 2 started\n";
    private static final String STALLED = """
            recovery: {"limit-ms":60000,"retry-timeout-ms":30000,"controller":"serving","nodes":[],"partitions":[\
            {"partition":"a","recovered":false,"leader":1,"idle-ms":60000,"replicas":[\
            {"node":1,"in-sync":true,"leo":9,"idle-ms":0},{"node":2,"in-sync":true,"leo":9,"idle-ms":60000},\
            {"node":3,"in-sync":false,"leo":4,"idle-ms":61000}]}]}
            """;

    @TempDir
    Path directory;

    @Test
    void anExitIsAViolationUnlessSunderOrTheMachineCausedIt() {
        assertEquals("node-exit violation", judge(STARTED + "node: 2 exited self"));
        assertEquals("", judge(STARTED + "node: 2 exited harness"));
        assertEquals("node-exited", judge(STARTED + "node: 2 exited signal"));
        assertEquals("node-exited", judge(STARTED + "node: 2 exited out-of-memory"));
        assertEquals("node-exited", judge(STARTED + "node: 2 exited resource-limit"));
    }

    @Test
    void aFullDiskExplainsOnlyAnExitOfItsNodeWhileItIsActive() {
        String begin = STARTED + "nemesis: disk-full f begin 2\n";
        String end = "nemesis: disk-full f end 2\n";
        assertEquals("node-exit allowed", judge(begin + "node: 2 exited self\n" + end));
        assertEquals("node-exit violation", judge(begin + "node: 3 exited self\n" + end));
        assertEquals("node-exited", judge(begin + end + "node: 2 exited self"));
        assertEquals("node-exit violation", judge(begin + STARTED + end + "node: 2 exited self"));
    }

    @Test
    void aNodeMayRefuseCorruptDataButMustSurviveAWipe() {
        String history = STARTED + "nemesis: KIND f begin 2\n" + STARTED + "nemesis: KIND f end 2\nnode: 2 exited self";
        assertEquals("node-exit allowed", judge(history.replace("KIND", "corrupt")));
        assertEquals("node-exit violation", judge(history.replace("KIND", "wipe")));
    }

    @Test
    void isolationExplainsOnlyARegistrationTimeout() {
        String isolated = "nemesis: cut f begin 2>101\n" + STARTED;
        assertEquals("node-exit allowed", judge(isolated + "node: 2 exited registration-timeout"));
        assertEquals("node-exit violation", judge(isolated + "node: 2 exited self"));
        assertEquals("node-exited", judge(STARTED + "node: 2 exited registration-timeout"));
    }

    @Test
    void aFailedLogDirectoryExplainsAnExitOnlyIfTheBrokerCouldNotReportIt() {
        String failed = "nemesis: fail-log-dir f begin 2 effects log-dir-failure=2,crash=2\n";
        String cut = "nemesis: cut g begin 2>101\n";
        String timeout = "node: 2 exited log-dir-failure-timeout";
        assertEquals("node-exit allowed", judge(STARTED + failed + cut + timeout));
        assertEquals("node-exit violation", judge(STARTED + failed + cut + "node: 2 exited self"));
        assertEquals("node-exited", judge(STARTED + cut + "nemesis: cut g end 2>101\n" + failed + timeout));
    }

    @Test
    void aReplicaThatStallsBesideAServedPeerIsAViolation() {
        assertEquals("no-progress violation", judge(STALLED));
        assertEquals("no-progress violation", judge("nemesis: wipe f begin 3\nnemesis: wipe f end 3\n" + STALLED));
    }

    @Test
    void slowIsNotStalled() {
        assertEquals("still-recovering", judge(STALLED.replace("61000", "900")));
        assertEquals("still-recovering", judge(STALLED.replace("serving", "starting")));
        assertEquals("still-recovering", judge(STALLED.replace("[],", "[{\"node\":3,\"state\":\"starting\"}],")));
    }

    @Test
    void aStallWithAnotherPossibleCauseIsUnknown() {
        assertEquals("not-recovered", judge(STALLED.replace("2,\"in-sync\":true", "2,\"in-sync\":false")));
        assertEquals("not-recovered", judge(STALLED.replace("serving", "unresponsive")));
        assertEquals("not-recovered", judge(STALLED.replace("30000", "90000")));
        assertEquals("not-recovered", judge("nemesis: corrupt f begin 1\nnemesis: corrupt f end 1\n" + STALLED));
        assertEquals("not-recovered", judge("nemesis: cut f begin 3>1\n" + STALLED));
    }

    @Test
    void aNodeThatStaysDownAfterAViolationExplainsOnlyTheStallsThatItCauses() {
        String exit = "node: N started\nnode: N exited self\n";
        String report = STALLED.replace("[],", "[{\"node\":N,\"state\":\"exited\"}],");
        String unexplained = "node-exit violation, not-recovered";
        assertEquals("node-exit violation", judge((exit + report).replace("N", "3")));
        assertEquals("node-exit violation", judge((exit + report).replace("N", "1")));
        assertEquals(unexplained, judge((exit + report).replace("N", "2")));
        assertEquals(unexplained, judge((exit + report).replace("N", "4")));
        assertEquals(unexplained, judge((exit + "node: N started\n" + report).replace("N", "3")));
        assertEquals("node-exited, not-recovered", judge((exit.replace("self", "signal") + report).replace("N", "3")));
    }

    @Test
    void aPartitionWithoutALeaderIsAViolationOnlyBesideARecoveredOne() {
        String leaderless = STALLED.replace("\"leader\":1", "\"leader\":-1");
        assertEquals("not-recovered", judge(leaderless));
        assertEquals(
                "no-progress violation",
                judge(leaderless.replace(
                        "\"partitions\":[",
                        "\"partitions\":[{\"partition\":\"b\",\"recovered\":true,\"idle-ms\":0,\"replicas\":[]},")));
    }

    @Test
    void anOfflineReplicaMustLeaveTheIsrDuringAnOutage() {
        String outage = """
                nemesis: kill f begin 1
                recovery: {"limit-ms":60000,"retry-timeout-ms":30000,"controller":"serving","nodes":[],"outage":[1],"partitions":[\
                {"partition":"a","recovered":false,"leader":1,"idle-ms":60000,"replicas":[\
                {"node":1,"in-sync":true,"idle-ms":60000},{"node":2,"in-sync":true,"leo":9,"idle-ms":60000}]}]}
                nemesis: kill f end 1
                recovery: {"limit-ms":60000,"retry-timeout-ms":30000,"controller":"serving","nodes":[],"partitions":[]}
                """;
        assertEquals("no-progress violation", judge(outage));
        assertEquals("not-recovered", judge(outage.replace("[1]", "[3]")));
        assertEquals("not-recovered", judge(outage.replace("\"serving\",", "\"unresponsive\",")));
        assertEquals("still-recovering", judge(outage.replace("1,\"idle-ms\":60000", "1,\"idle-ms\":900")));
        assertEquals("", judge(outage.replace("false", "true")));
    }

    @Test
    void findingsReachTheVerdictAndTheFilter() {
        Path file = HistoryText.write(directory, READ + STARTED + "node: 2 exited self\n" + STALLED);
        HistoryCheck.CheckedHistory checked =
                HistoryCheck.examine(file, HistoryIndex.of(file), found -> found.kind() == AnomalyKind.NODE_EXIT);
        assertEquals(Verdict.Outcome.INVALID, checked.verdict().outcome());
        assertEquals(1, checked.verdict().count(AnomalyKind.NODE_EXIT));
        assertEquals(1, checked.verdict().count(AnomalyKind.NO_PROGRESS));
        assertEquals(
                List.of("node-2"),
                checked.matches().stream()
                        .map(found -> found.example().partition())
                        .toList());
    }

    @Test
    void anUndecidedExitAndAProseNoteMakeTheVerdictUnknown() {
        assertUnknown(UnknownReason.Kind.NODE_EXITED, STARTED + "node: 2 exited signal\n");
        assertUnknown(
                UnknownReason.Kind.NOT_RECOVERED, "nemesis: recovery recovery note broker-2 exited unexpectedly\n");
    }

    private void assertUnknown(UnknownReason.Kind kind, String events) {
        Verdict verdict = HistoryCheck.check(HistoryText.write(directory, READ + events));
        assertEquals(Verdict.Outcome.UNKNOWN, verdict.outcome());
        assertEquals(
                1,
                verdict.unknown().stream()
                        .filter(reason -> reason.kind() == kind)
                        .count());
    }

    private String judge(String history) {
        HealthResult health = HealthResult.of(HistoryText.write(directory, history));
        List<String> results = new ArrayList<>();
        health.findings()
                .forEach(found -> results.add(
                        found.kind().json() + " " + found.anomalyClass().json()));
        health.unknown().forEach(reason -> results.add(reason.kind().json()));
        return String.join(", ", results);
    }
}
