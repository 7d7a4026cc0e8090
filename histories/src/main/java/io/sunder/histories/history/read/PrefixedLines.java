package io.sunder.histories.history.read;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output of one container, without the prefix that {@code docker compose logs} or {@code kubectl logs --prefix} has
 * put before each line. A prefix is removed only if all lines have the same one, so lines that differ stay different.
 */
final class PrefixedLines extends InputStream {
    private static final String COLOUR = "(?:\\e\\[[\\d;]{0,20}[mK]){0,3}";

    /** Compose pads a name with at least two spaces. The group that has matched is the container. */
    private static final Pattern PREFIX = Pattern.compile(
            COLOUR + "(?:(\\w[\\w.-]{0,200}) {2,200}\\|" + COLOUR + "|\\[(pod/[\\w./-]{1,400})])(?: |$)" + COLOUR);

    /** A blank line, or a message of Compose or kubectl itself. */
    private static final Pattern NOTICE =
            Pattern.compile("\\s*|Attaching to .*|Defaulted container \".*| (?:Container|Network|Volume) \\S+ +\\w+ *|"
                    + COLOUR + "\\S+ exited with code \\d+.*|" + COLOUR);

    /** This prefix is kept, because it may be all that tells two values apart. */
    private static final Pattern TIMESTAMP =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:]{8}\\.\\d{9}(?:Z|[+-][\\d:]{5}) ");

    private static final int MAX_PREFIX_BYTES = 1 << 10;

    private final TextLines lines;
    private final String container;
    private ByteBuffer line = ByteBuffer.allocate(0);

    PrefixedLines(TextLines lines, String container) {
        this.lines = lines;
        this.container = container;
    }

    /** Returns the containers that the start of a file names, or none unless each of its lines names one. */
    static List<String> containers(String start) {
        // The last line may be cut within its prefix.
        List<Optional<String>> named = (start.contains("\n") ? start.substring(0, start.lastIndexOf('\n')) : start)
                .lines()
                .filter(text -> !NOTICE.matcher(text).matches())
                .map(text -> container(PREFIX.matcher(text)))
                .distinct()
                .toList();
        return named.contains(Optional.<String>empty())
                ? List.of()
                : named.stream().map(Optional::orElseThrow).toList();
    }

    /** Returns why the start of a file is not the plain output of one container, if it has prefixes. */
    static Optional<String> oddity(String start) {
        List<String> containers = containers(start);
        if (containers.size() > 1) {
            return Optional.of("has the output of several containers, such as " + containers.get(0) + " and "
                    + containers.get(1) + "; save that of each in a file of its own");
        }
        return TIMESTAMP.matcher(start).lookingAt()
                ? Optional.of("has a time before its lines, as 'docker logs' and 'kubectl logs' add for --timestamps;"
                        + " save it without that option")
                : Optional.empty();
    }

    private static Optional<String> container(Matcher prefix) {
        return prefix.lookingAt() ? Optional.of(prefix.group(prefix.group(1) == null ? 2 : 1)) : Optional.empty();
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        while (!line.hasRemaining()) {
            if (!lines.next()) {
                return -1;
            }
            line = withoutPrefix();
        }
        int count = Math.min(length, line.remaining());
        line.get(target, offset, count);
        return count;
    }

    /** A notice becomes a blank line, so that the others keep their numbers. */
    private ByteBuffer withoutPrefix() {
        ByteBuffer bytes = lines.bytesWithEnding();
        int length = lines.bytes().remaining();
        String start = new String(
                bytes.array(),
                bytes.arrayOffset() + bytes.position(),
                Math.min(length, MAX_PREFIX_BYTES),
                StandardCharsets.ISO_8859_1);
        Matcher prefix = PREFIX.matcher(start);
        Optional<String> named = container(prefix);
        if (named.equals(Optional.of(container))) {
            return bytes.position(bytes.position() + prefix.end());
        } else if (NOTICE.matcher(start).matches()) {
            return bytes.position(bytes.position() + length);
        } else if (named.isEmpty() && !lines.isTerminated()) {
            return bytes; // its reader knows what a cut line means
        }
        throw lines.error("lacks the prefix of the container " + container
                + ", which the lines before it have; save the output of each container in a file of its own");
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public void close() {
        lines.close();
    }
}
