package io.sunder.harness.cli;

import io.sunder.harness.target.ApacheKafka;
import io.sunder.harness.target.FetchedKafka;
import io.sunder.harness.target.Target;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder setup fetch}: downloads Kafka in advance, for images and for machines without a network. */
@Command(
        name = "fetch",
        mixinStandardHelpOptions = true,
        description = {
            "Downloads Kafka releases into Sunder's directory, for offline runs.",
            "Run it before you build an image or copy that directory to another machine.",
            ""
        })
final class FetchCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            paramLabel = "TARGET",
            defaultValue = "kafka",
            description = "kafka or kafka:VERSION (default: ${DEFAULT-VALUE}).")
    private List<String> targets = List.of();

    @Override
    public Integer call() {
        for (ApacheKafka.Release release : targets.stream().map(this::release).toList()) {
            System.out.println(release + " is in " + FetchedKafka.fetch(release, System.out::println));
        }
        return ExitCode.VALID;
    }

    private ApacheKafka.Release release(String target) {
        try {
            if (Target.parse(target) instanceof ApacheKafka.Release release) {
                return release;
            }
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
        throw new ParameterException(command.commandLine(), target + " is not a release; use kafka or kafka:VERSION");
    }
}
