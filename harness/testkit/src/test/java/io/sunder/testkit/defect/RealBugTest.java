package io.sunder.testkit.defect;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.baseline.Baseline;
import io.sunder.harness.target.Target;
import io.sunder.testkit.defect.GradedTrial.Grade;
import java.util.List;
import org.junit.jupiter.api.Test;

class RealBugTest {
    private static RealBug.Rates rates(Grade with, Grade without) {
        return new RealBug.Rates(
                RealBug.find("kafka-18991"), List.of(Grade.MISSED, with), List.of(Grade.CORRECT, without));
    }

    @Test
    void eachHasAScenarioTwoVersionsAndAnEntryInTheShippedBaseline() {
        for (RealBug bug : RealBug.ALL) {
            assertNotEquals(bug.version(true), bug.version(false));
            assertEquals(bug.unaffected(), bug.version(false));
            assertDoesNotThrow(() -> Target.parse(bug.scenario(false).target()));
            assertTrue(
                    Baseline.kafka().entries().stream()
                            .anyMatch(entry -> entry.ticket().equals(bug.id())),
                    bug.id());
        }
    }

    @Test
    void mustBeFoundOnceAndBeValidAlwaysOnTheOtherVersion() {
        assertTrue(rates(Grade.CORRECT, Grade.CORRECT).passed());
        assertFalse(rates(Grade.MISSED, Grade.CORRECT).passed());
        assertFalse(rates(Grade.CORRECT, Grade.FALSE_ALARM).passed());
        assertFalse(rates(Grade.CORRECT, Grade.UNPROVEN).passed());
    }

    @Test
    void reportsItsCounts() {
        assertEquals(
                "KAFKA-18991  found in 1 of 2 runs on kafka:3.9.0; valid in 2 of 2 on kafka:3.9.1",
                rates(Grade.CORRECT, Grade.CORRECT).row());
        assertEquals(
                "{'bugs':[{'id':'KAFKA-18991','runs':2,'found':1,'false-alarms':0,'unproven':1}]}",
                RealBug.Rates.json(List.of(rates(Grade.CORRECT, Grade.UNPROVEN)))
                        .replace("\"", "'"));
    }
}
