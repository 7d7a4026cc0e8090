package io.sunder.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Prose and comments are wrapped at 120 columns. The formatter does that only for code. */
class LineWidthTest {
    private static final int MAX_COLUMNS = 120;
    private static final Pattern COMMENT = Pattern.compile("\\s*(?:/\\*\\*|\\*|//) .*");
    private static final Pattern NO_PROSE = Pattern.compile("(?s)```.*?```|<!-- generated(?::.*?<!-- end -->| from.*)");

    /** Tables, headings, pictures, the fields of a finding, and single links or pieces of code cannot be wrapped. */
    private static final Pattern UNBREAKABLE =
            Pattern.compile("\\s*(?:[|#<!].*|- \\*\\*[\\w ]+:\\*\\* .*|(?:- )?\\S*(?:\\[.*]\\(\\S*\\)|`[^`]*`)\\S*)");

    @Test
    void proseIsWrapped() throws IOException {
        List<String> tooLong = new ArrayList<>();
        for (Path page : MarkdownLinksTest.pages(Path.of("../.."))) {
            NO_PROSE.matcher(Files.readString(page))
                    .replaceAll("")
                    .lines()
                    .filter(line -> line.length() > MAX_COLUMNS
                            && !UNBREAKABLE.matcher(line).matches())
                    .forEach(line -> tooLong.add(page + ": " + line));
        }
        assertThat(tooLong).isEmpty();
    }

    @Test
    void commentsAreWrapped() throws IOException {
        List<String> tooLong = new ArrayList<>();
        for (String module : List.of("harness", "histories", "target-broker", "workloads")) {
            for (Path source : sources(Path.of("../..", module))) {
                Files.readAllLines(source).stream()
                        .filter(line -> line.length() > MAX_COLUMNS
                                && COMMENT.matcher(line).matches())
                        .forEach(line -> tooLong.add(source + ": " + line));
            }
        }
        assertThat(tooLong).isEmpty();
    }

    /** Does not enter build output, whose files may vanish while other modules are tested. */
    private static List<Path> sources(Path directory) throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                if (entry.toString().endsWith(".java")) {
                    sources.add(entry);
                } else if (Files.isDirectory(entry) && !entry.endsWith("target") && !entry.endsWith("store")) {
                    sources.addAll(sources(entry));
                }
            }
        }
        return sources;
    }
}
