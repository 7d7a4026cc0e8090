package io.sunder.harness.run.trust;

import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.histories.verdict.Printable;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides whether a scenario file may run. Nothing in a file or its directory shows whether the user wrote it or
 * downloaded it. So a file that has a {@link Privilege} runs only if it has this user's {@link Seal}, or with the
 * user's consent, wherever it is.
 *
 * @param trusted whether the user gives consent now, with {@code --trust}
 * @param notices receives the list of privileges that are granted only because of {@code trusted}
 */
public record TrustPolicy(Seal seal, boolean trusted, Consumer<String> notices) {
    /** Returns the policy without {@code --trust}. */
    public static TrustPolicy strict() {
        return new TrustPolicy(Seal.ofThisUser(), false, notice -> {});
    }

    /**
     * Checks a scenario, and remembers the consent if it is given now.
     *
     * @param source its file, or its name in the library
     * @param text the content from which the privileges were determined
     * @throws ScenarioException with the list of privileges, if the scenario may not run
     */
    public void require(String source, String text, List<Privilege> privileges) {
        if (!needsConsent(source, text, privileges)) {
            return;
        }
        String list = Privilege.describe(privileges);
        if (!trusted) {
            throw new ScenarioException(
                    source,
                    "needs your consent. With your rights, it would use:\n" + list
                            + "\nNothing was run. If you trust all of these, repeat the command with --trust."
                            + " Sunder remembers that until the file changes");
        }
        // Secrets are masked here, unlike in the refusal, because this notice is in the log of every nightly job.
        notices.accept("trusting  " + Printable.line(source) + ", which uses:\n" + SecretSettings.maskedText(list));
        seal.rememberConsent(Path.of(source), withPrograms(text, privileges));
    }

    /** Returns whether a scenario has privileges, and is neither in the library, nor sealed, nor accepted earlier. */
    public boolean needsConsent(String source, String text, List<Privilege> privileges) {
        if (privileges.isEmpty()) {
            return false;
        }
        Path file = Path.of(source);
        if (!Files.isRegularFile(file)) {
            return !ScenarioLibrary.text(source).equals(Optional.of(text));
        }
        return !seal.isOwn(file, text, usesOwnDirectory(file, privileges))
                && !seal.hasConsent(file, withPrograms(text, privileges));
    }

    /**
     * Returns whether a program is in the scenario's own directory, as for an application without a {@code directory}.
     */
    private static boolean usesOwnDirectory(Path file, List<Privilege> privileges) {
        String directory = file.toAbsolutePath().resolveSibling("").normalize().toString();
        return programs(privileges).anyMatch(program -> program.startsWith(directory));
    }

    /**
     * Returns the content to which a consent applies: the scenario's text, its privileges, which may depend on
     * overrides, and the content of each program that is a file, such as a target file.
     */
    private static String withPrograms(String text, List<Privilege> privileges) {
        StringBuilder all = new StringBuilder(text);
        privileges.forEach(privilege -> all.append('\0').append(privilege));
        for (File program :
                programs(privileges).map(File::new).filter(File::isFile).toList()) {
            byte[] content =
                    RunException.wrapIo(program + " cannot be read", () -> Files.readAllBytes(program.toPath()));
            all.append('\0').append(Base64.getEncoder().encodeToString(content));
        }
        return all.toString();
    }

    private static Stream<String> programs(List<Privilege> privileges) {
        return privileges.stream()
                .filter(one -> one.kind() == Privilege.Kind.PROGRAM)
                .map(Privilege::detail);
    }
}
