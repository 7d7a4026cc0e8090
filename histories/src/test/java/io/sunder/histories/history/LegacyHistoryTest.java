package io.sunder.histories.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.convert.HistoryExport;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.histories.notation.HistoryText;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Histories with the field names and fault effects of earlier versions keep their verdicts. */
class LegacyHistoryTest {
    /** An end offset is stale. Only the recorded effects of the fault show that the deposed leader did not return it. */
    private static final String HISTORY = String.join("\n", HistoryText.lines("""
            observer: a 2 epoch=4 isr=1,2,3
            1: send a 10 @ 0
            @11s
            nemesis: custom f1 begin 2 effects pause=2
            nemesis: custom f1 witness seen
            @12s
            observer: a 3 epoch=5 isr=1,3
            @14s
            1: send a 11 @ 1
            5: end a=1
            @20s
            nemesis: custom f1 end 2
            @30s
            4: assign-beginning a
            4: read a 0=10 1=11
            """));

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "parts, PARTITION",
        "deafens, CONTROLLER_PARTITION",
        "ends, CRASH",
        "shuts-down, SHUTDOWN",
        "stills, PAUSE",
        "takes, DATA_LOSS",
        "damages, CORRUPTION",
        "moves, REASSIGNMENT",
        "elects, ELECTION",
        "elects-unclean, UNCLEAN_ELECTION"
    })
    void oldEffectNamesAreRead(String oldName, Effect effect) {
        JsonNode recorded = Rows.MAPPER.readTree("{\"" + oldName + "\":[2]}");
        assertEquals(
                effect.on(List.of(2)).json(),
                FaultEffects.of("custom", List.of(), recorded).json());
    }

    @ParameterizedTest
    @EnumSource(names = {"JSONL", "EDN"})
    void oldNamesGiveTheSameVerdict(ExportFormat format) throws IOException {
        String old = HISTORY.replace("\"effects\"", "\"does\"").replace("pause", "stills");
        String ignored = HISTORY.replace("\"effects\"", "\"unknown\"");
        assertEquals(verdict(HISTORY, format), verdict(old, format));
        assertNotEquals(verdict(HISTORY, format), verdict(ignored, format), "the effects must decide the verdict");
    }

    private String verdict(String history, ExportFormat format) throws IOException {
        Path source = Files.writeString(directory.resolve("source.jsonl"), history);
        Path file = directory.resolve("history." + format);
        try (Writer out = Files.newBufferedWriter(file)) {
            HistoryExport.export(HistorySource.of(source), format, out);
        }
        return HistoryCheck.check(file).toJson();
    }
}
