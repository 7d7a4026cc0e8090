package io.sunder.harness.cli;

import io.sunder.harness.run.Seal;
import io.sunder.harness.run.TrustPolicy;
import picocli.CommandLine.Option;

/** The option {@code --trust} of the commands that run a scenario from a directory of results. */
final class TrustOption {
    @Option(
            names = "--trust",
            description = "Allow the commands, programs, images and servers of a run that was not made here.")
    private boolean trusted;

    TrustPolicy policy() {
        return new TrustPolicy(Seal.ofThisUser(), trusted, System.err::println);
    }
}
