package io.sunder.harness.cli.setup;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.FetchedKafka;
import io.sunder.harness.broker.Target;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.plan.ClientChoice;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code sunder setup fetch}: downloads Kafka in advance, for images and for machines without a network. */
@Command(
        name = "fetch",
        description = {
            "Downloads Kafka releases into Sunder's directory, for offline runs.",
            "Run it before you build an image or copy that directory to another machine.",
            ""
        })
public final class FetchCommand implements Runnable {
    @Parameters(
            paramLabel = "TARGET",
            defaultValue = "kafka",
            description = "kafka, kafka:VERSION, or the client java:VERSION (default: ${DEFAULT-VALUE}).")
    private List<String> targets = List.of();

    @Override
    public void run() {
        // All targets are validated before the first download.
        targets.stream().map(FetchCommand::download).toList().forEach(Runnable::run);
    }

    private static Runnable download(String target) {
        Optional<String> client = ClientChoice.release(target);
        if (client.isPresent()) {
            ClientChoice.requireSupported(target);
            return () -> System.out.println(
                    target + " is in " + FetchedKafka.fetchClients(client.get(), System.out::println));
        }
        ApacheKafka.Release release = release(target);
        return () -> System.out.println(release + " is in " + FetchedKafka.fetch(release, System.out::println));
    }

    private static ApacheKafka.Release release(String target) {
        if (UsageException.wrapInvalid(() -> Target.parse(target)) instanceof ApacheKafka.Release release) {
            return release;
        }
        throw new UsageException(target + " is not a release; use kafka, kafka:VERSION or java:VERSION");
    }
}
