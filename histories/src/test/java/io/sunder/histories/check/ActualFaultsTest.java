package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** A fault excuses what it did to a node, and not what its name or its declared effects suggest. */
class ActualFaultsTest extends HistoryCases {
    private static final String EXCUSED = "valid legal-loss/allowed*1";
    private static final String LOST = "invalid lost-write/violation*1";

    /**
     * Broker 2 leaves the ISR as an eligible leader, and broker 1 is elected after it has lost its disk. That is legal
     * only if broker 2 has crashed, and is thus no longer eligible (KIP-966).
     */
    private static final String BESIDE_A_LOST_DISK = """
            header min-insync-replicas=2 replication-factor=2 eligible-leader-replicas=true
            node: 1 started 1
            node: 2 started 1
            controller: a 1 epoch=0 isr=1,2
            1: send a 10 @ 0
            %s
            controller: a 1 epoch=0 isr=1
            nemesis: wipe w begin 1
            node: 1 exited harness 1 137
            nemesis: wipe w witness wiped
            controller: a -1 epoch=1 isr=1
            node: 1 started 2
            nemesis: wipe w end 1
            controller: a 1 epoch=2 isr=1
            controller: a 1 epoch=2 isr=1,2
            1: send a 11 @ 0
            3: end a=1
            3: assign-beginning a
            3: read a 0=11
            """;

    /** Returns a fault on broker 2 during which its process ends, unless {@code exit} is empty. */
    private static String fault(String begin, String exit, boolean witnessed) {
        String kind = begin.split(" ", -1)[0];
        return "nemesis: " + begin + "\n"
                + (exit.isEmpty() ? "" : "node: 2 exited " + exit + "\n")
                + (witnessed ? "nemesis: " + kind + " f witness seen\n" : "")
                + (exit.isEmpty() ? "" : "node: 2 started 2\n")
                + "nemesis: " + kind + " f end 2";
    }

    private DynamicTest beside(String title, String expected, String events) {
        return historyCase(title, expected, BESIDE_A_LOST_DISK.formatted(events));
    }

    @TestFactory
    Stream<DynamicTest> aShutdownThatTheNodeCouldNotPerformIsACrash() {
        String stop = "stop f begin 2";
        String rolling = "rolling-restart f begin 2 effects shutdown=2";
        return Stream.of(
                beside("a kill", EXCUSED, fault("kill f begin 2", "harness 1 137", true)),
                beside("a stop", LOST, fault(stop, "harness 1 143", true)),
                beside("a stop during start-up", EXCUSED, fault(stop, "harness 1 143 starting", true)),
                beside("a ready broker halts when it is stopped", LOST, fault(stop, "harness 1 1", true)),
                beside("a stop that timed out", EXCUSED, fault(stop + " ?", "harness 1 137", false)),
                beside("a stop of a paused node", LOST, fault(stop + " ?", "", false)),
                beside("a rolling restart", LOST, fault(rolling, "harness 1 143", true)),
                beside("a rolling restart during start-up", EXCUSED, fault(rolling, "harness 1 143 starting", true)));
    }

    @Test
    void theNameOfAFaultExcusesNothing() throws IOException {
        expect(LOST, BESIDE_A_LOST_DISK.formatted(fault("kill f begin 2 effects pause=2", "", true)));

        // Jepsen names the operation, and maps each node to its result.
        Path file = write(BESIDE_A_LOST_DISK.formatted("nemesis: kill f begin 2"));
        Files.writeString(file, Files.readString(file).replaceFirst("\\{\"id\":\"f\"[^}]*}", "{\"2\":\"killed\"}"));
        assertEquals(LOST, summary(HistoryCheck.check(HistorySource.of(file).requiring(Requirements.CONTRACT))));
    }

    @TestFactory
    Stream<DynamicTest> aFaultThatMayEndANodeCountsOnlyIfItDid() {
        String full = "disk-full f begin 2 effects shutdown=2,exit=2";
        String error = "disk-error f begin 2 effects crash=2,exit=2";
        String halted = "valid node-exit/allowed*1 legal-loss/allowed*1";
        return Stream.of(
                beside("a halt on a full disk", halted, fault(full, "disk-full 1 1", true)),
                beside("a shutdown on a full disk", LOST + " node-exit/allowed*1", fault(full, "disk-full 1 0", true)),
                beside("a halt after a disk error", halted, fault(error, "self 1 1", true)),
                beside("a disk error that the node survives", LOST, fault(error, "", true)),
                beside("a kill without a witness", EXCUSED, fault("kill f begin 2 ?", "harness 1 137", false)),
                beside("a kill without effect", LOST, fault("kill f begin 2 ?", "", false)),
                beside("a kill of a node that is down", LOST, """
                        nemesis: stop s begin 2
                        node: 2 exited harness 1 143
                        nemesis: stop s witness exited
                        nemesis: kill f begin 2
                        nemesis: kill f end 2 ! it is not running
                        node: 2 started 2
                        nemesis: stop s end 2"""),
                beside(
                        "an exit during a stop that the broker caused itself",
                        LOST + " node-exit/violation*1",
                        fault("stop f begin 2 ?", "self 1 1", false)));
    }
}
