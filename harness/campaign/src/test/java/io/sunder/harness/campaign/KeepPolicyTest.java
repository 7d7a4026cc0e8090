package io.sunder.harness.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.run.directory.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeepPolicyTest {
    @TempDir
    private Path store;

    /** Applies a policy to a result with a new run directory, and returns that directory. */
    private RunDirectory apply(KeepPolicy policy, RunSummary result) throws IOException {
        RunDirectory run = RunDirectory.create(store, "a", Instant.EPOCH);
        Files.writeString(run.history(), "{}");
        Files.createDirectories(run.nodes().resolve("broker-1/data"));
        Files.createDirectories(run.path().resolve("application/data"));
        Files.createFile(run.path().resolve("application/instance-1.log"));
        Files.createDirectories(run.path().resolve("fault-free/nodes"));
        RunSummary kept = policy.apply(result.movedTo(run.path().toString()));
        assertEquals(Files.exists(run.path()), kept.directory().isPresent());
        return run;
    }

    private static boolean isComplete(RunDirectory run) {
        return Files.exists(run.history()) && Files.exists(run.nodes());
    }

    @Test
    void deletesARunThatEndedAsExpected() throws IOException {
        RunDirectory run = apply(new KeepPolicy(false, 5, List.of()), Results.valid("a", 1));
        assertFalse(Files.exists(run.path()));
    }

    @Test
    void keepsOneRunWithAnAllowedLossPerScenario() throws IOException {
        KeepPolicy policy = new KeepPolicy(false, 5, List.of());
        assertTrue(isComplete(apply(policy, Results.allowedLoss("a", 1))));
        assertFalse(Files.exists(apply(policy, Results.allowedLoss("a", 2)).path()));
        assertTrue(isComplete(apply(policy, Results.allowedLoss("b", 1))));
    }

    @Test
    void keepsEverythingOnRequest() throws IOException {
        assertTrue(isComplete(apply(new KeepPolicy(true, 0, List.of()), Results.valid("a", 1))));
    }

    @Test
    void keepsTheNodesOfOnlyTheFirstFailures() throws IOException {
        KeepPolicy policy = new KeepPolicy(false, 2, List.of(Results.invalid("a", 1)));
        assertTrue(isComplete(apply(policy, Results.invalid("a", 2))));
        assertTrue(isComplete(apply(policy, Results.invalid("b", 3))), "another scenario");

        RunDirectory third = apply(policy, Results.invalid("a", 3));
        assertTrue(Files.exists(third.history()));
        assertFalse(Files.exists(third.nodes()));
        assertFalse(Files.exists(third.path().resolve("application/data")));
        assertFalse(Files.exists(third.path().resolve("fault-free")));
        assertTrue(Files.exists(third.path().resolve("application/instance-1.log")));
    }
}
