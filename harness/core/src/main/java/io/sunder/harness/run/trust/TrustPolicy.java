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
 * user's consent, wherever it is. A {@linkplain Privilege.Kind#CHANGE change} of what others may use always needs the
 * consent, and a file to which the user can give it.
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
        if (!Files.isRegularFile(Path.of(source)) && hasChanges(privileges)) {
            throw new ScenarioException(
                    source,
                    "would change what its run has not created:\n" + list
                            + "\nNothing was run. Only a file of your own may do that. To get one, run 'sunder run "
                            + source + " --print > my.yaml'; that file then needs --trust");
        }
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

    /** Returns whether a scenario would change topics or groups that its run has not created. */
    public static boolean hasChanges(List<Privilege> privileges) {
        return privileges.stream().anyMatch(one -> one.kind() == Privilege.Kind.CHANGE);
    }

    /**
     * Returns whether a scenario has privileges that neither the library, nor a seal, nor an earlier consent covers.
     */
    public boolean needsConsent(String source, String text, List<Privilege> privileges) {
        if (privileges.isEmpty()) {
            return false;
        }
        Path file = Path.of(source);
        if (!Files.isRegularFile(file)) {
            return hasChanges(privileges) || !ScenarioLibrary.text(source).equals(Optional.of(text));
        }
        return (hasChanges(privileges) || !seal.isOwn(file, text, usesOwnDirectory(file, privileges)))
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
