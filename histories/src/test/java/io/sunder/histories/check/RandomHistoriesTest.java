package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.notation.SimulatedLog;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded histories of a correct system are valid, and become invalid after one mutation. */
@Tag("ci")
class RandomHistoriesTest {
    private static final int SEEDS = Integer.getInteger("sunder.random.seeds", 15);
    private static final Pattern ACKED = Pattern.compile("(\\d+): ok (\\d+)");
    private static final Pattern PAIR = Pattern.compile(" (\\d+)=(\\d+)");

    @TempDir
    Path directory;

    private Verdict verdict(List<String> lines) {
        return HistoryCheck.check(HistoryText.write(directory, String.join("\n", lines)));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1000, 2000})
    void historiesOfACorrectSystemAreValid(long first) {
        for (long seed = first; seed < first + SEEDS; seed++) {
            Verdict verdict = verdict(SimulatedLog.draw(seed));
            String context = "seed " + seed + ": ";
            assertEquals("valid", HistoryCases.summary(verdict), () -> context + verdict.toPrettyJson());
        }
    }

    /** A mutation of a history, and the anomalies of which one must be reported as a violation. */
    enum Mutation {
        LOSE_A_RECORD(AnomalyKind.LOST_WRITE),
        HIDE_FROM_FINAL_READ(AnomalyKind.VANISHED_READ),
        READ_UNSENT_VALUE(AnomalyKind.PHANTOM),
        SWAP_WITHIN_A_POLL(AnomalyKind.INT_NONMONOTONIC_POLL),
        POLL_AGAIN(AnomalyKind.NONMONOTONIC_POLL),
        SECOND_COPY(AnomalyKind.DUPLICATE),
        OTHER_VALUE(AnomalyKind.INCONSISTENT_OFFSETS, AnomalyKind.VANISHED_READ),
        FAIL_ACKNOWLEDGED_SEND(AnomalyKind.G1A),
        SMALLER_END_OFFSET(AnomalyKind.END_OFFSET_REGRESSION, AnomalyKind.STALE_END_OFFSET);

        private final AnomalyKind expected;
        private final AnomalyKind orElse;

        Mutation(AnomalyKind expected) {
            this(expected, expected);
        }

        Mutation(AnomalyKind expected, AnomalyKind orElse) {
            this.expected = expected;
            this.orElse = orElse;
        }

        boolean foundIn(Verdict verdict) {
            return verdict.count(expected, AnomalyClass.VIOLATION) > 0
                    || verdict.count(orElse, AnomalyClass.VIOLATION) > 0;
        }
    }

    @ParameterizedTest
    @EnumSource(Mutation.class)
    void mutationIsDetected(Mutation mutation) {
        int applied = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            List<String> lines = new ArrayList<>(SimulatedLog.draw(seed));
            if (apply(mutation, lines, new Random(seed))) {
                applied++;
                Verdict verdict = verdict(lines);
                String context = mutation + ", seed " + seed + ": ";
                assertEquals("invalid", verdict.outcome().json(), () -> context + verdict.toPrettyJson());
                assertTrue(mutation.foundIn(verdict), () -> context + HistoryCases.summary(verdict));
            }
        }
        assertTrue(applied > SEEDS / 2, mutation + " could be applied to " + applied + " histories only");
    }

    private static boolean apply(Mutation mutation, List<String> lines, Random random) {
        return switch (mutation) {
            case LOSE_A_RECORD -> edit(lines, random, 0, true, pair -> "");
            case HIDE_FROM_FINAL_READ -> edit(lines, random, lastAssignment(lines), false, pair -> "");
            case READ_UNSENT_VALUE ->
                edit(lines, random, lastAssignment(lines), false, pair -> pair.replaceAll("=.*", "=99999"));
            case SWAP_WITHIN_A_POLL -> replaceFirst(lines, " (\\d+=\\d+) (\\d+=\\d+)", " $2 $1");
            case POLL_AGAIN -> pollAgain(lines);
            case SECOND_COPY -> secondCopy(lines);
            case OTHER_VALUE -> otherValue(lines);
            case FAIL_ACKNOWLEDGED_SEND -> failAcknowledgedSend(lines);
            case SMALLER_END_OFFSET -> smallerEndOffset(lines);
        };
    }

    private interface Edit {
        String of(String pair);
    }

    /** Edits one acknowledged record in the middle of partition a, in all reads from a given line. */
    private static boolean edit(List<String> lines, Random random, int from, boolean unreadElsewhere, Edit edit) {
        Map<Long, String> acked = ackedOfA(lines);
        List<Long> offsets = new ArrayList<>(acked.keySet());
        if (offsets.size() < 3) {
            return false;
        }
        long offset = offsets.get(random.nextInt(offsets.size() - 1));
        String pair = " " + offset + "=" + acked.get(offset);
        boolean before = false;
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).contains(": read a ")) {
                int end = lines.get(i).indexOf(',') < 0
                        ? lines.get(i).length()
                        : lines.get(i).indexOf(',');
                String ofA = lines.get(i).substring(0, end) + " ";
                if (i < from) {
                    before |= ofA.contains(pair + " ");
                } else if (ofA.contains(pair + " ")) {
                    String edited = ofA.replace(pair + " ", edit.of(pair) + " ").stripTrailing();
                    lines.set(i, edited + lines.get(i).substring(end));
                }
            }
        }
        return unreadElsewhere || before;
    }

    /** Returns the acknowledged values of partition a, by offset. */
    private static Map<Long, String> ackedOfA(List<String> lines) {
        Map<String, String> open = new TreeMap<>();
        Map<Long, String> acked = new TreeMap<>();
        for (String line : lines) {
            String process = line.split(":", -1)[0];
            if (line.contains(": send ")) {
                open.put(process, line);
            }
            Matcher ok = ACKED.matcher(line);
            if (ok.matches() && open.getOrDefault(process, "").contains(" send a ")) {
                String send = open.get(process);
                acked.put(Long.parseLong(ok.group(2)), send.substring(send.lastIndexOf(' ') + 1));
            }
        }
        return acked;
    }

    private static int lastAssignment(List<String> lines) {
        return lines.indexOf("32: assign-beginning a b");
    }

    private static boolean replaceFirst(List<String> lines, String pattern, String replacement) {
        for (int i = 0; i < lines.size(); i++) {
            String edited = lines.get(i).replaceFirst(pattern, replacement);
            if (lines.get(i).contains(": read a ") && !edited.equals(lines.get(i))) {
                lines.set(i, edited);
                return true;
            }
        }
        return false;
    }

    private static boolean pollAgain(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).matches("\\d+: read a .*")) {
                lines.add(i + 1, lines.get(i));
                return true;
            }
        }
        return false;
    }

    private static boolean secondCopy(List<String> lines) {
        Map<Long, String> acked = ackedOfA(lines);
        String value = acked.values().iterator().next();
        lines.add("32: read a 5000=" + value);
        return true;
    }

    /** Makes the final read return another sent value at an offset that was read before. */
    private static boolean otherValue(List<String> lines) {
        for (int i = lastAssignment(lines); i < lines.size(); i++) {
            Matcher pair = PAIR.matcher(lines.get(i));
            if (lines.get(i).startsWith("32: read a ") && pair.find()) {
                lines.add(1, "900: send a 88888");
                lines.add(2, "900: info");
                String line = lines.get(i + 2);
                lines.set(i + 2, line.replaceFirst(pair.group() + "\\b", " " + pair.group(1) + "=88888"));
                return String.join("\n", lines.subList(0, i)).contains(pair.group() + " ");
            }
        }
        return false;
    }

    private static boolean failAcknowledgedSend(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            Matcher ok = ACKED.matcher(lines.get(i));
            if (ok.matches()) {
                lines.set(i, ok.group(1) + ": fail");
                return true;
            }
        }
        return false;
    }

    private static boolean smallerEndOffset(List<String> lines) {
        Pattern end = Pattern.compile("21: end a=(\\d+) b=(\\d+)");
        int seen = 0;
        for (int i = 0; i < lines.size(); i++) {
            Matcher found = end.matcher(lines.get(i));
            if (found.matches() && Long.parseLong(found.group(1)) > 1 && ++seen > 1) {
                lines.set(i, "21: end a=0 b=" + found.group(2));
                return true;
            }
        }
        return false;
    }
}
