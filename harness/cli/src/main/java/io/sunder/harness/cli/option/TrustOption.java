package io.sunder.harness.cli.option;

import io.sunder.harness.fault.Privilege;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.run.trust.TrustPolicy;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --trust} of the commands that run a scenario file. */
public final class TrustOption {
    @Option(
            names = "--trust",
            description = "Allow the commands, programs, images and servers of a scenario file, until it changes.")
    private boolean trusted;

    private boolean onlyInspects;

    /** Declares that the command runs nothing, so that it can show what a scenario uses before the user trusts it. */
    public void onlyInspect() {
        onlyInspects = true;
    }

    /** See {@link TrustPolicy#require}. */
    void require(String source, String text, List<Privilege> privileges) {
        if (trusted || !onlyInspects) {
            policy().require(source, text, privileges);
        }
    }

    public TrustPolicy policy() {
        return new TrustPolicy(Seal.ofThisUser(), trusted, System.err::println);
    }
}
