package io.sunder.harness.fault;

import io.sunder.harness.broker.BootstrapTarget;
import io.sunder.harness.broker.Target;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.histories.verdict.Printable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Something that a scenario does with the user's rights, beyond starting released brokers and clients inside its run
 * directory. {@code Privileges} finds them.
 *
 * @param origin the place in the scenario, such as {@code fault f1}. A fault names only the place within itself, or
 *     none.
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
        /** An existing cluster or proxy, which the run uses. */
        SERVER,
        /** A change of a topic or a group in an existing cluster, which the run may not have created. */
        CHANGE
    }

    /** Returns the privileges of Kafka settings, with secrets masked. */
    public static List<Privilege> ofSettings(String origin, Map<String, String> settings) {
        return new TreeMap<>(settings)
                .entrySet().stream()
                        .filter(one -> !InertSettings.isInert(one.getKey(), one.getValue()))
                        .map(one -> ofSetting(origin, one.getKey(), one.getValue()))
                        .toList();
    }

    /**
     * Returns the privilege of a setting or variable. What looks like a secret may be code, so its masking is pointed
     * out.
     */
    public static Privilege ofSetting(String origin, String name, String value) {
        String shown = SecretSettings.maskedValue(name, value);
        return new Privilege(
                Kind.SETTING,
                origin,
                name + "=" + shown
                        + (value.equals(shown) ? "" : " (the hidden part may be code; read it in the file)"));
    }

    /** Returns the privilege of a target, unless it is a release. Opens no file. */
    public static Optional<Privilege> ofTarget(String origin, String target) {
        Kind kind = target.startsWith(BootstrapTarget.PREFIX) ? Kind.SERVER : Kind.PROGRAM;
        return Target.isReleased(target) ? Optional.empty() : Optional.of(new Privilege(kind, origin, target));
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
