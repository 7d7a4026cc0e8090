package io.sunder.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every relative link in the Markdown files resolves to a file and, if it has an anchor, to a heading. */
class MarkdownLinksTest {
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");

    @Test
    void everyRelativeLinkResolves() throws IOException {
        List<Path> pages = pages(Path.of("../.."));
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            broken(page).forEach(link -> broken.add(page + ": " + link));
        }

        assertTrue(pages.contains(Path.of("../../docs/quickstart.md")));
        assertEquals(List.of(), broken);
    }

    @Test
    void everyRuleRefersToItsTimeline() throws IOException {
        Pattern reference = Pattern.compile("\\{@code\\s+(?:\\*\\s+)?(docs/\\S+\\.md)#([\\w-]+)}");
        try (Stream<Path> files = Files.list(Path.of("../../histories/src/main/java/io/sunder/histories/check/rule"))) {
            for (Path rule :
                    files.filter(file -> !file.endsWith("package-info.java")).toList()) {
                List<MatchResult> found =
                        reference.matcher(Files.readString(rule)).results().toList();
                assertFalse(found.isEmpty(), rule + " refers to no section of the contract");
                for (MatchResult link : found) {
                    assertTrue(
                            anchors(Path.of("../..", link.group(1))).contains(link.group(2)),
                            rule + ": " + link.group());
                }
            }
        }
    }

    @Test
    void aMissingFileOrHeadingIsNoticed(@TempDir Path folder) throws IOException {
        Path page =
                Files.writeString(folder.resolve("a.md"), "## 1. One, two\n[a](a.md#1-one-two) [b](b.md) [c](#three)");

        assertEquals(List.of("(b.md)", "(#three)"), broken(page));
    }

    /** Excludes build output and run directories. */
    static List<Path> pages(Path folder) throws IOException {
        List<Path> pages = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.sorted().toList()) {
                String name = entry.getFileName().toString();
                if (name.endsWith(".md")) {
                    pages.add(entry);
                } else if (Files.isDirectory(entry) && !name.matches("\\..*|target|store")) {
                    pages.addAll(pages(entry));
                }
            }
        }
        return pages;
    }

    private static List<String> broken(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        Matcher link = LINK.matcher(prose(page));
        while (link.find()) {
            Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            if (!Files.exists(target)
                    || (link.group(2) != null && !anchors(target).contains(link.group(2)))) {
                broken.add(link.group().substring(1));
            }
        }
        return broken;
    }

    /** Computes anchors from headings as GitHub does. */
    private static List<String> anchors(Path page) throws IOException {
        return prose(page)
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .strip()
                        .replace(' ', '-'))
                .toList();
    }

    private static String prose(Path page) throws IOException {
        return Files.readString(page).replaceAll("(?s)```.*?```", "");
    }
}
