package io.sunder.testkit.defect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.testkit.defect.GradedRun.Grade;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DefectResultTest {
    private static final PlantedDefect KIP_101 =
            new PlantedDefect("KIP-101", "KIP_320", "lost-write", Optional.empty(), "KIP-101", "truncates too much");

    private static DefectResult result(Grade with, Grade without) {
        return new DefectResult(
                KIP_101, new GradedRun(with, "invalid: 3 lost-write", 12.34), new GradedRun(without, "valid", 10));
    }

    @Test
    void theJsonListsFoundDefectsAndFalseAlarms() {
        assertEquals(
                "{\"defects\":[{\"id\":\"KIP-101\",\"expected\":\"lost-write\",\"found\":true,\"seconds\":12.3}],"
                        + "\"false-alarms\":0}",
                DefectResult.json(List.of(result(Grade.CORRECT, Grade.CORRECT))));
        assertEquals(
                "{\"defects\":[{\"id\":\"KIP-101\",\"expected\":\"lost-write\",\"found\":false,\"seconds\":12.3}],"
                        + "\"false-alarms\":1}",
                DefectResult.json(List.of(result(Grade.MISSED, Grade.FALSE_ALARM))));
    }

    @Test
    void anInconclusiveRunWithoutTheDefectIsNeitherAnAlarmNorAPass() {
        DefectResult unclear = result(Grade.CORRECT, Grade.UNPROVEN);
        assertFalse(unclear.passed());
        assertTrue(DefectResult.json(List.of(unclear)).endsWith("\"false-alarms\":0,\"unproven\":1}"));
        assertTrue(unclear.row().contains("UNCLEAR"));
    }

    @Test
    void theTableLabelsEachResult() {
        assertTrue(result(Grade.CORRECT, Grade.CORRECT).row().contains(" found "));
        assertTrue(result(Grade.MISSED, Grade.CORRECT).row().contains(" MISSED "));
        assertTrue(result(Grade.CORRECT, Grade.FALSE_ALARM).row().contains(" ALARM "));
        assertTrue(result(Grade.CORRECT, Grade.CORRECT).row().contains("with it invalid: 3 lost-write; without valid"));
        assertEquals(
                "1 of 2 found, 1 false alarms, 0 inconclusive runs without a defect",
                DefectResult.summary(
                        List.of(result(Grade.CORRECT, Grade.CORRECT), result(Grade.MISSED, Grade.FALSE_ALARM))));
    }
}
