package io.sunder.extension.application.workload;

import java.util.Optional;
import java.util.regex.Pattern;

/** The part of a record that identifies it. */
public sealed interface IdLocation {
    /** The syntax that {@link #parse} accepts. */
    String REGEX = "value|key|header:.+|" + JsonPath.REGEX;

    /** Parses {@code value}, {@code key}, {@code header:NAME} or a {@link JsonPath}. */
    static IdLocation parse(String text) {
        return switch (text) {
            case "value" -> new Value();
            case "key" -> new Key();
            default ->
                text.startsWith(Header.PREFIX)
                        ? new Header(text.substring(Header.PREFIX.length()))
                        : new InValue(new JsonPath(text));
        };
    }

    /** Returns the text that {@link #parse} reads, followed by the pattern if there is one. */
    String text();

    /** Returns the id of a record, if it has one. */
    Optional<String> find(TextRecord record);

    /** Returns what a line of a command's output must contain so that the id can be found in it. */
    default Input.Format lineFormat() {
        return this instanceof Value || this instanceof InValue ? Input.Format.VALUES : Input.Format.RECORDS;
    }

    /** The entire value. */
    record Value() implements IdLocation {
        @Override
        public String text() {
            return "value";
        }

        @Override
        public Optional<String> find(TextRecord record) {
            return record.value().map(JsonText::canonical);
        }
    }

    /** The entire key. */
    record Key() implements IdLocation {
        @Override
        public String text() {
            return "key";
        }

        @Override
        public Optional<String> find(TextRecord record) {
            return record.key().map(JsonText::canonical);
        }
    }

    /** The last header with a name. */
    record Header(String name) implements IdLocation {
        private static final String PREFIX = "header:";

        @Override
        public String text() {
            return PREFIX + name;
        }

        @Override
        public Optional<String> find(TextRecord record) {
            return Optional.ofNullable(record.headers().get(name)).map(JsonText::canonical);
        }
    }

    /** A part of a value in JSON. */
    record InValue(JsonPath path) implements IdLocation {
        @Override
        public String text() {
            return path.text();
        }

        @Override
        public Optional<String> find(TextRecord record) {
            return record.value().flatMap(JsonText::parse).flatMap(path::find).map(JsonText::canonical);
        }
    }

    /** The part of another location's text that a regular expression finds: its first group, if it has one. */
    record Matching(IdLocation within, String regex) implements IdLocation {
        @Override
        public String text() {
            return "{at: " + within.text() + ", pattern: " + regex + "}";
        }

        @Override
        public Optional<String> find(TextRecord record) {
            return within.find(record)
                    .flatMap(text ->
                            Pattern.compile(regex).matcher(text).results().findFirst())
                    .map(match -> match.group(Math.min(1, match.groupCount())));
        }

        @Override
        public Input.Format lineFormat() {
            return within.lineFormat();
        }
    }
}
