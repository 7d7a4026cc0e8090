package io.sunder.harness.cli.option;

import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.run.trust.TrustPolicy;
import picocli.CommandLine.Option;

/** The option {@code --trust} of the commands that run a scenario from a directory of results. */
public final class TrustOption {
    @Option(
            names = "--trust",
            description = "Allow the commands, programs, images and servers of a run that was not made here.")
    private boolean trusted;

    public TrustPolicy policy() {
        return new TrustPolicy(Seal.ofThisUser(), trusted, System.err::println);
    }
}
