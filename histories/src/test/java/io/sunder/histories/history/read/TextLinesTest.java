package io.sunder.histories.history.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.history.Compression;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.SavedForm;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The one way from a file to its text. */
class TextLinesTest {
    private final SplittableRandom random = new SplittableRandom(Long.getLong("sunder.forms.seed", 1));

    @TempDir
    Path folder;

    /** Returns a stream that delivers its bytes in pieces of random sizes, as a pipe does. */
    private HistorySource pipe(byte[] bytes) {
        return HistorySource.of("pipe", "pipe", new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, 1 + random.nextInt(1 << random.nextInt(14))));
            }
        });
    }

    private HistorySource pipe(String text) {
        return pipe(text.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> lines(TextLines opened) {
        List<String> lines = new ArrayList<>();
        try (opened) {
            while (opened.next()) {
                lines.add(opened.text());
            }
        }
        return lines;
    }

    private List<String> lines(String text) {
        return lines(TextLines.of(pipe(text)));
    }

    @Test
    void everyFormHasTheSameLines() throws IOException {
        List<String> pieces =
                List.of("a", " ", "\t", "|", "\u00f6", "\u20ac", "\ud83d\ude00", "\uFFFD", "x".repeat(9_000));
        for (SavedForm form : SavedForm.all("lines")) {
            List<String> lines = new ArrayList<>();
            while (lines.size() < 20) {
                StringBuilder line = new StringBuilder("line");
                random.ints(random.nextInt(8), 0, pieces.size()).forEach(piece -> line.append(pieces.get(piece)));
                lines.add(line.toString());
            }
            byte[] file = form.bytes(String.join("\n", lines) + (random.nextBoolean() ? "\n" : ""));
            assertThat(lines(TextLines.of(pipe(file))))
                    .as("%s", form)
                    .filteredOn(line -> !line.isEmpty())
                    .isEqualTo(lines);
        }
    }

    @Test
    void differentBytesAreDifferentText() {
        byte[] alphabet = HexFormat.of().parseHex("0061808fb2bdbfc0c3edeff0f4f6fc");
        Map<String, String> bytesOfText = new HashMap<>();
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = new byte[random.nextInt(1, 5)];
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] = alphabet[random.nextInt(alphabet.length)];
            }
            String hex = HexFormat.of().formatHex(bytes);
            assertThat(bytesOfText.computeIfAbsent(Utf8Text.decode(bytes, 0, bytes.length), text -> hex))
                    .isEqualTo(hex);
        }
    }

    @Test
    void aCarriageReturnEndsLinesOnlyInAFileWithoutLineFeeds() {
        assertThat(lines("a\rb\r")).containsExactly("a", "b");
        assertThat(lines("a\rb\nc\n")).containsExactly("a\rb", "c");
    }

    @Test
    void joinedFilesLoseTheirMarks() {
        assertThat(lines("\uFEFFa\r\n\uFEFFb\r\n")).containsExactly("a", "b");
    }

    @Test
    void aPrefixIsRemovedOnlyIfAllLinesHaveIt() {
        assertThat(lines("c-1  | a\nc-1  |  b\nc-1 exited with code 0\n")).containsExactly("a", " b", "");
        assertThat(lines("c-1  | a\nc-2  | a\n")).containsExactly("c-1  | a", "c-2  | a");
        assertThat(lines("c-1  | a\na\n")).containsExactly("c-1  | a", "a");
        assertThat(lines("c-1 | a\n")).containsExactly("c-1 | a");
        assertThat(lines(TextLines.ofServers(pipe("c-1  | a\n")))).containsExactly("c-1  | a");
        assertThatThrownBy(() -> lines("c-1  | a\n".repeat(10_000) + "c-2  | a\n"))
                .hasMessageContaining("line 10001: lacks the prefix of the container c-1");
    }

    @Test
    void aReaderKeepsTheLineEndings() throws IOException {
        StringWriter text = new StringWriter();
        TextLines.ofHistory(pipe("\uFEFF\"a\r\nb\"\nc")).reader().transferTo(text);
        assertThat(text).hasToString("\"a\r\nb\"\nc");
    }

    @Test
    void aLongLineIsRefusedExceptInAServersLog() {
        String longest = "x".repeat(1 << 20);
        assertThat(lines("a\n" + longest + "\n")).containsExactly("a", longest);
        assertThatThrownBy(() -> lines("a\n" + longest + "x\n")).hasMessage("pipe, line 2: is longer than 1 MiB");
        try (TextLines log = TextLines.ofServers(pipe("a" + longest + "\n" + "\0".repeat(3 << 20) + "b\n"))) {
            assertThat(log.next() && log.isCut() && log.text().startsWith("ax")).isTrue();
            assertThat(log.next() && !log.isCut() && log.text().endsWith("\0b")).isTrue();
        }
    }

    @Test
    void aStreamIsNeverReadAsEmpty() {
        HistorySource stream = pipe("a\n");
        assertThat(lines(TextLines.of(stream))).containsExactly("a");
        assertThatThrownBy(() -> TextLines.of(stream)).hasMessageContaining("only once");
    }

    @ParameterizedTest
    @CsvSource({
        "fd377a585a000004, compressed with xz",
        "425a68393141592653, compressed with bzip2",
        "fffe610000d86100, not in the encoding that its byte order mark names",
        "7b00220069006e006400, UTF-16 without a byte order mark",
        "6120207c207b7d0a6220207c207b7d0a, several containers"
    })
    void anUnreadableFormIsNamed(String hex, String cause) {
        assertThatThrownBy(() -> Rows.forEach(pipe(HexFormat.of().parseHex(hex)), (row, first) -> row.skipChildren()))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void expansionIsLimited() throws IOException {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        try (OutputStream out = Compression.ZSTD.compress(frame)) {
            out.write("\n".repeat(1 << 20).getBytes(StandardCharsets.UTF_8));
        }
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (int i = 0; i < 257; i++) {
            frame.writeTo(file);
        }
        try (InputStream in = pipe(file.toByteArray()).content().bytes()) {
            in.skipNBytes(255 << 20);
            assertThatThrownBy(in::readAllBytes).hasMessageContaining("expands to more than 256 MiB and 1000 times");
        }
    }

    @Test
    void progressIsKnownWhileAFileIsOpen() throws IOException {
        Path file = Files.writeString(folder.resolve("long.log"), "123456789\n".repeat(300_000));
        try (TextLines lines = TextLines.of(HistorySource.of(file))) {
            while (lines.number() < 150_000) {
                lines.next();
            }
            assertThat(InputProgress.describe()).hasValue(file + ": 1 of 3 MB");
        }
        assertThat(InputProgress.describe().orElse("")).doesNotContain(file.toString());
    }

    @Test
    void aWholeFileHasTheSameTextInEveryForm() throws IOException {
        Path file = folder.resolve("settings");
        for (SavedForm form : SavedForm.withoutPrefixes("settings")) {
            Files.write(file, form.bytes("a: \u00f6\nb: 1\n"));
            assertThat(TextFile.read(file, TextFile.MAX_BYTES).lines()).containsExactly("a: \u00f6", "b: 1");
        }
        Files.writeString(file, "a: 1\nb: \u00f6\n", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> TextFile.read(file, TextFile.MAX_BYTES)).hasMessageContaining("line 2: is not UTF-8");
        assertThat(TextFile.readAnyBytes(file, TextFile.MAX_BYTES)).startsWith("a: 1\n");
        Files.write(file, new byte[TextFile.MAX_BYTES + 1]);
        assertThatThrownBy(() -> TextFile.read(file, TextFile.MAX_BYTES)).hasMessageContaining("limit of 4 MiB");
    }
}
