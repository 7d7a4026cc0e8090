package io.sunder.harness.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.link.LinkMesh;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A heal that is acknowledged but has no effect fails, says what is still active, and can be repeated. */
class HealCheckTest {
    private final FaultFixture fixture = new FaultFixture();
    private final LinkMesh mesh = LinkMesh.embedded();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        mesh.close();
    }

    private Injection started(String fault) {
        Injection injection =
                FaultFixture.prepare(fixture.on(mesh), FaultFixture.read(fault.replace("~", directory + "/"), 1));
        injection.start();
        return injection;
    }

    @Test
    void aHealCommandIsRepeatedWhileTheWitnessSucceeds() {
        Injection injection = started(
                "run: {command: touch ~on, witness: test -e ~on, heal: 'test -e ~tried && rm ~on || touch ~tried'}");

        assertThatThrownBy(injection::heal).hasMessageContainingAll("still active", "test -e", "undo 'touch");
        injection.heal();
        assertThat(directory.resolve("on")).doesNotExist();
    }

    @Test
    void aHealCommandThatWasOnlySlowIsNotRepeated() throws IOException {
        Injection injection = started("run: {command: touch ~on, witness: test -e ~on, heal: 'echo ran >>~heals'}");

        assertThatThrownBy(injection::heal).isInstanceOf(FaultException.class);
        Files.delete(directory.resolve("on"));
        injection.heal();
        assertThat(directory.resolve("heals")).hasContent("ran");
    }
}
