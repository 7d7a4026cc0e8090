package io.sunder.harness.scenario;

import io.sunder.harness.io.yaml.DictionarySyntax;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How a scenario differs from the files whose settings it has taken. It replaces the key {@code from}, so that a saved
 * scenario needs no other file.
 *
 * @param notes what was assumed or ignored
 * @param replaced one sentence for each setting of the files that the scenario or an option has replaced
 * @param untested one sentence for each reason why no run of the scenario can pass
 */
public record TakenFrom(List<String> files, List<String> notes, List<String> replaced, List<String> untested) {
    static final KeySyntax KEY =
            KeySyntax.internal("taken-from", DictionarySyntax.of(new ListSyntax(ScalarSyntax.TEXT, 0)));

    static TakenFrom parse(YamlValue value) {
        YamlValue.Entries keys = value.entries("files", "notes", "replaced", "untested");
        return new TakenFrom(keys.texts("files"), keys.texts("notes"), keys.texts("replaced"), keys.texts("untested"));
    }

    /** Returns the files and the notes, as lines such as {@code assumed: ...}. */
    public List<String> describe() {
        return Stream.concat(Stream.of("from: " + String.join(", ", files)), notes.stream())
                .toList();
    }

    Map<String, Object> yaml() {
        return YamlMapping.of(
                "files",
                files,
                "notes",
                YamlMapping.unless(List.of(), notes),
                "replaced",
                YamlMapping.unless(List.of(), replaced),
                "untested",
                YamlMapping.unless(List.of(), untested));
    }
}
