package io.sunder.harness.cli.option;

import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.run.trust.TrustPolicy;
import picocli.CommandLine.Option;

/** The option {@code --trust} of the commands that run a scenario file. */
public final class TrustOption {
    @Option(
            names = "--trust",
            description = "Allow the commands, programs, images and servers of a scenario file, until it changes.")
    private boolean trusted;

    public TrustPolicy policy() {
        return new TrustPolicy(Seal.ofThisUser(), trusted, System.err::println);
    }
}
