package io.sunder.testkit.bench;

import io.sunder.harness.cli.SampleHistory;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.convert.HistoryExport;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.read.HistorySource;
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
import java.util.Optional;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/**
 * Measures the time and memory needed to check a history, from JVM start to exit. The check alternates with two
 * baselines in JVMs with the same settings: tokenizing the same file with the JSON parser, and checking the same
 * history in EDN. Medians over several rounds are compared, so that other load affects all alike.
 */
public final class CheckBench {
    private CheckBench() {}

    /**
     * The benchmark's parameters.
     *
     * @param scratch the directory for the histories
     * @param events the approximate number of events of each history
     * @param heap the {@code -Xmx} value of each JVM, such as {@code 512m}
     * @param rounds the number of measurements per pass
     * @param keep whether to keep the histories afterwards
     */
    public record Settings(Path scratch, List<Long> events, String heap, int rounds, boolean keep) {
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

    /** The wall time, CPU time and peak resident set size of one pass. */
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
            Path file = settings.scratch().resolve("check-bench-" + events + ".jsonl");
            Path edn = settings.scratch().resolve("check-bench-" + events + ".edn");
            try {
                if (!Files.exists(file)) {
                    SampleHistory.write(file, events);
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

    /** Returns the pass with the median wall time, combined with the peak memory of all passes. */
    private static Figures median(List<Figures> all) {
        List<Figures> sorted = new ArrayList<>(all);
        sorted.sort((a, b) -> a.wall().compareTo(b.wall()));
        Figures middle = sorted.get(sorted.size() / 2);
        long peak = all.stream().mapToLong(Figures::peakKilobytes).max().orElse(-1);
        return new Figures(middle.wall(), middle.cpu(), middle.count(), peak);
    }

    private static void line(PrintStream out, String mode, long events, double megabytes, Figures figures) {
        double seconds = figures.wall().toNanos() / 1e9;
        out.printf(
                Locale.ROOT,
                "%-12s %,11d %,9.0f %8.2f %8.2f %,12.0f %,9d%n",
                mode,
                events,
                megabytes,
                seconds,
                figures.cpu().toNanos() / 1e9,
                events / seconds,
                figures.peakKilobytes() / 1_000);
    }

    private static Figures pass(String mode, Path file, Settings settings) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + settings.heap(),
                "-XX:+UseParallelGC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                MeasuredPass.class.getName(),
                mode,
                file.toString());
        long startNanos = System.nanoTime();
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String[] printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .strip()
                .split(" ", -1);
        int code = process.waitFor();
        Duration wall = Duration.ofNanos(System.nanoTime() - startNanos);
        if (code != 0 || printed.length != 3) {
            throw new IOException("the measured " + mode + " of " + file + " exited with code " + code);
        }
        return new Figures(
                wall,
                Duration.ofMillis(Long.parseLong(printed[2])),
                Long.parseLong(printed[0]),
                Long.parseLong(printed[1]));
    }

    /** The main class of the measured JVM. Makes one pass over one file and prints its measurements. */
    static final class MeasuredPass {
        private static final Path STATUS = Path.of("/proc/self/status");
        private static final String PEAK = "VmHWM:";

        private MeasuredPass() {}

        /**
         * Arguments: {@code check} or {@code parse}, and a file. Prints events or tokens, peak RSS in kB, CPU time in
         * ms.
         */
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

        /** Only tokenizes the file, which is a lower bound for any checker that parses JSON with Jackson. */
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

        /** Returns the peak resident set size of this process, or empty on systems without /proc. */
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
}
