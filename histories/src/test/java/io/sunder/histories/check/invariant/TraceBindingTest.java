package io.sunder.histories.check.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.Histories;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.MultiPassCheck;
import io.sunder.histories.history.Compression;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.trace.TraceWriter;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A trace is evidence only if it is intact and belongs to its history. */
class TraceBindingTest extends TracedRun {
    private static final String STARTED = "2027-01-01T00:00:00Z";
    private static final Optional<String> THIS_RUN = Optional.of("r, started " + STARTED);
    private static final int RECORDS = 40;

    private Path historyFile;
    private Path traceFile;
    private String runtime = "";
    private int firstRead;

    @BeforeEach
    void start() {
        historyFile = directory.resolve("history.jsonl.zst");
        traceFile = directory.resolve(TraceFile.NAME);
        trace.state(1, 0, 1, 2, 3);
        commitTen(2, 3);
    }

    private String writeTrace(Optional<String> run, boolean finished) throws IOException {
        return writeTrace(trace, run, finished);
    }

    /** Writes a trace with a flush after each entry, and returns its checksum. */
    private String writeTrace(TraceBuilder source, Optional<String> run, boolean finished) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        TraceWriter writer = new TraceWriter(Compression.of(traceFile).compress(bytes), run);
        try (writer) {
            for (TraceEntry entry : source.entries()) {
                writer.write(entry);
                writer.flush();
            }
            Files.write(traceFile, bytes.toByteArray());
            writer.finish(source.read(entry -> {}));
        }
        if (finished) {
            Files.write(traceFile, bytes.toByteArray());
        }
        return writer.checksum();
    }

    /** Writes a history that is valid unless {@link #firstRead} is set, and has an event in each millisecond. */
    private void writeHistory(Optional<String> checksum, boolean finished) throws IOException {
        StringBuilder text = new StringBuilder();
        StringBuilder read = new StringBuilder("2: assign-beginning orders-0\n2: read orders-0");
        for (int i = 0; i < RECORDS; i++) {
            text.append("1: send orders-0 %d @ %d\n".formatted(100 + i, i));
            read.append(i < firstRead ? "" : " " + i + "=" + (100 + i));
        }
        List<String> lines =
                new ArrayList<>(HistoryText.lines(text + "2: end orders-0=" + RECORDS + "\n" + read + "\n"));
        checksum.ifPresent(sum -> lines.add(("{'index':%d,'time':900000000,'process':'nemesis','type':'info',"
                        + "'f':'trace','value':{'id':'trace','phase':'note','checksum':'%s'}}")
                .formatted(lines.size(), sum)));
        lines.add(
                0,
                "{'format':'sunder-history/1','run':'r','started':'" + STARTED + "','tested':{" + runtime
                        + "'broker':{'name':'kafka'}}}");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = Compression.of(historyFile).compress(bytes)) {
            for (String line : lines) {
                out.write((line.replace('\'', '"') + "\n").getBytes(StandardCharsets.UTF_8));
                out.flush();
            }
            Files.write(historyFile, bytes.toByteArray());
        }
        if (finished) {
            Files.write(historyFile, bytes.toByteArray());
        }
    }

    private void record() throws IOException {
        writeHistory(Optional.of(writeTrace(THIS_RUN, true)), true);
    }

    private void recordWithoutBinding() throws IOException {
        writeTrace(Optional.empty(), true);
        writeHistory(Optional.empty(), true);
    }

    private void truncateCommittedRecords() {
        trace.fetch(2, 1, 4, 0, 0);
    }

    private Outcome outcome() {
        return HistoryCheck.check(historyFile).outcome();
    }

    private void assertUnusable(String reason) {
        HistoryCheck.CheckedHistory checked = HistoryCheck.examine(historyFile);
        assertThat(checked.verdict().outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(checked.verdict().unknown())
                .filteredOn(found -> found.kind() == UnknownReason.Kind.EVIDENCE_MISSING)
                .filteredOn(found -> found.guarantees().equals(List.of(Guarantee.REPLICATION)))
                .singleElement()
                .asString()
                .contains(reason);
        assertThat(checked.trace().summary().status()).isEqualTo(TraceSummary.Status.ABSENT);
    }

    @Test
    void withoutItsTraceARunIsUnknownUnlessThatIsWaived() throws IOException {
        truncateCommittedRecords();
        record();
        assertThat(outcome()).isEqualTo(Outcome.INVALID);

        Files.delete(traceFile);

        assertUnusable("is not next to the history");
        Verdict verdict = Histories.check(historyFile, Requirements.DEFAULT.allowingMissingEvidence(true));
        assertThat(verdict.outcome()).isEqualTo(Outcome.VALID);
        assertThat(verdict.guarantees().of(Guarantee.REPLICATION).status()).isEqualTo(Status.NOT_CHECKED);
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 300", "true, -1", "false, 0", "false, 300", "false, -1"})
    void anEmptyOrTruncatedTraceIsNoEvidence(boolean bound, int length) throws IOException {
        truncateCommittedRecords();
        if (bound) {
            record();
        } else {
            recordWithoutBinding();
        }
        byte[] bytes = Files.readAllBytes(traceFile);
        Files.write(traceFile, Arrays.copyOf(bytes, length < 0 ? bytes.length + length : length));

        assertUnusable("is empty or truncated");
    }

    @Test
    void theTraceOfAnotherRunIsNoEvidenceEvenWithTheSameName() throws IOException, InterruptedException {
        record();
        assertThat(outcome()).isEqualTo(Outcome.VALID);
        truncateCommittedRecords();

        writeTrace(Optional.of("other"), true);
        assertUnusable("belongs to another run: other");
        writeTrace(Optional.empty(), true);
        assertUnusable("checksum");
        writeTrace(THIS_RUN, true);
        assertUnusable("checksum");
        assertThat(MultiPassCheck.check(
                                HistorySource.of(historyFile), Findings.DEFAULT_EXAMPLES, directory, 1, step -> {})
                        .toJson())
                .isEqualTo(HistoryCheck.check(historyFile).toJson());
    }

    @Test
    void aCompleteTraceShowsThatItsHistoryWasCutBetweenLines() throws IOException {
        writeTrace(THIS_RUN, true);
        writeHistory(Optional.empty(), true);

        assertThat(HistoryCheck.check(historyFile).unknown())
                .map(UnknownReason::kind)
                .containsExactly(UnknownReason.Kind.EVIDENCE_MISSING);

        truncateCommittedRecords();
        writeTrace(THIS_RUN, true);
        assertThat(outcome()).isEqualTo(Outcome.INVALID);
    }

    @Test
    void theTraceOfARecordedRunMustNameItsHistory() throws IOException {
        recordWithoutBinding();
        assertUnusable("does not name its history");
    }

    @Test
    void aViolationInTheHistoryNeedsNoTrace() throws IOException {
        firstRead = 1;
        record();
        Files.write(traceFile, new byte[0]);

        assertThat(outcome()).isEqualTo(Outcome.INVALID);
    }

    @Test
    void aLiveOrKilledRunIsCheckedWithThePrefixOfItsOwnTrace() throws IOException {
        truncateCommittedRecords();
        writeHistory(Optional.empty(), false);
        writeTrace(THIS_RUN, false);
        assertThat(outcome()).isEqualTo(Outcome.INVALID);

        writeTrace(Optional.of("other"), false);
        assertUnusable("belongs to another run");

        Files.write(traceFile, new byte[0]);
        assertThat(HistoryCheck.check(historyFile).unknown())
                .map(UnknownReason::kind)
                .containsExactly(UnknownReason.Kind.EVIDENCE_MISSING, UnknownReason.Kind.EVIDENCE_MISSING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"trace.jsonl", "trace.jsonl.gz"})
    void anExportedTraceStaysBoundUnlessItIsEdited(String name) throws IOException {
        truncateCommittedRecords();
        record();
        Writer text = new StringWriter();
        TraceFile.of(historyFile).export(text);
        Files.delete(traceFile);
        Path copy = directory.resolve(name);

        write(copy, text.toString());
        assertThat(outcome()).isEqualTo(Outcome.INVALID);
        write(copy, text.toString().replace("[\"orders-0\",4,", "[\"orders-0\",5,"));
        assertUnusable("checksum");
    }

    private static void write(Path file, String text) throws IOException {
        try (OutputStream out = Compression.of(file).compress(Files.newOutputStream(file))) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "it fits,                                true,  30, 30, INVALID",
        "it counts an event that came later,     true,  30, 50, UNKNOWN",
        "it omits events in a simulation,        true,  50, 30, UNKNOWN",
        "its count lags as in a container,       false, 50, 30, INVALID",
    })
    void withoutAChecksumASimulatedTraceMustFitTheClockOfItsHistory(
            String name, boolean simulated, int millis, int events, Outcome expected) throws IOException {
        runtime = simulated ? "'runtime':'simulation'," : "";

        TraceBuilder timed = new TraceBuilder();
        timed.at(1, 1).state(1, 0, 1, 2, 3);
        timed.at(2, 2).fetch(2, 1, 0, 0, -1);
        var request = timed.at(3, 3).fetch(TraceBuilder.CLIENT, 1, 0, 0, -1);
        timed.at(millis, events).fetched(request, 10);
        writeTrace(timed, THIS_RUN, true);
        writeHistory(Optional.empty(), true);

        assertThat(outcome()).as(name).isEqualTo(expected);
    }

    /** A few bits, such as the window size of a frame, do not affect the content. */
    @ParameterizedTest
    @ValueSource(
            strings = {"history.jsonl.zst", "history.jsonl.gz", "trace.jsonl.zst", "trace.jsonl.gz", "trace.jsonl"})
    void aFlippedBitThatChangesTheContentIsNoticedAndAccusesNobody(String name) throws IOException {
        Path file = directory.resolve(name);
        historyFile = name.startsWith("history") ? file : historyFile;
        traceFile = name.startsWith("trace") ? file : traceFile;
        record();
        assertThat(outcome()).isEqualTo(Outcome.VALID);
        byte[] content = content(file);
        byte[] original = Files.readAllBytes(file);
        Random random = new Random(1);

        for (int flip = 0; flip < 200; flip++) {
            // Half of the flips are near the ends, where a decoder can take damage for truncation.
            int at = flip % 2 == 0
                    ? random.nextInt(original.length)
                    : Math.floorMod(random.nextInt(80) - 64, original.length);
            byte[] flipped = original.clone();
            flipped[at] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, flipped);
            Outcome outcome;
            try {
                outcome = outcome();
            } catch (HistoryException refused) {
                assertThat(file).isEqualTo(historyFile);
                continue;
            }
            assertThat(outcome).as("byte %d", at).isNotEqualTo(Outcome.INVALID);
            if (outcome == Outcome.VALID) {
                assertThat(content(file)).as("byte %d", at).isEqualTo(content);
            }
        }
    }

    private static byte[] content(Path file) throws IOException {
        try (InputStream in = HistorySource.of(file).content().bytes()) {
            return in.readAllBytes();
        }
    }
}
