package io.sunder.extension.application.workload;

import io.sunder.extension.application.event.ApplicationResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The part of a result's value that must equal the expected one. */
public sealed interface ComparedContent {
    /** Returns that part of a record in a canonical form. */
    String of(TextRecord record);

    /** The entire value. */
    record Value() implements ComparedContent {
        @Override
        public String of(TextRecord record) {
            return record.value().map(JsonText::canonical).orElse(ApplicationResult.TOMBSTONE);
        }
    }

    /** No part: results with equal ids are equal. */
    record None() implements ComparedContent {
        @Override
        public String of(TextRecord record) {
            return "";
        }
    }

    /**
     * Some parts of a value in JSON. A value that has none of them is compared entirely, so that none goes unchecked.
     */
    record Paths(List<JsonPath> paths) implements ComparedContent {
        public Paths {
            paths = List.copyOf(paths);
        }

        @Override
        public String of(TextRecord record) {
            Optional<JsonNode> document = record.value().flatMap(JsonText::parse);
            String parts = paths.stream()
                    .flatMap(path ->
                            document
                                    .flatMap(path::find)
                                    .map(part -> path.text() + "=" + JsonText.canonical(part))
                                    .stream())
                    .collect(Collectors.joining(" "));
            return parts.isEmpty() ? new Value().of(record) : parts;
        }
    }
}
