package io.sunder.histories.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.explain.Slicer.HistorySlice;
import io.sunder.histories.explain.Slicer.SliceException;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.notation.SimulatedLog;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A slice reproduces its finding, and consists of events of the original history. */
@Tag("ci")
class SlicerTest {
    private static final Path EXAMPLES = Path.of("examples");
    private static final Path STALL = EXAMPLES.resolve("no-progress.jsonl");
    private static final JsonMapper MAPPER = new JsonMapper();

    @TempDir
    Path folder;

    private Path slice() {
        return folder.resolve("slice.jsonl");
    }

    @TestFactory
    Stream<DynamicTest> everyFindingOfEveryExampleCanBeSliced() throws IOException {
        List<Path> examples;
        try (Stream<Path> files = Files.list(EXAMPLES)) {
            examples = files.filter(file -> file.toString().endsWith(".jsonl"))
                    .sorted()
                    .toList();
        }
        return examples.stream()
                .filter(file -> !file.equals(STALL))
                .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> sliceAll(file, "")));
    }

    /** A stall is the absence of progress, which a history with omitted operations cannot show. */
    @Test
    void aStalledClientNeedsTheWholeHistory() {
        assertThrows(Slicer.SliceException.class, () -> sliceAll(STALL, ""));
    }

    @Test
    void aPollKeepsItsOwnRecordsAlthoughTheirOffsetsWereReused() throws IOException {
        Path history = HistoryText.write(folder, """
                header unclean-leader-election=true
                observer: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                1: send a 13 @ 3
                2: assign a
                2: read a 0=10 1=11 2=12 3=13
                observer: a 2 epoch=1 isr=2
                3: send a 20 @ 0
                3: send a 21 @ 1
                3: send a 22 @ 2
                3: send a 23 @ 3
                2: read a 0=20
                2: read a 1=21 2=22 3=23
                7: assign-beginning a
                7: end a=4
                7: read a 0=20 1=21 2=22 3=23
                """);

        HistorySlice slice = Slicer.cut(
                history, Requirements.DEFAULT, new FindingChoice.Named(AnomalyKind.NONMONOTONIC_POLL, 1), slice());

        assertEquals(
                slice.finding().example().explanation(),
                slice.reproduced().example().explanation());
    }

    /** Applies many kinds of mutation, so that findings overlap. */
    @ParameterizedTest
    @ValueSource(longs = {0, 100, 200})
    void everyFindingOfADamagedHistoryCanBeSliced(long first) throws IOException {
        int findings = 0;
        for (long seed = first; seed < first + 6; seed++) {
            List<String> lines = new ArrayList<>(SimulatedLog.draw(seed));
            damage(lines, new Random(seed));
            findings += sliceAll(HistoryText.write(folder, String.join("\n", lines)), "seed " + seed + ": ");
        }
        assertTrue(findings > 10, findings + " findings");
    }

    private static void damage(List<String> lines, Random random) {
        for (int edits = 0; edits < 6; ) {
            int at = 1 + random.nextInt(lines.size() - 1);
            String line = lines.get(at);
            String edited = switch (random.nextInt(4)) {
                case 0 -> line.contains(": read ") ? line.replaceFirst(" \\d+=\\d+ (\\d+=)", " $1") : line;
                case 1 -> line.contains(": read ") ? line.replaceFirst("=(\\d+)", "=9$1") : line;
                case 2 -> line.contains(": read ") ? line.replaceFirst(" (\\d+=\\d+) (\\d+=\\d+)", " $2 $1") : line;
                default -> line.replaceFirst("21: end a=\\d+", "21: end a=0");
            };
            if (!edited.equals(line)) {
                lines.set(at, edited);
                edits++;
            }
        }
    }

    private int sliceAll(Path file, String context) throws IOException {
        Verdict whole = HistoryCheck.check(file);
        int sliced = 0;
        for (Findings findings : whole.findings()) {
            for (AnomalyExample example : findings.examples()) {
                FindingChoice choice = new FindingChoice.Named(findings.kind(), number(whole, findings, example));
                HistorySlice slice = Slicer.cut(file, Requirements.DEFAULT, choice, slice());
                String about = context + findings.kind() + " " + example.explanation();
                assertEquals(findings.kind(), slice.reproduced().kind(), about);
                assertEquals(findings.anomalyClass(), slice.reproduced().anomalyClass(), about);
                assertEquals(example.partition(), slice.reproduced().example().partition(), about);
                assertEquals(example.offset(), slice.reproduced().example().offset(), about);
                assertTrue(HistoryCheck.check(slice()).count(findings.kind(), findings.anomalyClass()) > 0, about);
                assertPartOf(file, about);
                sliced++;
            }
        }
        return sliced;
    }

    private static int number(Verdict whole, Findings findings, AnomalyExample example) {
        long graver = whole.findings(findings.kind()).stream()
                .filter(other -> other.anomalyClass().compareTo(findings.anomalyClass()) > 0)
                .mapToLong(Findings::count)
                .sum();
        return Math.toIntExact(graver) + findings.examples().indexOf(example) + 1;
    }

    /** Asserts that indexes increase, and that each event equals the original except for omitted records. */
    private void assertPartOf(Path whole, String about) throws IOException {
        Map<Long, JsonNode> events = new HashMap<>();
        for (String line : Files.readAllLines(whole)) {
            JsonNode event = MAPPER.readTree(line);
            if (event.has("index")) {
                events.put(event.get("index").asLong(), event);
            }
        }
        long last = -1;
        for (String line : Files.readAllLines(slice())) {
            JsonNode event = MAPPER.readTree(line);
            if (event.has("index")) {
                long index = event.get("index").asLong();
                assertTrue(index > last, about);
                last = index;
                JsonNode original = events.get(index);
                if (original == null && event.path("f").asString("").equals("missing-evidence")) {
                    continue; // the slice records what its history lacks
                }
                ((ObjectNode) event).remove("slice");
                if (!event.has(SliceWriter.LEFT_OUT)) {
                    assertEquals(original, event, about);
                }
                assertEquals(original.get("process"), event.get("process"), about);
                assertEquals(original.get("time"), event.get("time"), about);
            }
        }
        assertTrue(last >= 0, about);
    }

    private Path largeWithALoss() {
        StringBuilder history =
                new StringBuilder("header min=3000\nobserver: a 1 epoch=0 isr=1,2\n2: assign-beginning a\n");
        for (int i = 0; i < 5_000; i++) {
            history.append("1: send a ")
                    .append(100_000 + i)
                    .append(" @ ")
                    .append(i)
                    .append('\n');
            if (i % 100 == 99) {
                history.append("2: read a");
                for (int offset = i - 99; offset <= i; offset++) {
                    if (offset != 2_345) {
                        history.append(' ').append(offset).append('=').append(100_000 + offset);
                    }
                }
                history.append('\n');
            }
            if (i == 2_400) {
                history.append("nemesis: kill f1 begin 1\nobserver: a 2 epoch=1 isr=2\n");
            }
        }
        history.append("nemesis: kill f1 witness gone\nnemesis: kill f1 end 1\n");
        return HistoryText.write(folder, history.toString());
    }

    @Test
    void aLossAmongThousandsFitsOnAPage() throws IOException {
        HistorySlice slice = Slicer.cut(
                largeWithALoss(), Requirements.DEFAULT, new FindingChoice.Named(AnomalyKind.LOST_WRITE, 1), slice());

        assertTrue(slice.verdict().events() < 30, slice.verdict()::toPrettyJson);
        assertEquals(1, slice.verdict().count(AnomalyKind.LOST_WRITE, AnomalyClass.VIOLATION));
        assertEquals(1, slice.verdict().faults().size());
        String text = Files.readString(slice());
        assertTrue(text.contains("\"epoch\":1"), text);
        assertTrue(text.contains("[2344,102344],[2346,102346]"), text);
        assertTrue(text.contains("\"slice\":{\"of\""), text);
        assertFalse(text.contains("[\"send\",\"a\",104000]"), text);
    }

    @Test
    void canBeSlicedAgain() throws IOException {
        Slicer.cut(largeWithALoss(), Requirements.DEFAULT, new FindingChoice.Named(AnomalyKind.LOST_WRITE, 1), slice());
        Path again = folder.resolve("again.jsonl.zst");

        HistorySlice slice = Slicer.cut(slice(), Requirements.DEFAULT, new FindingChoice.Around(4739), again);

        assertEquals(2_345, slice.reproduced().example().offset().orElseThrow());
    }

    @Test
    void rejectsAMissingFindingAndListsTheExistingOnes() {
        Path file = largeWithALoss();

        SliceException event = assertThrows(
                SliceException.class,
                () -> Slicer.cut(file, Requirements.DEFAULT, new FindingChoice.Around(3), slice()));
        assertTrue(event.getMessage().contains("refers to event 3; it has 1 lost-write"), event.getMessage());
        SliceException second = assertThrows(
                SliceException.class,
                () -> Slicer.cut(
                        file, Requirements.DEFAULT, new FindingChoice.Named(AnomalyKind.LOST_WRITE, 2), slice()));
        assertTrue(second.getMessage().contains("has only 1 lost-write"), second.getMessage());
        assertTrue(second.noSuchFinding());
    }
}
