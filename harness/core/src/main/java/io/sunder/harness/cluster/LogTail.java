package io.sunder.harness.cluster;

import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The end of a program's log, without stack frames and secrets. */
public record LogTail(Path log) {
    private static final int TAIL_LINES = 15;
    private static final int MAX_TAIL_BYTES = 32 * 1024;
    private static final int MAX_LINE_LENGTH = 300;
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*[A-Za-z]");

    /** Returns the file name and the last 15 lines, for an error message. */
    public String describe() {
        return describe(TAIL_LINES);
    }

    /** Returns the file name and the last lines of the log, indented and truncated to 300 characters. */
    String describe(int maxLines) {
        try {
            List<String> lines = shortened(lastLines(0), maxLines);
            return lines.isEmpty()
                    ? log + " is empty"
                    : "last lines of " + log + ":\n    " + String.join("\n    ", lines);
        } catch (IOException e) {
            return log + " cannot be read: " + IoReason.of(e);
        }
    }

    /** Returns the last lines that are not blank, or none if the log cannot be read. */
    public List<String> last(int maxLines) {
        try {
            return shortened(
                    lastLines(0).stream()
                            .map(String::strip)
                            .filter(line -> !line.isEmpty())
                            .toList(),
                    maxLines);
        } catch (IOException e) {
            return List.of();
        }
    }

    private static List<String> shortened(List<String> lines, int maxLines) {
        return lines.subList(Math.max(0, lines.size() - maxLines), lines.size()).stream()
                .map(line -> line.length() <= MAX_LINE_LENGTH ? line : line.substring(0, MAX_LINE_LENGTH) + "...")
                .toList();
    }

    /** Returns the last lines after a byte position, without stack frames. */
    List<String> lastLines(long position) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long length = file.length();
            long from = Math.max(Math.min(position, length), length - MAX_TAIL_BYTES);
            byte[] bytes = new byte[(int) (length - from)];
            file.seek(from);
            file.readFully(bytes);
            return new String(bytes, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !isStackFrame(line))
                    .map(line -> SecretSettings.maskedText(COLOUR.matcher(line).replaceAll("")))
                    .toList();
        }
    }

    /** Stack frames would displace the line that describes the error. */
    private static boolean isStackFrame(String line) {
        return line.startsWith("\tat ") || line.startsWith("\t... ");
    }
}
