package io.sunder.histories.history;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import us.bpsm.edn.EdnIOException;
import us.bpsm.edn.EdnSyntaxException;
import us.bpsm.edn.Tag;
import us.bpsm.edn.parser.CollectionBuilder;
import us.bpsm.edn.parser.Parser;
import us.bpsm.edn.parser.Parsers;

/**
 * Reads a history in EDN map by map: one map after the other, or all in one vector or list, plain or tagged ({@code
 * #jepsen.history.Op{...}}). Holds one map in memory at a time. Plain rows, as Jepsen writes them, never pass through the
 * parser, which takes ten times as long.
 */
public final class EdnRows implements Closeable {
    private static final Parser.Config CONFIG = Parsers.newParserConfigBuilder()
            .acceptUnicodeEscapesInStringLiterals(true)
            // The parser's own maps and sets have another order in each JVM, as a keyword's hash has.
            .setMapFactory(() -> collecting(EdnRows::mapInOrder))
            .setSetFactory(() -> collecting(EdnRows::setInOrder))
            // Times and ids are text in a history, and stay as they are written.
            .putTagHandler(Tag.newTag("inst"), (tag, value) -> value)
            .putTagHandler(Tag.newTag("uuid"), (tag, value) -> value)
            .build();

    private final EdnSource source;
    private final Parser parser = Parsers.newParser(CONFIG);
    private final EdnToJson parsed = new EdnToJson();
    private final PlainEdn plain = new PlainEdn();
    private byte[] json = {};
    private int length;
    private int closing;
    private boolean begun;
    private boolean taken;
    private long rows;
    private long line = 1;
    private Optional<String> cutOff = Optional.empty();

    public EdnRows(InputStream in) {
        source = new EdnSource(in);
    }

    private static CollectionBuilder collecting(Function<List<Object>, Object> made) {
        List<Object> elements = new ArrayList<>();
        return new CollectionBuilder() {
            @Override
            public void add(Object element) {
                elements.add(element);
            }

            @Override
            public Object build() {
                return made.apply(elements);
            }
        };
    }

    private static Map<Object, Object> mapInOrder(List<Object> keysAndValues) {
        if (keysAndValues.size() % 2 != 0) {
            throw new EdnSyntaxException("a map has a key without a value");
        }
        Map<Object, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.size(); i += 2) {
            Object key = keysAndValues.get(i);
            if (map.containsKey(key)) {
                throw new EdnSyntaxException("a map has the duplicate key '" + key + "'");
            }
            map.put(key, keysAndValues.get(i + 1));
        }
        return map;
    }

    private static Set<Object> setInOrder(List<Object> elements) {
        Set<Object> set = new LinkedHashSet<>();
        for (Object element : elements) {
            if (!set.add(element)) {
                throw new EdnSyntaxException("a set has the duplicate element '" + element + "'");
            }
        }
        return set;
    }

    /** The line at which the latest row begins, counted from 1. */
    public long line() {
        return line;
    }

    /** Why the file is known to end before its time, if it is. Call it after the last row. */
    public Optional<String> cutOff() {
        return cutOff;
    }

    /** Reads a row in EDN from its bytes, if it can. */
    public interface Taker {
        /**
         * Takes a row that is on one line.
         *
         * @param buffer holds rows, and a byte 0 behind the last of them
         * @param from where the row begins, behind its tag if it has one
         * @return where it ends, or a negative number if it is wanted as JSON
         */
        int take(byte[] buffer, int from);
    }

    /** Whether the taker read the latest row; then there is no JSON of it. */
    public boolean isTaken() {
        return taken;
    }

    /** The latest row as a line of JSON, with a byte 0 behind it; good until the next one is read. */
    public byte[] json() {
        return json;
    }

    /** Length of that line with its newline. */
    public int length() {
        return length;
    }

    /**
     * Reads the next row.
     *
     * @param taker is asked first
     * @return whether there was one
     * @throws EdnRowException if what comes next is no row
     * @throws IOException if reading fails
     */
    public boolean next(Taker taker) throws IOException {
        try {
            int first = source.peekValue();
            if (!begun) {
                begun = true;
                first = begin(first);
            }
            line = source.line();
            boolean last = first == EdnSource.END_OF_INPUT || first == closing;
            taken = !last && source.take(taker);
            rows += taken ? 1 : 0;
            return last ? end(first) : taken || row(first);
        } catch (CharacterCodingException e) {
            throw new EdnRowException(source.line(), "is not valid UTF-8");
        }
    }

    /** Enters the vector or list around all rows, if there is one. */
    private int begin(int first) throws IOException {
        if (first != '[' && first != '(') {
            return first;
        }
        closing = first == '[' ? ']' : ')';
        source.read();
        return source.peekValue();
    }

    private boolean end(int last) throws IOException {
        if (last == EdnSource.END_OF_INPUT && closing != 0) {
            cutOff = Optional.of("the bracket that closes the history is missing");
        } else if (last != EdnSource.END_OF_INPUT) {
            source.read();
            if (source.peekValue() != EdnSource.END_OF_INPUT) {
                throw new EdnRowException(source.line(), "something follows the end of the history");
            }
        }
        return false;
    }

    private boolean row(int first) throws IOException {
        if (first != '{' && first != '#') {
            throw new EdnRowException(line, "expected a map, found '" + (char) first + "'");
        }
        if (source.take(plain, rows)) {
            rows++;
            json = plain.json();
            length = plain.length();
            return true;
        }
        Optional<Object> value = value();
        if (value.isEmpty()) {
            return false;
        }
        if (!(EdnToJson.untagged(value.get()) instanceof Map<?, ?> map)) {
            throw new EdnRowException(line, "expected a map, found another value");
        }
        json = parsed.row(map, rows++, line);
        length = json.length - 1;
        return true;
    }

    private Optional<Object> value() throws IOException {
        try {
            return Optional.of(parser.nextValue(source));
        } catch (EdnRowException e) {
            throw e;
        } catch (EdnIOException e) {
            throw e.getCause();
        } catch (StackOverflowError e) {
            // A chain of tags needs no brackets, and the parser recurs for each; it is done for anyway.
            throw new EdnRowException(line, "the value is nested too deep");
        } catch (RuntimeException e) { // EdnException, but also NumberFormatException and the like
            if (source.isExhausted()) {
                cutOff = Optional.of("the map that begins in line " + line + ", the last, is torn and was left out");
                return Optional.empty();
            }
            throw new EdnRowException(line, "is not valid EDN: " + e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        source.close();
    }

    /** Something that is no row of a history in EDN. The reader adds the file. */
    public static final class EdnRowException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final long line;

        EdnRowException(long line, String reason) {
            super(reason);
            this.line = line;
        }

        /** The line, counted from 1. */
        public long line() {
            return line;
        }
    }
}
