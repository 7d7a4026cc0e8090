package io.sunder.testkit.defect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.DefectCatalogue.PlantedDefect;
import io.sunder.testkit.defect.DefectResult.Mark;
import io.sunder.testkit.defect.DefectResult.Trial;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefectResultTest {
    private static final PlantedDefect KIP_101 =
            new PlantedDefect("KIP-101", "KIP_320", "lost-write", "KIP-101", "truncates too much");

    private static DefectResult result(Mark with, Mark without) {
        return new DefectResult(
                KIP_101, new Trial(with, "invalid: 3 lost-write", 12.34), new Trial(without, "valid", 10));
    }

    @Test
    void theLineForProgramsHasWhatWasFound() {
        assertEquals(
                "{\"defects\":[{\"id\":\"KIP-101\",\"expected\":\"lost-write\",\"found\":true,\"seconds\":12.3}],"
                        + "\"false-alarms\":0}",
                DefectResult.json(List.of(result(Mark.RIGHT, Mark.RIGHT))));
        assertEquals(
                "{\"defects\":[{\"id\":\"KIP-101\",\"expected\":\"lost-write\",\"found\":false,\"seconds\":12.3}],"
                        + "\"false-alarms\":1}",
                DefectResult.json(List.of(result(Mark.MISSED, Mark.FALSE_ALARM))));
    }

    @Test
    void aRunWithoutTheDefectThatProvesNothingIsNoAlarmAndNotRightEither() {
        DefectResult unclear = result(Mark.RIGHT, Mark.UNPROVEN);
        assertFalse(unclear.right());
        assertTrue(DefectResult.json(List.of(unclear)).endsWith("\"false-alarms\":0,\"unproven\":1}"));
        assertTrue(unclear.row().contains("UNCLEAR"));
    }

    @Test
    void theTableNamesWhatIsWrong() {
        assertTrue(result(Mark.RIGHT, Mark.RIGHT).row().contains(" found "));
        assertTrue(result(Mark.MISSED, Mark.RIGHT).row().contains(" MISSED "));
        assertTrue(result(Mark.RIGHT, Mark.FALSE_ALARM).row().contains(" ALARM "));
        assertTrue(result(Mark.RIGHT, Mark.RIGHT).row().contains("with it invalid: 3 lost-write; without valid"));
        assertEquals(
                "1 of 2 found, 1 false alarms, 0 runs without a defect that prove nothing",
                DefectResult.summary(List.of(result(Mark.RIGHT, Mark.RIGHT), result(Mark.MISSED, Mark.FALSE_ALARM))));
    }
}
