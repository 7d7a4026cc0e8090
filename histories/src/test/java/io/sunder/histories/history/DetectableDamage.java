package io.sunder.histories.history;

import io.sunder.histories.Histories;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Seeded removal and damage that a reader can detect. None of it may turn an invalid or unknown verdict into valid. */
public final class DetectableDamage {
    private DetectableDamage() {}

    /** Produces the history to check. A {@link HistoryException} refuses the input, which is no pass. */
    public interface Input {
        Path history() throws IOException;
    }

    /** Counts the damaged inputs, and those that have passed, by kind of damage. */
    public static final class Tally {
        private final Map<String, Integer> passes = new TreeMap<>();
        private final List<String> examples = new ArrayList<>();
        private int inputs;

        /** Checks a damaged input. {@code origin} names the intact one. */
        public void check(String origin, String damage, Input input) throws IOException {
            inputs++;
            try {
                Verdict verdict = Histories.check(input.history());
                if (verdict.unknown().stream().anyMatch(why -> why.kind() == UnknownReason.Kind.CHECKER_CRASHED)) {
                    throw new AssertionError(origin + ", " + damage + ": " + verdict.toJson());
                } else if (verdict.outcome() == Verdict.Outcome.VALID && passes.merge(damage, 1, Integer::sum) == 1) {
                    examples.add(origin);
                }
            } catch (HistoryException refused) {
                // An error is as good as a verdict that is not valid.
            }
        }

        /** Fails if an input has passed, or if there were too few. */
        public void requireNoPass(int minInputs) {
            int passed = passes.values().stream().mapToInt(Integer::intValue).sum();
            String counts = passed + " of " + inputs + " damaged inputs are valid";
            System.out.println(counts);
            if (passed > 0 || inputs < minInputs) {
                throw new AssertionError(counts + ": " + passes + ", for example from " + examples);
            }
        }
    }

    /** Returns the uncompressed text of a file. */
    public static String text(Path file) throws IOException {
        try (InputStream in = HistorySource.of(file).content().bytes()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Removes up to four consecutive lines. The first two and the last stay, so that the indexes have a gap. */
    public static String withoutInnerLines(String text, SplittableRandom random) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        int from = random.nextInt(2, lines.size() - 1);
        lines.subList(from, Math.min(lines.size() - 1, from + random.nextInt(1, 5)))
                .clear();
        return String.join("\n", lines) + "\n";
    }

    /** Removes some of the last lines, and at least one. */
    public static String cutBetweenLines(String text, int maxLines, SplittableRandom random) {
        List<String> lines = text.lines().toList();
        int removed = random.nextInt(1, Math.min(maxLines, lines.size() - 1) + 1);
        return String.join("\n", lines.subList(0, lines.size() - removed)) + "\n";
    }

    /** Ends the text after the first character of a line, and before its last. */
    public static String cutInsideALine(String text, SplittableRandom random) {
        while (true) {
            int end = random.nextInt(1, text.length());
            if (text.charAt(end) != '\n' && text.charAt(end - 1) != '\n') {
                return text.substring(0, end);
            }
        }
    }

    /** Compresses a text, and cuts the stream. */
    public static byte[] cutInTransfer(String text, Compression compression, SplittableRandom random)
            throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = compression.compress(bytes)) {
            for (String line : text.split("(?<=\n)(?=.{0,40}[05])", -1)) {
                out.write(line.getBytes(StandardCharsets.UTF_8));
                out.flush(); // as a recorder does, so that a part of the stream can be read
            }
        }
        return Arrays.copyOf(bytes.toByteArray(), random.nextInt(bytes.size() / 2, bytes.size()));
    }

    /** Replaces one match of a pattern, if there is any. {@code $0} stands for the match. */
    public static Optional<String> replaceOne(String text, String regex, String replacement, SplittableRandom random) {
        List<MatchResult> matches =
                Pattern.compile(regex).matcher(text).results().toList();
        if (matches.isEmpty()) {
            return Optional.empty();
        }
        MatchResult match = matches.get(random.nextInt(matches.size()));
        return Optional.of(text.substring(0, match.start())
                + replacement.replace("$0", match.group())
                + text.substring(match.end()));
    }

    /** Returns a history in JSON Lines or EDN with each kind of damage that applies to it, by the name of the kind. */
    public static Map<String, byte[]> ofHistory(String text, SplittableRandom random) throws IOException {
        Map<String, String> damaged = new TreeMap<>();
        damaged.put("cut inside a line", cutInsideALine(text, random));
        if (text.lines().count() > 3) {
            damaged.put("lines removed", withoutInnerLines(text, random));
        }
        replaceOne(text, "(?<=\"type\":\"ok\",\"f\":\"poll\",\"value)|(?<=:type :ok, :f :poll, :value)", "s", random)
                .ifPresent(changed -> damaged.put("result misspelt", changed));
        replaceOne(text, "(?<=[\":](?:max-unavailable|max-stall))-ms|(?<=[\":]min-acknowledge)d", "", random)
                .ifPresent(changed -> damaged.put("limit misspelt", changed));
        replaceOne(text, "(?<=[\":](?:idempotence|min-insync-replicas|isolation|require))(?=\":| )", "s", random)
                .ifPresent(changed -> damaged.put("contract misspelt", changed));
        List<MatchResult> polls = Pattern.compile("\"process\":\\d+,(?=\"type\":\"ok\",\"f\":\"poll\")")
                .matcher(text)
                .results()
                .toList();
        if (!polls.isEmpty()) {
            String process = polls.get(random.nextInt(polls.size())).group();
            damaged.put("operation misspelt", text.replaceAll("(" + process + ".*?\"f\":\")poll", "$1pull"));
        }
        Map<String, byte[]> all = new TreeMap<>();
        damaged.forEach((kind, changed) -> all.put(kind, changed.getBytes(StandardCharsets.UTF_8)));
        all.put("gzip cut", cutInTransfer(text, Compression.GZIP, random));
        all.put("zstd cut", cutInTransfer(text, Compression.ZSTD, random));
        return all;
    }

    /** Checks copies of a recorded run in an empty folder, with damage to its trace and to the end of its history. */
    public static void checkRun(Path run, Path folder, SplittableRandom random, Tally tally) throws IOException {
        String name = String.valueOf(run.getFileName());
        String events = text(run.resolve("history.jsonl.zst"));
        Path history = Files.writeString(folder.resolve("history.jsonl"), events);
        Path trace = folder.resolve("trace.jsonl.zst");
        Files.deleteIfExists(trace);
        if (Files.exists(run.resolve(trace.getFileName()))) {
            byte[] entries = Files.readAllBytes(run.resolve(trace.getFileName()));
            tally.check(name, "trace removed", () -> history);
            Files.write(trace, Arrays.copyOf(entries, random.nextInt(entries.length)));
            tally.check(name, "trace cut", () -> history);
            byte[] flipped = entries.clone();
            flipped[random.nextInt(flipped.length)] ^= 0x10;
            Files.write(trace, flipped);
            tally.check(name, "trace corrupted", () -> history);
            Files.write(trace, entries);
        }
        Files.writeString(history, events.substring(events.indexOf('\n') + 1));
        tally.check(name, "header removed", () -> history);
        Files.writeString(history, events.replaceFirst("\n.*", ""));
        tally.check(name, "first event removed", () -> history);
        Files.writeString(history, cutBetweenLines(events, 200, random));
        tally.check(name, "cut between lines", () -> history);
        List<Map.Entry<String, byte[]>> kinds =
                List.copyOf(ofHistory(events, random).entrySet());
        Map.Entry<String, byte[]> damage = kinds.get(random.nextInt(kinds.size()));
        tally.check(name, damage.getKey(), () -> Files.write(history, damage.getValue()));
    }
}
