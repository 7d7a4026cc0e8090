package io.sunder.harness.report;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import io.sunder.harness.decision.Result;
import io.sunder.histories.verdict.Printable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.json.JsonMapper;

/** Renders the Mustache templates in this package. All values are escaped, except Sunder's own styles and scripts. */
public final class HtmlTemplates {
    private HtmlTemplates() {}

    /** A link from an HTML report to a file. */
    public record FileLink(String href, String name) {
        /** Returns a relative link, which still works in a copy of the directory. */
        public static FileLink to(Path relative, String name) {
            List<String> parts = new ArrayList<>();
            relative.forEach(part -> parts.add(
                    URLEncoder.encode(part.toString(), StandardCharsets.UTF_8).replace("+", "%20")));
            return new FileLink(String.join("/", parts), name);
        }
    }

    /** Renders a template, named without {@code .html}. An empty string in the model counts as false. */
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

    /**
     * Renders a template that has a timeline. Its scripts get {@code data} as gzipped JSON in Base64, which is a fifth
     * of the size and cannot close its script element.
     */
    static String renderTimeline(
            String template, String title, Map<String, ?> model, Map<String, ?> data, List<String> scripts)
            throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            JsonMapper.shared().writeValue(out, data);
        }
        Map<String, Object> all = new HashMap<>(model);
        all.put("data", Base64.getEncoder().encodeToString(bytes.toByteArray()));
        all.put("runStyle", chartLibrary("dist/uPlot.min.css") + concatenate(List.of("run.css", "diagram.css")));
        all.put(
                "script",
                "/*\n" + chartLibrary("LICENSE") + "\n*/\n" + chartLibrary("dist/uPlot.iife.min.js")
                        + concatenate(scripts));
        return render(template, title, all);
    }

    private static String concatenate(List<String> resources) {
        return resources.stream().map(HtmlTemplates::resource).collect(Collectors.joining("\n"));
    }

    /**
     * Returns the name of a result's colour in page.css. A valid result is amber if it has lost or duplicated records.
     */
    public static String tone(String result, boolean damaged) {
        return damaged && result.equals("valid") ? "allowed" : result;
    }

    /** Like {@link #tone(String, boolean)}, for the result of a job or of one of its items. */
    public static String tone(Result result, boolean damaged) {
        return switch (result) {
            case PASSED -> tone("valid", damaged);
            case FAILED -> "failed";
            case PENDING, UNKNOWN, ERROR -> "unknown";
        };
    }

    static String grouped(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /**
     * Returns a path as a shell word that is not mistaken for an option or a file of arguments. It is relative to the
     * working directory, if it lies below that.
     */
    public static String shellWord(Path path) {
        String text = relative(path).toString();
        return shellQuote(text.startsWith("-") || text.startsWith("@") ? "./" + text : text);
    }

    /** Returns a path relative to the working directory, if it lies below that. */
    public static Path relative(Path path) {
        Path here = Path.of("").toAbsolutePath();
        return path.startsWith(here) && !path.equals(here) ? here.relativize(path) : path;
    }

    /** Quotes an argument for a shell, if necessary. */
    public static String shellQuote(String argument) {
        return argument.matches("[A-Za-z0-9_./:=,@%+-]+")
                ? argument
                : "'" + Printable.line(argument).replace("'", "'\\''") + "'";
    }

    /** Returns the contents of a file of the uPlot chart library. */
    private static String chartLibrary(String file) {
        String version = resource("/META-INF/maven/org.webjars.npm/uplot/pom.properties")
                .replaceFirst("(?s).*version=(\\S+).*", "$1");
        return resource("/META-INF/resources/webjars/uplot/" + version + "/" + file);
    }

    /** Returns the contents of a script, style sheet or template of this package. */
    public static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(HtmlTemplates.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
