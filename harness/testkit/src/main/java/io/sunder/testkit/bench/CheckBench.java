package io.sunder.testkit.bench;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.convert.HistoryExport;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryRecorder;
import io.sunder.histories.history.HistorySource;
import io.sunder.histories.history.PolledRecords;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/**
 * How fast a history is checked, and in how much memory: whole processes, from the start of the JVM to its end, in turns
 * with a bare pass of the JSON parser over the same file, and with a check of the same history in EDN, in JVMs of the same
 * settings. The medians of some rounds are compared, since whatever else the machine does hits all alike.
 */
public final class CheckBench {
    private CheckBench() {}

    /**
     * What to measure.
     *
     * @param folder where the histories are written
     * @param events how many events each of them has, about
     * @param heap the heap of each JVM, as {@code -Xmx} takes it, for instance {@code 512m}
     * @param rounds how often each pass is measured
     * @param keep whether the histories stay, else they are deleted
     */
    public record Settings(Path folder, List<Long> events, String heap, int rounds, boolean keep) {
        public Settings {
            events = List.copyOf(events);
            if (!heap.matches("\\d+[kmgKMG]?")) {
                throw new IllegalArgumentException("a heap is a size such as 512m or 4g, found " + heap);
            }
            if (rounds < 1 || events.isEmpty() || events.stream().anyMatch(count -> count < 1)) {
                throw new IllegalArgumentException("at least one round and one event are needed");
            }
        }
    }

    /** One pass: its wall time, its CPU time, and the largest resident set. */
    private record Figures(Duration wall, Duration cpu, long count, long peakKilobytes) {}

    /** Runs the benchmark and prints a line for each size and pass. */
    public static void run(Settings settings, PrintStream out) throws IOException, InterruptedException {
        out.printf(
                Locale.ROOT,
                "%-12s %11s %9s %8s %8s %12s %9s   (heap %s, median of %d)%n",
                "pass",
                "events",
                "MB",
                "wall s",
                "CPU s",
                "events/s",
                "peak MB",
                settings.heap(),
                settings.rounds());
        for (long events : settings.events()) {
            Path file = settings.folder().resolve("check-bench-" + events + ".jsonl");
            Path edn = settings.folder().resolve("check-bench-" + events + ".edn");
            try {
                if (!Files.exists(file)) {
                    BenchHistory.write(file, events);
                }
                if (!Files.exists(edn)) {
                    try (Writer text = Files.newBufferedWriter(edn)) {
                        HistoryExport.export(HistorySource.of(file), ExportFormat.EDN, text);
                    }
                }
                measure(file, edn, settings, out);
            } finally {
                if (!settings.keep()) {
                    Files.deleteIfExists(file);
                    Files.deleteIfExists(edn);
                }
            }
        }
    }

    private static void measure(Path file, Path edn, Settings settings, PrintStream out)
            throws IOException, InterruptedException {
        List<Figures> checks = new ArrayList<>();
        List<Figures> parses = new ArrayList<>();
        List<Figures> ednChecks = new ArrayList<>();
        for (int round = 0; round < settings.rounds(); round++) {
            parses.add(pass("parse", file, settings));
            checks.add(pass("check", file, settings));
            ednChecks.add(pass("check", edn, settings));
        }
        long events = checks.get(0).count();
        double megabytes = Files.size(file) / 1e6;
        Figures check = median(checks);
        Figures parse = median(parses);
        Figures ednCheck = median(ednChecks);
        line(out, "check", events, megabytes, check);
        line(out, "check EDN", events, Files.size(edn) / 1e6, ednCheck);
        line(out, "bare parse", events, megabytes, parse);
        out.printf(
                Locale.ROOT,
                "%-12s the check takes %.2f times the wall time and %.2f times the CPU time of the bare parse%n",
                "",
                ratio(check.wall(), parse.wall()),
                ratio(check.cpu(), parse.cpu()));
        out.printf(
                Locale.ROOT,
                "%-12s in EDN it takes %.2f times the wall time and %.2f times the CPU time of JSON Lines%n",
                "",
                ratio(ednCheck.wall(), check.wall()),
                ratio(ednCheck.cpu(), check.cpu()));
    }

    private static double ratio(Duration one, Duration other) {
        return (double) one.toNanos() / other.toNanos();
    }

    /** The middle one by wall time, with the largest memory of all. */
    private static Figures median(List<Figures> all) {
        List<Figures> sorted = new ArrayList<>(all);
        sorted.sort((a, b) -> a.wall().compareTo(b.wall()));
        Figures middle = sorted.get(sorted.size() / 2);
        long peak = all.stream().mapToLong(Figures::peakKilobytes).max().orElse(-1);
        return new Figures(middle.wall(), middle.cpu(), middle.count(), peak);
    }

    private static void line(PrintStream out, String what, long events, double megabytes, Figures figures) {
        double seconds = figures.wall().toNanos() / 1e9;
        out.printf(
                Locale.ROOT,
                "%-12s %,11d %,9.0f %8.2f %8.2f %,12.0f %,9d%n",
                what,
                events,
                megabytes,
                seconds,
                figures.cpu().toNanos() / 1e9,
                events / seconds,
                figures.peakKilobytes() / 1_000);
    }

    private static Figures pass(String what, Path file, Settings settings) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + settings.heap(),
                "-XX:+UseParallelGC",
                "-cp",
                System.getProperty("java.class.path"),
                MeasuredPass.class.getName(),
                what,
                file.toString());
        long began = System.nanoTime();
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String[] printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .strip()
                .split(" ", -1);
        int code = process.waitFor();
        Duration wall = Duration.ofNanos(System.nanoTime() - began);
        if (code != 0 || printed.length != 3) {
            throw new IOException("the measured " + what + " of " + file + " ended with exit code " + code);
        }
        return new Figures(
                wall,
                Duration.ofMillis(Long.parseLong(printed[2])),
                Long.parseLong(printed[0]),
                Long.parseLong(printed[1]));
    }

    /** What {@link CheckBench} measures, in a JVM of its own: one pass over one file, of which it prints the figures. */
    static final class MeasuredPass {
        private static final Path STATUS = Path.of("/proc/self/status");
        private static final String PEAK = "VmHWM:";

        private MeasuredPass() {}

        /** Arguments: {@code check} or {@code parse}, and a file. Prints events or tokens, peak RSS in kB, CPU time in ms. */
        public static void main(String[] args) throws IOException {
            Path file = Path.of(args[1]);
            long count = args[0].equals("check") ? check(file) : parse(file);
            long cpuMs = ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .orElse(Duration.ZERO)
                    .toMillis();
            System.out.println(count + " " + peakKilobytes().orElse(-1L) + " " + cpuMs);
        }

        private static long check(Path file) {
            Verdict verdict = HistoryCheck.check(file);
            if (!verdict.outcome().json().equals("valid")) {
                throw new IllegalStateException("the benchmark's history must be valid: " + verdict.toJson());
            }
            return verdict.events();
        }

        /** What no checker that parses JSON with Jackson can beat: every token, nothing else. */
        static long parse(Path file) throws IOException {
            long tokens = 0;
            try (InputStream in = Files.newInputStream(file);
                    JsonParser parser = new JsonMapper().createParser(in)) {
                while (parser.nextToken() != null) {
                    tokens++;
                }
            }
            return tokens;
        }

        /** The process's largest resident set so far; nothing where there is no /proc. */
        private static Optional<Long> peakKilobytes() throws IOException {
            if (!Files.isReadable(STATUS)) {
                return Optional.empty();
            }
            return Files.readAllLines(STATUS).stream()
                    .filter(line -> line.startsWith(PEAK))
                    .map(line -> Long.valueOf(line.replaceAll("\\D+", "")))
                    .findFirst();
        }
    }

    /**
     * A valid history of about as many events as one likes: sends to four keys; three readers poll every record, forty to a
     * poll, and a final read reads them all. Of eleven events ten belong to sends, so nothing is cheap for the checker.
     */
    public static final class BenchHistory {
        private static final int KEYS = 4;
        private static final int READERS = 3;
        private static final int BATCH = 10 * KEYS;
        private static final int POLLER = 100;
        private static final long NANOS_PER_EVENT = 20_000;

        private BenchHistory() {}

        /** Writes a history of at least as many events, and not many more. */
        public static void write(Path file, long events) {
            long perBatch = 2L * BATCH + 2L * READERS + 2;
            long sends = (events / perBatch + 1) * BATCH;
            HistoryHeader header = new HistoryHeader(
                    "bench", 1, "none", Contract.strictest(), Optional.empty(), List.of(), Expectations.none());
            long[] clock = {0};
            try (HistoryRecorder recorder = HistoryRecorder.create(file, header, () -> clock[0] += NANOS_PER_EVENT)) {
                PolledRecords records = new PolledRecords();
                for (long i = 0; i < sends; i++) {
                    int producer = (int) (i % KEYS);
                    String key = "orders-" + producer;
                    recorder.invokeSend(producer, key, i);
                    recorder.completeSend(EventType.OK, producer, key, i / KEYS, i, null);
                    if ((i + 1) % BATCH == 0) {
                        for (int reader = 0; reader < READERS; reader++) {
                            poll(recorder, records, POLLER + reader, i);
                        }
                    }
                }
                finalRead(recorder, records, sends);
            }
        }

        /** A poll of the last batch of values up to one. */
        private static void poll(HistoryRecorder recorder, PolledRecords records, int process, long last) {
            records.clear();
            for (int k = 0; k < KEYS; k++) {
                for (long i = last - BATCH + 1 + k; i <= last; i += KEYS) {
                    records.add("orders-" + i % KEYS, i / KEYS, i);
                }
            }
            recorder.invokePoll(process);
            recorder.okPoll(process, records);
        }

        private static void finalRead(HistoryRecorder recorder, PolledRecords records, long sends) {
            int process = POLLER + READERS;
            List<String> keys = List.of("orders-0", "orders-1", "orders-2", "orders-3");
            long end = sends / KEYS;
            recorder.invokeEndOffsets(process, keys);
            recorder.okEndOffsets(process, Map.of("orders-0", end, "orders-1", end, "orders-2", end, "orders-3", end));
            recorder.assign(EventType.INVOKE, process, keys, true, null);
            recorder.assign(EventType.OK, process, keys, true, null);
            for (long last = BATCH - 1; last < sends; last += BATCH) {
                poll(recorder, records, process, last);
            }
        }
    }
}
