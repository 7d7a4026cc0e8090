package io.sunder.harness.run;

import io.sunder.histories.verdict.Printable;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Something that a scenario does with the user's rights, beyond starting released brokers and clients inside its run
 * directory. {@link Privileges} finds them.
 *
 * @param origin the place in the scenario, such as {@code fault f1}
 * @param detail the command, path, image, setting or address
 */
public record Privilege(Kind kind, String origin, String detail) {
    /** The ways in which a scenario reaches outside its run. */
    public enum Kind {
        /** A shell command. */
        COMMAND,
        /** An executable, a directory of jars, or a target file, which names programs. */
        PROGRAM,
        /** A container image. */
        IMAGE,
        /** A Kafka setting that may load a class, use a file or contact another system. */
        SETTING,
        /** An existing cluster or proxy, which the run changes. */
        SERVER
    }

    /** Returns an indented line for each privilege. The text cannot hide anything with control characters. */
    public static String describe(List<Privilege> privileges) {
        return privileges.stream()
                .map(one -> String.format(
                        Locale.ROOT, "  %-8s %s: %s", one.kind.name().toLowerCase(Locale.ROOT), one.origin, one.detail))
                .map(Printable::line)
                .collect(Collectors.joining("\n"));
    }
}
