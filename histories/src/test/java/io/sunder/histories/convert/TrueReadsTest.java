package io.sunder.histories.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.notation.LossyLog;
import io.sunder.histories.notation.LossyLog.Change;
import io.sunder.histories.notation.LossyLog.Entry;
import io.sunder.histories.notation.LossyLog.Step;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Adding a true read never lowers the number of lost records, in any format, and never raises it above the truth. The
 * added read returns what the log had at some step, so it can never find a record after its loss.
 */
class TrueReadsTest {
    private static final int SEEDS = Integer.getInteger("sunder.reads.seeds", 32);
    private static final long START_MS = 1_767_225_600_000L;
    private static final String UNCLEAN = "header unclean-leader-election=true min-insync-replicas=1 sends=true\n";

    /** The ways in which a history can begin its last read. Only the first is a complete final read. */
    private static final List<String> LAST_READS =
            List.of("9: end t-0=END\n9: assign-beginning t-0\n", "9: assign-beginning t-0\n", "9: assign t-0\n", "");

    @TempDir
    Path folder;

    /** The numbers of lost records without and with a further read. */
    private record Counts(long without, long with) {}

    private interface Comparison {
        Counts of(LossyLog course, Random random) throws IOException;
    }

    /** The tools whose output an import takes as a read. */
    enum Tool {
        KCAT(TrueReadsTest::kcat),
        CONSOLE_CONSUMER(log -> lines(
                log,
                entry -> "CreateTime:%d\tPartition:0\tOffset:%d\t%d"
                        .formatted(START_MS + entry.value(), entry.offset(), entry.value()))),
        CONSOLE_CONSUMER_WITHOUT_TIMES(log ->
                lines(log, entry -> "Partition:0\tOffset:%d\t%d".formatted(entry.offset(), entry.value()))),
        DUMP_LOG(log -> {
            DumpText dump = DumpText.dump("/var/kafka/t-0", 0);
            log.forEach(entry -> dump.record(entry.offset(), Integer.toString(entry.value())));
            return dump.toString();
        });

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final Function<List<Entry>, String> output;

        Tool(Function<List<Entry>, String> output) {
            this.output = output;
        }
    }

    @ParameterizedTest
    @EnumSource(ExportFormat.class)
    void inAHistory(ExportFormat format) throws IOException {
        requireProperty(SEEDS, 3, (course, random) -> {
            int at = random.nextInt(course.steps().size());
            List<Entry> log = course.steps().get(at).log();
            int from = random.nextInt(3) == 0 ? random.nextInt(log.size()) : 0;
            String start = from > 0 || random.nextBoolean() ? "8: assign t-0\n" : "8: assign-beginning t-0\n";
            String read = start + read(8, log.subList(from, log.size()));
            int settings = random.nextInt(3);
            String last = LAST_READS.get(random.nextInt(LAST_READS.size()));
            return new Counts(
                    lostIn(history(course, settings, last, at, ""), format),
                    lostIn(history(course, settings, last, at, read), format));
        });
    }

    @ParameterizedTest
    @EnumSource(value = Tool.class, names = "DUMP_LOG", mode = EnumSource.Mode.EXCLUDE)
    void inAnImportWithAnEarlierOutput(Tool tool) throws IOException {
        requireProperty(SEEDS, 3, (course, random) -> withEarlierOutput(course, random, tool));
    }

    /** An import takes a dump for the state at the end, so an earlier one would find the records. */
    @Test
    void inAnImportWithADump() throws IOException {
        requireProperty(SEEDS, 3, (course, random) -> {
            String producer = producerLog(course.sent());
            String earlier = kcat(
                    course.steps().get(random.nextInt(course.steps().size())).log());
            String after = kcat(course.end().log());
            String dump = Tool.DUMP_LOG.output.apply(course.end().log());
            return random.nextBoolean()
                    ? new Counts(lostInImport(producer, dump), lostInImport(producer, earlier, dump))
                    : new Counts(lostInImport(producer, earlier, after), lostInImport(producer, earlier, after, dump));
        });
    }

    /** A long output becomes several polls, whose boundaries differ from those of the other output. */
    @Test
    void inAnImportOfLongOutputs() throws IOException {
        requireProperty(SEEDS / 8, 400, (course, random) -> withEarlierOutput(course, random, Tool.KCAT));
    }

    private Counts withEarlierOutput(LossyLog course, Random random, Tool tool) throws IOException {
        Step earlier = course.steps().get(random.nextInt(course.steps().size()));
        String producer = producerLog(course.sent());
        String after = (random.nextBoolean() ? tool : Tool.KCAT)
                .output.apply(course.end().log());
        return new Counts(
                lostInImport(producer, after), lostInImport(producer, tool.output.apply(earlier.log()), after));
    }

    private void requireProperty(int seeds, int scale, Comparison comparison) throws IOException {
        List<String> wrong = new ArrayList<>();
        int withLosses = 0;
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(new Random(seed).nextLong());
            LossyLog course = LossyLog.draw(random, scale);
            Counts counts = comparison.of(course, random);
            withLosses += counts.without > 0 ? 1 : 0;
            if (counts.with < counts.without || counts.with > course.lost()) {
                wrong.add("seed " + seed + ": " + counts + " of " + course.lost());
            }
        }
        assertThat(wrong.stream().limit(3))
                .as("%d of %d seeds", wrong.size(), seeds)
                .isEmpty();
        assertThat(withLosses).as("seeds that show a loss").isGreaterThan(seeds / 2);
    }

    @Test
    void theDumpsOfAFailoverGiveTheSameCountInAnyOrder() throws IOException {
        List<Entry> before = entries(0, 10, 0);
        List<Entry> after = new ArrayList<>(before.subList(0, 6));
        after.addAll(entries(6, 11, 4));
        List<Entry> sent = new ArrayList<>(before);
        sent.addAll(after.subList(6, 11));
        String producer = producerLog(sent);

        assertThat(lostInImport(producer, kcat(after))).isEqualTo(4);
        for (Tool tool : Tool.values()) {
            String first = tool.output.apply(before);
            String second = (tool == Tool.DUMP_LOG ? Tool.KCAT : tool).output.apply(after);
            assertThat(List.of(
                            lostInImport(producer, first, second),
                            lostInImport(producer, second, first),
                            lostInImport(first, second, producer),
                            lostInImport(second, producer, first)))
                    .as(tool.name())
                    .containsOnly(4L);
        }
    }

    private static List<Entry> entries(int fromOffset, int toOffset, int shift) {
        List<Entry> entries = new ArrayList<>();
        for (int offset = fromOffset; offset < toOffset; offset++) {
            entries.add(new Entry(offset, offset + shift));
        }
        return entries;
    }

    /**
     * Returns a history with a further read after one step.
     *
     * @param settings 0 for the strictest contract; otherwise unclean elections are allowed, and with 2 also observed
     */
    private static String history(LossyLog course, int settings, String lastRead, int at, String furtherRead) {
        StringBuilder text = new StringBuilder(settings == 0 ? "" : UNCLEAN);
        text.append(settings == 2 ? "controller: t-0 1 epoch=0 isr=1\n" : "");
        for (int i = 0; i < course.steps().size(); i++) {
            Step step = course.steps().get(i);
            if (step.change() == Change.SEND) {
                text.append("1: send t-0 %d @ %d\n"
                        .formatted(step.last().value(), step.last().offset()));
            } else if (step.change() == Change.TRUNCATION && settings == 2) {
                text.append("controller: t-0 2 epoch=1 isr=2\n");
            }
            text.append(i == at ? furtherRead : "");
        }
        return text
                + lastRead.replace("END", Integer.toString(course.end().last().offset() + 1))
                + read(9, course.end().log());
    }

    private static String read(int process, List<Entry> log) {
        return log.stream()
                .map(entry -> entry.offset() + "=" + entry.value())
                .collect(Collectors.joining(" ", process + ": read t-0 ", "\n"));
    }

    private static String producerLog(List<Entry> sent) {
        return lines(sent, entry -> """
                {"timestamp":%d,"name":"producer_send_success","key":null,"value":"%d","offset":%d,"topic":"t",\
                "partition":0}""".formatted(START_MS + entry.value(), entry.value(), entry.offset()))
                + ImportRun.TOOL_DATA;
    }

    private static String kcat(List<Entry> log) {
        return lines(log, entry -> """
                {"topic":"t","partition":0,"offset":%d,"tstype":"create","ts":%d,"broker":1,"key":null,\
                "payload":"%d"}""".formatted(entry.offset(), START_MS + entry.value(), entry.value()))
                + "% Reached end of topic t [0] at offset "
                + (log.get(log.size() - 1).offset() + 1) + ": exiting\n";
    }

    private static String lines(List<Entry> entries, Function<Entry, String> line) {
        return entries.stream().map(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private long lostIn(String history, ExportFormat format) throws IOException {
        StringWriter exported = new StringWriter();
        HistoryExport.export(HistorySource.of(HistoryText.write(folder, history)), format, exported);
        return format == ExportFormat.CSV
                ? lostInImport(exported.toString())
                : lost(Files.writeString(folder.resolve("history." + format), exported.toString()));
    }

    private long lostInImport(String... files) throws IOException {
        List<String> namesAndTexts = new ArrayList<>();
        for (String text : files) {
            namesAndTexts.add("file-" + namesAndTexts.size());
            namesAndTexts.add(text);
        }
        String history =
                ImportedLogs.of(folder, namesAndTexts.toArray(String[]::new)).text();
        return lost(Files.writeString(folder.resolve("imported.jsonl"), history));
    }

    private static long lost(Path history) {
        return HistoryCheck.check(history).guarantees().records().lost();
    }
}
