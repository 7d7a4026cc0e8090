package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetric;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.sunder.extension.hunt.ResourceSamples.Resource;
import io.sunder.extension.hunt.feature.FeatureChoice;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.DirectoryTree;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Hunts on the built-in broker for {@code sunder.soak.minutes}, and logs the resources in {@code target/soak}. */
@Tag("soak")
class HuntResourcesIT {
    private static final Path DIRECTORY = Path.of("target/soak").toAbsolutePath();
    private static final Path HUNT = DIRECTORY.resolve("hunt");
    private static final int MIN_EPISODES = 60;

    @Test
    @Timeout(value = 12, unit = TimeUnit.HOURS)
    void threadsDescriptorsHeapAndDiskLevelOff() throws IOException, InterruptedException {
        DirectoryTree.delete(DIRECTORY);
        Files.createDirectories(DIRECTORY);
        ByteBufAllocatorMetric buffers = unreleasedBuffers();
        long constantBytes = buffers.usedDirectMemory();
        ResourceSamples samples = new ResourceSamples();
        List<RunSummary> results;
        try (PrintStream log = new PrintStream(DIRECTORY.resolve("hunt.log").toFile(), StandardCharsets.UTF_8);
                Hunt hunt =
                        Hunt.open(settings(), new OngoingRuns(RunReporter::new), new Console(log, false, false, 200))) {
            results = hunt.run(() -> false, result -> {
                Map<Resource, Long> sample = ResourceSamples.measure(ResourceSamples.bytesIn(HUNT));
                samples.add(sample);
                log.println("episode " + result.key().seed() + " " + result.status() + " " + sample + " "
                        + result.message());
            });
            log.println("after the hunt " + ResourceSamples.measure(ResourceSamples.bytesIn(HUNT)));
            hunt.summarize().remarks().forEach(log::println);
        }

        assertThat(buffers.usedDirectMemory() - constantBytes)
                .as("bytes in direct buffers that the proxies never released")
                .isZero();
        assertThat(samples.size()).as("episodes; see " + DIRECTORY).isGreaterThanOrEqualTo(MIN_EPISODES);
        System.out.println("Ranges in each third of " + samples.size() + " episodes:\n" + samples.table());
        assertThat(samples.growing()).as(samples.table()).isEmpty();
        assertThat(results)
                .filteredOn(result -> result.status().equals("valid"))
                .as("valid episodes; one that fails to start uses few resources")
                .hasSizeGreaterThanOrEqualTo(samples.size() / 2);
        assertThat(results)
                .as("the broker has no defect")
                .noneMatch(result -> result.status().equals("invalid"));
    }

    /** The unpooled allocator counts a buffer until it is released, even if it is garbage collected. */
    private static ByteBufAllocatorMetric unreleasedBuffers() {
        assertThat(ByteBufAllocator.DEFAULT)
                .as("the allocator that .ci/nightly soak selects")
                .isSameAs(UnpooledByteBufAllocator.DEFAULT);
        var _ = new HttpResponseEncoder(); // allocates constants that are never released
        return UnpooledByteBufAllocator.DEFAULT.metric();
    }

    private static HuntSettings settings() {
        return new HuntSettings(
                "target-broker",
                Map.of(),
                List.of(),
                FeatureChoice.RANDOM,
                Duration.ofMinutes(Long.getLong("sunder.soak.minutes", 30)),
                1,
                1,
                Baseline.NONE,
                false,
                HUNT,
                Optional.empty(),
                Runtimes.named("process"));
    }
}
