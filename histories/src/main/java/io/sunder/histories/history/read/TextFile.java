package io.sunder.histories.history.read;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource.Content;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/** Reads a whole text file that a user has written, such as a scenario. All failures are {@link HistoryException}s. */
public final class TextFile {
    /** The limit for a file of settings. */
    public static final int MAX_BYTES = 4 << 20;

    private TextFile() {}

    /** Returns the text of a file of at most {@code maxBytes}, which must be valid in its encoding. */
    public static String read(Path file, int maxBytes) {
        String text = readAnyBytes(file, maxBytes);
        if (Utf8Text.hasInvalidBytes(text)) {
            List<String> valid = text.lines()
                    .takeWhile(line -> !Utf8Text.hasInvalidBytes(line))
                    .toList();
            throw new HistoryException(file, valid.size() + 1, "is not UTF-8 text; save it as UTF-8");
        }
        return text;
    }

    /** Like {@link #read}, but keeps invalid bytes as {@link Utf8Text} does. */
    public static String readAnyBytes(Path file, int maxBytes) {
        HistorySource source = HistorySource.of(file);
        Content content = source.decoded();
        try (InputStream in = content.bytes()) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw source.error(0, "is larger than the limit of " + (maxBytes >> 20) + " MiB");
            }
            content.truncation().get().ifPresent(reason -> {
                throw source.error(0, "is incomplete: " + reason);
            });
            return Utf8Text.decode(bytes, 0, bytes.length);
        } catch (IOException e) {
            throw source.unreadable(0, e);
        }
    }
}
