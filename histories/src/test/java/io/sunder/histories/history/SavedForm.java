package io.sunder.histories.history;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** A way in which people save text. None may change what Sunder reads. */
public record SavedForm(Prefix prefix, String lineEnding, Encoding encoding, Compression compression) {
    /** What a container engine prints around the output of one container. */
    public enum Prefix {
        NONE("", ""),
        COMPOSE("Attaching to client-1\n", "client-1  | "),
        COLOURED_COMPOSE("", "\u001b[36mclient_1    |\u001b[0m "),
        KUBECTL("", "[pod/client-7d4b9/main] ");

        private final String heading;
        private final String text;

        Prefix(String heading, String text) {
            this.heading = heading;
            this.text = text;
        }
    }

    public enum Encoding {
        UTF_8("", StandardCharsets.UTF_8),
        MARKED_UTF_8("\uFEFF", StandardCharsets.UTF_8),
        UTF_16LE("\uFEFF", StandardCharsets.UTF_16LE),
        UTF_16BE("\uFEFF", StandardCharsets.UTF_16BE),
        UTF_32LE("\uFEFF", Charset.forName("UTF-32LE"));

        private final String mark;
        private final Charset charset;

        Encoding(String mark, Charset charset) {
            this.mark = mark;
            this.charset = charset;
        }
    }

    /** Returns all forms, in an order that {@code -Dsunder.forms.seed} and a name choose. */
    public static List<SavedForm> all(String name) {
        List<SavedForm> all = new ArrayList<>();
        for (Prefix prefix : Prefix.values()) {
            for (Encoding encoding : Encoding.values()) {
                for (Compression compression : Compression.values()) {
                    all.add(new SavedForm(prefix, "\n", encoding, compression));
                    all.add(new SavedForm(prefix, "\r\n", encoding, compression));
                }
            }
        }
        Collections.shuffle(all, new Random(31 * Long.getLong("sunder.forms.seed", 1) + name.hashCode()));
        return all;
    }

    /** Returns the forms of a file that no container prints, or whose prefixes have a meaning. */
    public static List<SavedForm> withoutPrefixes(String name) {
        return all(name).stream().filter(form -> form.prefix == Prefix.NONE).toList();
    }

    /** Returns the file for a text whose lines end with LF. */
    public byte[] bytes(String text) throws IOException {
        String printed = prefix.heading + text.replaceAll("(?md)^", prefix.text);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = compression.compress(file)) {
            out.write((encoding.mark + printed.replace("\n", lineEnding)).getBytes(encoding.charset));
        }
        return file.toByteArray();
    }
}
