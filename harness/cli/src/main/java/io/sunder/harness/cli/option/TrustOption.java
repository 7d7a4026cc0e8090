package io.sunder.harness.cli.option;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.run.trust.TrustPolicy;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.Scenario;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine.Option;

/** The option {@code --trust} of the commands that run a scenario file. */
public final class TrustOption {
    /** All cells of a matrix may have the same notice. */
    private final Set<String> shown = ConcurrentHashMap.newKeySet();

    @Option(
            names = "--trust",
            description =
                    "Allow the commands, programs, images and servers of a scenario file, and what it changes in an existing cluster, until the file changes.")
    private boolean trusted;

    private boolean onlyInspects;

    /**
     * Declares that the command runs nothing, so that it can show what a scenario uses before the user trusts it. It
     * still refuses a scenario that would change what others use in an existing cluster.
     */
    public void onlyInspect() {
        onlyInspects = true;
    }

    public TrustPolicy policy() {
        return new TrustPolicy(Seal.ofThisUser(), trusted, notice -> {
            if (shown.add(notice)) {
                System.err.println(notice);
            }
        });
    }

    /**
     * Parses a scenario with overrides. Consent is needed for the privileges of its file, and not for the user's own.
     *
     * @throws ScenarioException if it is invalid, or lacks the user's consent
     */
    public Scenario parse(MatrixCell cell, Overrides overrides) {
        Scenario scenario = cell.compile(overrides);
        List<Privilege> privileges = Privileges.ofFile(cell.document(), scenario);
        if (trusted || !onlyInspects || TrustPolicy.hasChanges(privileges)) {
            policy().require(cell.source(), cell.text(), privileges);
        }
        return scenario;
    }
}
