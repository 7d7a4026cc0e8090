package io.sunder.extension.application;

import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import io.sunder.simulator.RewriteCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.slf4j.Logger;

/** The scenario of {@link LedgerApplication}. */
public final class LedgerScenario {
    public static final String FILE = "ledger.yaml";

    private LedgerScenario() {}

    /**
     * Writes the scenario, and simulates it. {@code more} is YAML that continues the workload, and then the scenario.
     */
    public static Ended simulate(Path folder, String mode, String more) throws IOException, InterruptedException {
        write(folder, "command: " + command(mode), more);
        return SunderProcess.run(folder, Duration.ofMinutes(10), "run", FILE, "--trust", "--runtime=simulation");
    }

    static void write(Path folder, String programs, String more) throws IOException {

        Files.writeString(folder.resolve(FILE), """
                name: ledger
                brokers: 1
                time-limit: 3s
                min-acknowledged: 1
                workload:
                  name: application
                  %s
                  bootstrap: localhost:19092
                  reads: in
                  results: cat "$SUNDER_DATA/ledgerList"
                  guarantee: exactly-once
                  rate: 2
                %s
                """.formatted(programs, more));
    }

    static String command(String mode) {
        String classPath = Stream.of(LedgerApplication.class, KafkaConsumer.class, Logger.class)
                .map(type -> RewriteCache.location(type).toString())
                .collect(Collectors.joining(":"));
        return String.join(" ", "java", "-cp", classPath, LedgerApplication.class.getName(), mode);
    }
}
