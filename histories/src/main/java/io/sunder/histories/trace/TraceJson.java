package io.sunder.histories.trace;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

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

    /** The first line. */
    record Header(String format) {}

    /** The last line. */
    record Trailer(TraceSummary summary) {}
}
