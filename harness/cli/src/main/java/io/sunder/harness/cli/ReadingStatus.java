package io.sunder.harness.cli;

import io.sunder.harness.cli.option.StandardOutput;
import io.sunder.histories.history.read.InputProgress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** Shows on standard error how far a command has read its input, if that takes long. */
final class ReadingStatus {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private ReadingStatus() {}

    /** Runs a command, and returns its exit code. */
    static int during(IntSupplier command) {
        try (ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("reading").daemon().factory())) {
            long millis = INTERVAL.toMillis();
            var _ = ticker.scheduleWithFixedDelay(ReadingStatus::show, millis, millis, TimeUnit.MILLISECONDS);
            return command.getAsInt();
        }
    }

    private static void show() {
        InputProgress.describe().ifPresent(progress -> {
            if (StandardOutput.isTerminal()) {
                // The command's status line has no line break. It is drawn again below.
                System.out.writeBytes("\r\u001b[2K".getBytes(StandardCharsets.US_ASCII));
                System.out.flush();
            }
            System.err.println("sunder: reading " + progress);
        });
    }
}
