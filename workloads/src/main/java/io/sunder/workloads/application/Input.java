package io.sunder.workloads.application;

import java.util.Map;
import java.util.Optional;

/** The definition of the records that Sunder writes to one topic of an application. */
public sealed interface Input {
    /** Returns the topic. */
    String topic();

    /**
     * Any number of records that differ only in their placeholders; see {@link InputRecords}.
     *
     * @param key the key, or an empty string for records without one
     * @param keys the number of distinct values of the placeholder {@code {key}}
     */
    record Template(String topic, String key, String value, Map<String, String> headers, int keys) implements Input {
        public static final String DEFAULT_KEY = "user-{key}";
        public static final String DEFAULT_VALUE = "{id}";
        public static final int DEFAULT_KEYS = 20;

        public Template {
            headers = Map.copyOf(headers);
        }

        /** Returns the input of a topic for which a scenario defines none. */
        public static Template defaultOf(String topic) {
            return new Template(topic, DEFAULT_KEY, DEFAULT_VALUE, Map.of(), DEFAULT_KEYS);
        }
    }

    /**
     * One record for each line of a file that is not blank.
     *
     * @param id where a record has an id of its own, if not in the same place as a result
     */
    record File(String topic, String path, Format format, Optional<IdLocation> id) implements Input {}

    /** What a line of text stands for. */
    enum Format {
        /** The value of a record without a key. */
        VALUES,
        /** A JSON object with {@code key}, {@code value} and {@code headers}. */
        RECORDS
    }
}
