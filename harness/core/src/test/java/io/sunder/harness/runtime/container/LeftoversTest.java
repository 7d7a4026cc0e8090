package io.sunder.harness.runtime.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.runtime.container.Leftovers.RunLabels;
import io.sunder.harness.runtime.process.ProcessIdentity;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeftoversTest {
    private final RunLabels own = RunLabels.of("run-1");

    @Test
    void labelsRoundTrip() {
        assertEquals(Optional.of(own), RunLabels.parse(own.asMap()));
    }

    @Test
    void incompleteLabelsAreIgnored() {
        for (String key : own.asMap().keySet()) {
            Map<String, String> less = new HashMap<>(own.asMap());
            less.remove(key);
            assertEquals(Optional.empty(), RunLabels.parse(less), key);
        }
    }

    @Test
    void onlyADeadHarnessOfThisMachineHasAbandonedItsRun() {
        ProcessIdentity dead = new ProcessIdentity(own.harness().pid(), "another start");
        assertFalse(own.isAbandoned(), "this process lives");
        assertTrue(new RunLabels("run-1", own.pidScope(), dead).isAbandoned());
        assertFalse(
                new RunLabels("run-1", "elsewhere", dead).isAbandoned(), "a harness on another host cannot be checked");
    }
}
