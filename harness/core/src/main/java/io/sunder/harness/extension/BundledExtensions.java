package io.sunder.harness.extension;

import io.sunder.harness.error.UsageException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * The extensions that come with Sunder, as {@code bundled.txt} lists them. The list fixes their order. It also lets a
 * build without them say which one a scenario needs, where it could otherwise only report an unknown name.
 */
public final class BundledExtensions {
    private static final List<Entry> ENTRIES = read();

    /** A kind of name that a user can write. */
    public enum Term {
        FAULT,
        NEMESIS,
        WORKLOAD,
        /** A key of the workload, a property of the nodes, or a setting of a topic. */
        SETTING,
        RUNTIME,
        COMMAND,
        OPTION;

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Names of one kind that an extension defines. */
    public record Entry(String extension, Term term, List<String> names) {}

    private BundledExtensions() {}

    /** Returns the lines of the list. */
    public static List<Entry> entries() {
        return ENTRIES;
    }

    /** Returns whether an extension of this name comes with Sunder. */
    public static boolean contains(String extension) {
        return position(extension) < ENTRIES.size();
    }

    /** Returns the position of an extension in the list, or the size of the list if it is not bundled. */
    static int position(String extension) {
        return (int) ENTRIES.stream()
                .takeWhile(entry -> !entry.extension.equals(extension))
                .count();
    }

    /** Returns the names of the bundled extensions that are not installed. */
    public static List<String> absent() {
        List<String> installed = Extensions.all().stream().map(Extension::name).toList();
        return ENTRIES.stream()
                .map(Entry::extension)
                .distinct()
                .filter(name -> !installed.contains(name))
                .toList();
    }

    /**
     * Returns why a name cannot be used, as in "the fault 'wipe' needs the extension kafka-faults, which is not
     * installed". Returns empty if its extension is installed, or if no bundled extension defines it.
     */
    public static Optional<String> whyMissing(Term term, String name) {
        return ENTRIES.stream()
                .filter(entry -> entry.term == term && entry.names.contains(name))
                .filter(entry -> absent().contains(entry.extension))
                .findFirst()
                .map(entry -> "the " + term.word() + " '" + name + "' needs the extension " + entry.extension
                        + ", which is not installed");
    }

    /** Throws a {@link UsageException} if a name of the command line belongs to an extension that is not installed. */
    public static void require(Term term, String name) {
        whyMissing(term, name).ifPresent(reason -> {
            throw new UsageException(reason);
        });
    }

    private static List<Entry> read() {
        try (InputStream in = Objects.requireNonNull(BundledExtensions.class.getResourceAsStream("bundled.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> List.of(line.split(" +")))
                    .map(words -> new Entry(
                            words.get(0),
                            Term.valueOf(words.get(1).toUpperCase(Locale.ROOT)),
                            words.subList(2, words.size())))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
