package io.sunder.harness.report;

import io.sunder.harness.runner.replay.Confirmation;
import io.sunder.harness.runner.replay.ReplayComparison;
import io.sunder.harness.runner.replay.SimulationRecord;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.verdict.Printable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the terminal and the HTML report say about a simulated run.
 *
 * @param identity the seed, the trace hash and the network latency
 * @param builds the builds for which the seed holds
 * @param replay the result of the automatic replay; empty if there was none
 * @param diverged whether there was an automatic replay, and it was not exact
 * @param confirmation whether the finding has shown on real nodes; empty if the run has no finding
 */
public record SimulationSummary(
        String identity, String builds, List<String> replay, boolean diverged, List<String> confirmation) {
    /** Returns the summary of a run directory, or empty if the run was not simulated. A damaged file is named in it. */
    public static Optional<SimulationSummary> of(Path run, boolean hasFinding) {
        try {
            Optional<SimulationRecord> record = SimulationRecord.read(run);
            return record.isEmpty() ? Optional.empty() : Optional.of(of(record.get(), run, hasFinding));
        } catch (IOException e) {
            return Optional.of(new SimulationSummary(IoReason.of(e), "unknown", List.of(), false, List.of()));
        }
    }

    private static SimulationSummary of(SimulationRecord record, Path run, boolean hasFinding) throws IOException {
        Optional<ReplayComparison> replay = ReplayComparison.read(run);
        return new SimulationSummary(
                String.format(
                        Locale.ROOT,
                        "seed %d, trace hash %s, network latency %.1f ms",
                        record.seed(),
                        record.totals().traceHash(),
                        record.totals().latencyMicros() / 1e3),
                record.builds().entrySet().stream()
                        .map(build -> build.getKey() + " " + build.getValue())
                        .collect(Collectors.joining(", ")),
                replay.map(ReplayComparison::lines).orElse(List.of()),
                replay.filter(comparison -> !comparison.exact()).isPresent(),
                hasFinding ? Confirmation.read(run).lines() : List.of());
    }

    /** Returns the lines about a finding for the terminal. */
    public List<String> lines() {
        return Stream.concat(labelled("replayed", replay).stream(), labelled("real nodes", confirmation).stream())
                .toList();
    }

    /** Indents lines for the terminal, and puts a label in front of the first. */
    public static List<String> labelled(String label, List<String> lines) {
        return IntStream.range(0, lines.size())
                .mapToObj(index -> String.format(
                        Locale.ROOT, "%-10s %s", index == 0 ? label : "", Printable.line(lines.get(index))))
                .toList();
    }
}
