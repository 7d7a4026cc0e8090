package io.sunder.harness.cluster;

import io.sunder.harness.yaml.SecretSettings;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The end of a program's log, without stack frames and secrets. */
public record LogTail(Path log) {
    private static final int TAIL_LINES = 15;
    private static final int MAX_TAIL_BYTES = 32 * 1024;
    private static final int MAX_LINE_LENGTH = 300;

    /** Returns the file name and the last 15 lines, for an error message. */
    public String describe() {
        return describe(TAIL_LINES);
    }

    /** Returns the file name and the last lines of the log, indented and truncated to 300 characters. */
    String describe(int maxLines) {
        try {
            List<String> lines = lastLines(0);
            if (lines.isEmpty()) {
                return log + " is empty";
            }
            StringBuilder tail = new StringBuilder("last lines of " + log + ":");
            for (String line : lines.subList(Math.max(0, lines.size() - maxLines), lines.size())) {
                String shown = line.length() <= MAX_LINE_LENGTH ? line : line.substring(0, MAX_LINE_LENGTH) + "...";
                tail.append("\n    ").append(shown);
            }
            return tail.toString();
        } catch (IOException e) {
            return log + " cannot be read: " + IoReason.of(e);
        }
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
                    .map(SecretSettings::maskedText)
                    .toList();
        }
    }

    /** Stack frames would displace the line that describes the error. */
    private static boolean isStackFrame(String line) {
        return line.startsWith("\tat ") || line.startsWith("\t... ");
    }
}
