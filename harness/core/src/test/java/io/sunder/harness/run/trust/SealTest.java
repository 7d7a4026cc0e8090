package io.sunder.harness.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.scenario.ScenarioLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SealTest {
    private static final String TEXT = "name: s\nworkload: {client: ./adapter}\n";
    private static final List<Privilege> COMMAND =
            List.of(new Privilege(Privilege.Kind.COMMAND, "client", "./adapter"));

    @TempDir
    private Path folder;

    private Path file;

    private Seal user(String name, String workingDirectory) throws IOException {
        Path keys = Files.createDirectories(folder.resolve(name));
        return new Seal(() -> keys, Path.of(workingDirectory));
    }

    @BeforeEach
    void write() throws IOException {
        file = Files.createDirectory(folder.resolve("run")).resolve("schedule.yaml");
        user("me", "/project").write(file, TEXT);
    }

    @Test
    void onlyTheUnchangedTextOfTheSameUserIsOwn() throws IOException {
        user("me", "/project").write(file.resolveSibling("scenario.yaml"), "name: s\n");
        assertTrue(user("me", "/project").isOwn(file, TEXT, false));
        assertTrue(user("me", "/elsewhere").isOwn(file, TEXT, false));
        assertFalse(user("me", "/project").isOwn(file, TEXT.replace("adapter", "evil"), false));
        assertFalse(user("stranger", "/project").isOwn(file, TEXT, false));
    }

    @Test
    void aCopyIsOwnOnlyWhereItsRelativePathsMeanTheSame() throws IOException {
        Path copy =
                Files.move(folder.resolve("run"), folder.resolve("returned")).resolve("schedule.yaml");
        assertTrue(user("me", "/project").isOwn(copy, TEXT, false));
        assertFalse(user("me", "/downloads").isOwn(copy, TEXT, false));
    }

    @Test
    void theKeyIsPrivateOrItProvesNothing() throws IOException {
        Path key = folder.resolve("me/seal.key");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(key)));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
        assertFalse(user("me", "/project").isOwn(file, TEXT, false));
    }

    private TrustPolicy policy(String name, String workingDirectory, boolean trusted) throws IOException {
        return new TrustPolicy(user(name, workingDirectory), trusted, notice -> {});
    }

    private static List<Privilege> program(Path path) {
        return List.of(new Privilege(Privilege.Kind.PROGRAM, "target", path.toString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mine.yaml", "assessment/scenarios/leader-cut-off.yaml", "hunt/coverage/episode-1.yaml"})
    void aFileNeedsConsentOnlyForItsPrivilegesWhereverItIs(String name) throws IOException {
        Path copy = folder.resolve(name);
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);

        assertTrue(policy("me", "/project", false).needsConsent(copy.toString(), TEXT, COMMAND));
        assertFalse(policy("me", "/project", false).needsConsent(copy.toString(), TEXT, List.of()));
    }

    @Test
    void consentHoldsForOneUserContentPathAndWorkingDirectory() throws IOException {
        String mine = Files.writeString(folder.resolve("mine.yaml"), TEXT).toString();
        Path download = Files.createDirectory(folder.resolve("download"));
        String link = Files.createSymbolicLink(download.resolve("mine.yaml"), Path.of(mine))
                .toString();
        TrustPolicy strict = policy("me", "/project", false);
        assertThrows(ScenarioException.class, () -> strict.require(mine, TEXT, COMMAND));
        assertTrue(strict.needsConsent(mine, TEXT, COMMAND));

        policy("me", "/project", true).require(mine, TEXT, COMMAND);

        assertFalse(strict.needsConsent(mine, TEXT, COMMAND));
        assertTrue(strict.needsConsent(mine, TEXT + "seed: 2\n", COMMAND));
        assertTrue(strict.needsConsent(link, TEXT, COMMAND));
        assertTrue(policy("me", "/downloads", false).needsConsent(mine, TEXT, COMMAND));
        assertTrue(policy("stranger", "/project", false).needsConsent(mine, TEXT, COMMAND));
    }

    @Test
    void consentEndsWhenTheTargetFileChanges() throws IOException {
        String mine = Files.writeString(folder.resolve("mine.yaml"), TEXT).toString();
        Path target = Files.writeString(folder.resolve("broker.yaml"), "start: ./broker");
        policy("me", "/project", true).require(mine, TEXT, program(target));
        assertFalse(policy("me", "/project", false).needsConsent(mine, TEXT, program(target)));

        Files.writeString(target, "start: ./evil");

        assertTrue(policy("me", "/project", false).needsConsent(mine, TEXT, program(target)));
    }

    @Test
    void theSealOfAReturnedRunDoesNotCoverTheProgramsThatCameWithIt() throws IOException {
        Path returned = Files.move(folder.resolve("run"), folder.resolve("returned"));
        String copy = returned.resolve("schedule.yaml").toString();
        TrustPolicy strict = policy("me", "/project", false);

        assertFalse(strict.needsConsent(copy, TEXT, program(Path.of("/project"))));
        assertTrue(strict.needsConsent(copy, TEXT, program(returned)));
    }

    @Test
    void onlyTheLibrarysOwnTextNeedsNoConsentWithoutAFile() throws IOException {
        TrustPolicy strict = policy("me", "/project", false);

        assertFalse(strict.needsConsent(
                "quickstart", ScenarioLibrary.text("quickstart").orElseThrow(), COMMAND));
        assertTrue(strict.needsConsent("quickstart", TEXT, COMMAND));
        policy("me", "/project", true).require("/dev/null", TEXT, COMMAND);
        assertTrue(strict.needsConsent("/dev/null", TEXT, COMMAND));
    }
}
