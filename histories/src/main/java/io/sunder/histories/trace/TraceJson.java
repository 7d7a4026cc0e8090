package io.sunder.histories.trace;

import io.sunder.histories.history.StrictJson;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.Checksum;
import tools.jackson.databind.node.ObjectNode;

/** The JSON form of a trace: a header line, a line for each entry, and a line with the summary. */
final class TraceJson {
    static final String FORMAT = "sunder-trace/1";

    private TraceJson() {}

    /** Returns the first line. It names the history, if there is one. */
    static ObjectNode header(Optional<String> history) {
        ObjectNode header = StrictJson.MAPPER.createObjectNode().put("format", FORMAT);
        history.ifPresent(identity -> header.put("history", identity));
        return header;
    }

    /** Returns the value of a CRC-32C as a history records it. */
    static String text(Checksum checksum) {
        return "crc32c:" + HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    /** The last line. */
    record Trailer(TraceSummary summary) {}
}
