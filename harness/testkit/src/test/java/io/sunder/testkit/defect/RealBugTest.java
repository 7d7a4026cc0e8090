package io.sunder.testkit.defect;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.testkit.defect.DefectResult.Mark;
import io.sunder.harness.target.Target;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class RealBugTest {
    private static RealBug.Rates rates(Mark with, Mark without) {
        return new RealBug.Rates(RealBug.find("kafka-18991"), List.of(Mark.MISSED, with), List.of(Mark.RIGHT, without));
    }

    @Test
    void eachHasAScenarioTwoVersionsAndAnomaliesThatExist() {
        for (RealBug bug : RealBug.ALL) {
            assertNotEquals(bug.version(true), bug.version(false));
            assertEquals(bug.unaffected(), bug.version(false));
            assertDoesNotThrow(() -> Target.parse(bug.scenario(false).target()));
            bug.anomalies().forEach(name -> assertTrue(AnomalyKind.named(name).isPresent(), name));
        }
    }

    @Test
    void mustBeFoundOnceAndBeValidAlwaysOnTheOtherVersion() {
        assertTrue(rates(Mark.RIGHT, Mark.RIGHT).right());
        assertFalse(rates(Mark.MISSED, Mark.RIGHT).right());
        assertFalse(rates(Mark.RIGHT, Mark.FALSE_ALARM).right());
        assertFalse(rates(Mark.RIGHT, Mark.UNPROVEN).right());
    }

    @Test
    void tellsItsCounts() {
        assertEquals(
                "KAFKA-18991  found in 1 of 2 runs on kafka:3.9.0; valid in 2 of 2 on kafka:3.9.1",
                rates(Mark.RIGHT, Mark.RIGHT).row());
        assertEquals(
                "{'bugs':[{'id':'KAFKA-18991','runs':2,'found':1,'false-alarms':0,'unproven':1}]}",
                RealBug.Rates.json(List.of(rates(Mark.RIGHT, Mark.UNPROVEN))).replace("\"", "'"));
    }
}
