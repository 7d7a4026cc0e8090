package io.sunder.histories.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests of this module run without the extension {@code applications}. */
class MissingExtensionTest {
    private static final String OPERATIONS = """
            1: send a 10 @ 0
            2: end a=1
            2: assign-beginning a
            2: read a 0=10
            """;

    @TempDir
    Path folder;

    @Test
    void aValidHistoryIsRefusedIfItsHeaderHasAnApplication() {
        Path plain = HistoryText.write(folder, "header\n" + OPERATIONS);
        assertThat(HistoryCheck.check(plain).outcome()).isEqualTo(Verdict.Outcome.VALID);

        assertRefused(HistoryText.write(folder, "header app.reads=a app.writes=b\n" + OPERATIONS));
    }

    @Test
    void aHeaderInEdnIsRefused() throws IOException {
        assertRefused(Files.writeString(
                folder.resolve("history.edn"), "{:format \"sunder-history/1\" :application {:reads [\"a\"]}}\n"));
    }

    @Test
    void anEventOfAnApplicationIsRefused() {
        assertRefused(HistoryText.write(
                folder, "header\n" + OPERATIONS + "application: {\"kind\":\"catch-up\",\"offsets\":{}}"));
    }

    private void assertRefused(Path history) {
        assertThatThrownBy(() -> HistoryCheck.check(history))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("needs the extension applications");
        assertThatThrownBy(() -> MultiPassCheck.check(HistorySource.of(history), 1, folder, 1 << 24, pass -> {}))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("needs the extension applications");
    }
}
