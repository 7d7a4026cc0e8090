package io.sunder.extension.simulation.runtime;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * What one simulation needs from its worker. All paths are absolute.
 *
 * @param debuggerPort the loopback port on which the command waits for a debugger
 * @param inputs the files and directories that the worker reads
 * @param skipped selects directories among the inputs that it does not need
 * @param history the history that it writes, in the run directory
 */
public record WorkerTask(
        List<String> command, OptionalInt debuggerPort, List<Path> inputs, Predicate<Path> skipped, Path history) {

    /** A terminal sends these signals to all its processes, but the harness decides when a worker ends. */
    private static final List<String> IGNORE_TERMINAL_SIGNALS =
            List.of("/bin/sh", "-c", "trap '' INT HUP QUIT; exec \"$@\"", "sunder-worker");

    /** An option that is followed by the worker's working directory. Its private directory is then descriptor 9. */
    static final String IN_DIRECTORY = "-D" + WorkerLoop.DIRECTORY_PROPERTY + "=";

    /** Every JVM reads these variables. Options that are meant for the harness must not reach a worker. */
    static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** Returns the directory of the simulated application, if there is one. */
    Optional<String> applicationDirectory() {
        return command.stream()
                .filter(option -> option.startsWith(IN_DIRECTORY))
                .map(option -> option.substring(IN_DIRECTORY.length()))
                .findFirst();
    }

    /** Returns the complete command for a process that starts in the worker's private directory. */
    List<String> commandIn(String privateDirectory) {
        List<String> all = new ArrayList<>(IGNORE_TERMINAL_SIGNALS);
        applicationDirectory()
                .ifPresent(directory ->
                        all.addAll(List.of("/bin/sh", "-c", "exec 9<. && cd \"$0\" && exec \"$@\"", directory)));
        all.addAll(List.of(command.get(0), "-Djava.io.tmpdir=" + privateDirectory));
        all.addAll(command.subList(1, command.size()));
        return all;
    }
}
