package io.sunder.extension.hunt;

import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.error.RunException;
import io.sunder.harness.run.directory.RunDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * What earlier invocations of a hunt have left: episodes that ended in a harness error, and findings whose report or
 * shrinking was interrupted. Each is handed to one job. Thread-safe.
 */
final class UnfinishedWork {
    /** The file in a finding's directory that exists until the hunt has finished with the finding. */
    static final String MARKER = "unfinished.txt";

    private final Set<Long> failed;
    private final Queue<Long> reruns;
    private final Queue<RunSummary> findings;

    UnfinishedWork(List<RunSummary> earlier, RunStore store) {
        failed = earlier.stream()
                .filter(result -> !result.hasVerdict())
                .map(result -> result.key().seed())
                .collect(Collectors.toUnmodifiableSet());
        reruns = new ConcurrentLinkedQueue<>(failed.stream().sorted().toList());
        findings = new ConcurrentLinkedQueue<>(earlier.stream()
                .filter(UnfinishedWork::isMarked)
                .map(store::adopt)
                .filter(UnfinishedWork::isMarked)
                .toList());
    }

    /** Returns the number of the next episode to run again. */
    Optional<Integer> nextRerun() {
        return Optional.ofNullable(reruns.poll()).map(Math::toIntExact);
    }

    /** Returns whether an episode has ended in a harness error in an earlier invocation. */
    boolean isRerun(long episode) {
        return failed.contains(episode);
    }

    Optional<RunSummary> nextFinding() {
        return Optional.ofNullable(findings.poll());
    }

    /** Marks a finding as unfinished. This must precede the saving of its result. */
    static void begin(RunSummary finding) {
        marker(finding)
                .ifPresent(file -> RunDirectory.write(
                        file, "The hunt has not finished with this finding. It continues when it is resumed.\n"));
    }

    static void end(RunSummary finding) {
        marker(finding)
                .ifPresent(file -> RunException.wrapIo(file + " cannot be deleted", () -> Files.deleteIfExists(file)));
    }

    private static boolean isMarked(RunSummary result) {
        return marker(result).filter(Files::exists).isPresent();
    }

    private static Optional<Path> marker(RunSummary result) {
        return result.directory().map(run -> run.path().resolve(MARKER));
    }
}
