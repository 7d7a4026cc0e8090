package io.sunder.harness.report;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import io.sunder.histories.verdict.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Fills the Mustache templates beside this class. They escape every value, but for our own styles and scripts. */
public final class Pages {
    private Pages() {}

    /** A link from a page to a file. */
    public record FileLink(String href, String name) {
        /** A relative one: it leads to the file in a copy of the folder, too. */
        public static FileLink to(Path relative, String name) {
            List<String> parts = new ArrayList<>();
            relative.forEach(part -> parts.add(
                    URLEncoder.encode(part.toString(), StandardCharsets.UTF_8).replace("+", "%20")));
            return new FileLink(String.join("/", parts), name);
        }
    }

    /**
     * A whole page.
     *
     * @param template its name without {@code .html}
     * @param model what the template names; an empty text counts as false
     */
    public static String render(String template, String title, Map<String, ?> model) {
        Map<String, Object> all = new HashMap<>(model);
        all.put("title", title);
        all.put("style", resource("page.css"));
        return Mustache.compiler()
                .emptyStringIsFalse(true)
                .withEscaper(Escapers.simple(
                        new String[][] {{"&", "&amp;"}, {"<", "&lt;"}, {">", "&gt;"}, {"\"", "&quot;"}}))
                .withFormatter(value -> value instanceof Long number ? grouped(number) : String.valueOf(value))
                .withLoader(name -> new StringReader(resource(name + ".html")))
                .compile(resource(template + ".html"))
                .execute(all);
    }

    static String grouped(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** A word of a command that is to be copied into a shell. */
    public static String shellWord(String word) {
        return word.matches("[A-Za-z0-9_./:=,@%+-]+")
                ? word
                : "'" + Printable.line(word).replace("'", "'\\''") + "'";
    }

    /** A file of the chart library, uPlot. */
    static String chartLibrary(String file) {
        String version = resource("/META-INF/maven/org.webjars.npm/uplot/pom.properties")
                .replaceFirst("(?s).*version=(\\S+).*", "$1");
        return resource("/META-INF/resources/webjars/uplot/" + version + "/" + file);
    }

    static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Pages.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
