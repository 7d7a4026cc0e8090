package io.sunder.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The commands that users run avoid the usual forms that fail with the BSD tools and bash 3.2 of macOS. */
class PortableCommandsTest {
    private static final Path ROOT = Path.of("../..");
    private static final Predicate<String> NOT_PORTABLE = Pattern.compile(String.join(
                    "|",
                    "\\b(sed (-\\w+ )*-i |date (-u )?-d|stat -c|grep -\\w*P|xargs -d|head -n -|env -C|base64 -w)",
                    "\\b(sha256sum|md5sum|nproc|mapfile|readarray|declare -A|wait -n)\\b",
                    "(^|[;&(]) *(timeout \\d|setsid |flock )",
                    "source <\\(.*bash"))
            .asPredicate();

    @Test
    void theLauncherThePagesAndTheExamplesArePortable() throws IOException {
        List<Path> files = new ArrayList<>(List.of(
                ROOT.resolve("sunder"),
                ROOT.resolve("harness/distribution/build.sh"),
                ROOT.resolve("docs/ci/nightly")));
        files.addAll(MarkdownLinksTest.pages(ROOT));
        try (Stream<Path> examples = Files.walk(ROOT.resolve("docs/examples"), 2)) {
            examples.filter(file -> file.toString().matches(".*\\.(sh|yaml)")).forEach(files::add);
        }
        List<String> found = new ArrayList<>();
        for (Path file : files) {
            Files.readString(file).lines().filter(NOT_PORTABLE).forEach(line -> found.add(file + ": " + line));
        }

        assertEquals(List.of(), found);
    }

    @Test
    void onlyTheGnuFormIsNoticed() {
        assertTrue(NOT_PORTABLE.test("sed -i 's/a/b/' file"));
        assertFalse(NOT_PORTABLE.test("sed -i.bak 's/a/b/' file"));
        assertTrue(NOT_PORTABLE.test("make && timeout 5 ./app"));
        assertFalse(NOT_PORTABLE.test("./sunder run --ready-timeout 5m"));
    }
}
