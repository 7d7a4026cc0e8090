package io.sunder.harness.run.trust;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.verdict.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides whether a scenario from a directory of results may run. Such a directory looks like data, and is often
 * downloaded. Its scenario runs only if it has no {@link Privilege}, if it has this user's {@link Seal}, or if the
 * user trusts it explicitly.
 *
 * @param trusted whether the user has given {@code --trust}
 * @param notices receives the list of privileges that are granted only because of {@code trusted}
 */
public record TrustPolicy(Seal seal, boolean trusted, Consumer<String> notices) {
    /** The scenario files that Sunder writes. */
    private static final Set<String> GENERATED = Set.of("scenario.yaml", "schedule.yaml", "shrunk.yaml");

    /** Files that only a directory of results has. */
    private static final List<String> RUN_FILES =
            List.of("history.jsonl.zst", "verdict.json", "shard.json", "hunt.json", "merged.json", "settings.tsv");

    /** Files that identify a directory of results only together with a {@link #GENERATED} scenario. */
    private static final List<String> OTHER_RESULT_FILES = List.of(
            "schedule.yaml",
            "sunder.log",
            "report.html",
            "results.jsonl",
            "task.txt",
            "summary.md",
            "history.jsonl",
            Seal.FILE);

    /** Returns the policy without {@code --trust}. */
    public static TrustPolicy strict() {
        return new TrustPolicy(Seal.ofThisUser(), false, notice -> {});
    }

    /**
     * Checks a file that Sunder is supposed to have written.
     *
     * @param text the content from which the privileges were determined
     * @throws ScenarioException with the list of privileges, if the scenario may not run
     */
    public void require(Path file, String text, List<Privilege> privileges) {
        if (privileges.isEmpty() || seal.isOwn(file, text)) {
            return;
        }
        String list = Privilege.describe(privileges);
        if (!trusted) {
            throw new ScenarioException(
                    file.toString(),
                    "was not written by your Sunder on this machine, or has been edited or moved since."
                            + " With your rights, it would use:\n" + list
                            + "\nNothing was run. If you trust all of these, repeat the command with --trust");
        }
        notices.accept("trusting  " + Printable.line(file.toString()) + ", which uses:\n" + list);
    }

    /**
     * Returns whether a scenario file is part of the results of a run, shrink, campaign or hunt. Any other scenario
     * file is the user's own program.
     */
    public static boolean isResult(Path file) {
        try {
            Path absolute = file.toAbsolutePath();
            return Files.isRegularFile(file) && (isAmongResults(absolute) || isAmongResults(absolute.toRealPath()));
        } catch (IOException e) {
            return true;
        }
    }

    private static boolean isAmongResults(Path file) {
        String name = String.valueOf(file.getFileName());
        String directory = String.valueOf(file.normalize().resolveSibling("").getFileName());
        return RunDirectory.isName(directory)
                || (directory + "/" + name).startsWith("crash-points/window-")
                || Stream.concat(
                                RUN_FILES.stream(),
                                GENERATED.contains(name) ? OTHER_RESULT_FILES.stream() : Stream.empty())
                        .filter(sibling -> !sibling.equals(name))
                        .anyMatch(sibling -> Files.exists(file.resolveSibling(sibling), LinkOption.NOFOLLOW_LINKS));
    }
}
