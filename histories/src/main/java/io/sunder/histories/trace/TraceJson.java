package io.sunder.histories.trace;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.Checksum;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The JSON form of a trace: a header line, a line for each entry, and a line with the summary. */
final class TraceJson {
    static final String FORMAT = "sunder-trace/1";

    /** Rejects missing fields, because a default of 0 would be a valid offset or epoch. */
    static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
            .enable(MapperFeature.SORT_CREATOR_PROPERTIES_FIRST)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .changeDefaultNullHandling(old -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .addModule(RecordInstantiator.module())
            .build();

    private TraceJson() {}

    /** Returns the first line. It names the history, if there is one. */
    static ObjectNode header(Optional<String> history) {
        ObjectNode header = MAPPER.createObjectNode().put("format", FORMAT);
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
