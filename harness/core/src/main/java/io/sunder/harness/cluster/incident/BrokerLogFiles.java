package io.sunder.harness.cluster.incident;

import io.sunder.harness.io.LinePattern;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.read.TextLines;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes a file as a server log, and reads its lines with their times. Reports the parts that are damaged. */
public final class BrokerLogFiles {
    private static final int DETECTION_LINES = 1_000;

    static final LinePattern ELECTION_OR_TRUNCATION =
            new LinePattern("\\Qstarts at leader epoch\\E \\d|[Tt]\\Qruncating\\E (?:\\S+ )?to offset \\d");

    /** The start of a line of a history, in JSON or EDN. */
    private static final Pattern HISTORY_ROW = Pattern.compile("[\\s\\[(]*(?:#\\S+ ?)?\\{");

    private static final Pattern ZEROS_BEFORE_TEXT = Pattern.compile("\\x00++[^\\x00]++");

    private BrokerLogFiles() {}

    /** Returns whether a file is a log and not a history: it starts with lines of a log, or with none of a history. */
    public static boolean isLog(HistorySource file) {
        return startsWithLogText(file)
                || firstLines(file)
                        .filter(lines -> lines.stream()
                                .noneMatch(line -> HISTORY_ROW.matcher(line).lookingAt()))
                        .isPresent();
    }

    static boolean startsWithLogText(HistorySource file) {
        return firstLines(file).orElse(List.of()).stream()
                .anyMatch(line -> TimedLine.parse(line, ZoneOffset.UTC).isPresent()
                        || TimedLine.hasLevel(line)
                        || ELECTION_OR_TRUNCATION.isIn(line));
    }

    private static Optional<List<String>> firstLines(HistorySource file) {
        try (TextLines in = TextLines.ofServers(file)) {
            return Optional.of(texts(in).limit(DETECTION_LINES).toList());
        } catch (HistoryException e) {
            return Optional.empty(); // reading it as a history reports the error
        }
    }

    static Stream<String> texts(TextLines in) {
        return Stream.generate(in::next).takeWhile(found -> found).map(_ -> in.text());
    }

    /** {@code damage} gets a clause for each reason why a part of the file was not read. */
    static <T> T scan(HistorySource file, ZoneId zone, Consumer<String> damage, Function<Stream<TimedLine>, T> action) {
        try (TextLines in = TextLines.ofServers(file)) {
            TimedLine.Parser parser = new TimedLine.Parser(zone);
            T result = action.apply(texts(in).flatMap(line -> {
                // A rotation with copytruncate leaves zeros before all text, and nothing is missing then.
                if (in.isCut()
                        || (line.indexOf(0) >= 0
                                && (in.number() > 1
                                        || !ZEROS_BEFORE_TEXT.matcher(line).matches()))) {
                    damage.accept(file.where() + " has zero bytes in place of text, or a line of more than 1 MiB");
                }
                Optional<TimedLine> parsed = parser.next(line);
                if (parsed.isEmpty() && TimedLine.isDamaged(line)) {
                    damage.accept(file.where() + " has JSON lines that cannot be read");
                } else if (parsed.isEmpty() && (ELECTION_OR_TRUNCATION.isIn(line) || LoggedFailures.isFailure(line))) {
                    damage.accept(
                            file.where()
                                    + " has elections, truncations or failures without a timestamp such as 2025-10-16 09:30:00");
                }
                return parsed.stream();
            }));
            in.truncation().ifPresent(why -> damage.accept(file.where() + " is incomplete: " + why));
            return result;
        }
    }
}
