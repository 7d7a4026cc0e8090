package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.verdict.DurabilitySettings;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsedSettingsTest extends HistoryCases {
    private static final String HEADER = """
            {"format":"sunder-history/1","contract":{"acks":"1","min-insync-replicas":1},"assume":{"acks":"all"},\
            "topics":[{"name":"t","partitions":1,"replication-factor":3}],\
            "tested":{"broker":{"name":"kafka"},"warnings":["x is not in effect"]}}""";

    private static final String HISTORY = """
            header acks=1
            observer: t-0 1 epoch=0 isr=1,2,3
            1: send t-0 10 @ 0
            observer: t-0 1 epoch=0 isr=1,2
            1: send t-0 11
            observer: t-0 1 epoch=0 isr=1
            1: ok 1
            1: send t-0 12
            1: %s
            observer: t-0 1 epoch=0 isr=1
            observer: t-0 1 epoch=0 isr=1,2,3
            """;

    @ParameterizedTest
    @CsvSource({"ok 2, 1", "fail, 2"})
    void aRunShowsItsSettingsAndTheSmallestIsrThatCertainlyAcknowledged(String completion, int isr) throws IOException {
        Path file = write(HISTORY.formatted(completion));
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        lines.set(0, HEADER);

        Verdict verdict = HistoryCheck.check(Files.write(file, lines));

        assertEquals(
                new DurabilitySettings(
                        List.of(3), List.of(1), List.of("1"), List.of(false), Optional.of(isr), List.of()),
                verdict.guarantees().settings());
        assertEquals(List.of("x is not in effect"), verdict.warnings());
    }

    @Test
    void anAssumedContractIsNotShownAsEffective() {
        assertEquals(
                DurabilitySettings.NONE,
                verdict(HISTORY.formatted("fail")).guarantees().settings());
    }
}
