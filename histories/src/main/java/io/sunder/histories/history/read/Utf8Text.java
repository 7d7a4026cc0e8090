package io.sunder.histories.history.read;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/**
 * Decodes every file that Sunder reads. A file is UTF-8 unless its byte order mark says otherwise. A byte that is not
 * valid UTF-8 becomes the unpaired surrogate U+DC00 plus its value, as in Python's PEP 383. No valid text has such a
 * character, so different bytes never decode to equal strings.
 */
public final class Utf8Text {
    private static final int ESCAPE = 0xDC00;

    private Utf8Text() {}

    /** Returns a file's text as UTF-8, without its byte order mark. Reading fails where UTF-16 is malformed. */
    static InputStream of(InputStream file) throws IOException {
        BOMInputStream bytes = BOMInputStream.builder()
                .setInputStream(file)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_32LE,
                        ByteOrderMark.UTF_32BE)
                .get();
        if (!bytes.hasBOM() || bytes.hasBOM(ByteOrderMark.UTF_8)) {
            return bytes;
        }
        return ReaderInputStream.builder()
                .setReader(new InputStreamReader(
                        bytes, Charset.forName(bytes.getBOMCharsetName()).newDecoder()))
                .setCharset(StandardCharsets.UTF_8)
                .get();
    }

    static String decode(byte[] bytes, int from, int to) {
        String text = new String(bytes, from, to - from, StandardCharsets.UTF_8);
        if (text.indexOf('\uFFFD') < 0) {
            return text;
        }
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes, from, to - from);
        CharBuffer out = CharBuffer.allocate(to - from);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (ESCAPE + Byte.toUnsignedInt(in.get())));
        }
        return out.flip().toString();
    }

    /** Returns whether decoded text stands for bytes that are not all valid UTF-8. */
    public static boolean hasInvalidBytes(String text) {
        return text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE);
    }
}
