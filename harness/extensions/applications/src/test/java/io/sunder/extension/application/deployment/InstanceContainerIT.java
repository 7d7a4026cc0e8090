package io.sunder.extension.application.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.container.DockerDaemon;
import io.sunder.harness.runtime.container.ImageFinder;
import io.sunder.harness.runtime.container.ImageRequest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a shell command as an instance in Kafka's image. */
@Tag("docker")
class InstanceContainerIT {
    /** Uses only the shell's builtins, because the image may have no other programs. */
    private static final String COMMAND = "trap 'exit 7' TERM; echo started $SUNDER_BOOTSTRAP; i=0;"
            + " while :; do i=$((i + 1)); [ $((i % 5000)) != 0 ] || echo >> $SUNDER_DATA/ticks; done";

    @Test
    void aContainerIsPausedKilledRestartedAndStopped(@TempDir Path directory) throws IOException, InterruptedException {
        DockerDaemon daemon = DockerDaemon.connect();
        var environment = inImage(COMMAND, directory);
        try (Deployment instances = Deployments.start(environment, (one, change) -> {})) {
            ApplicationInstance instance = instances.get(1);
            LongSupplier ticks = () -> new File(
                            instances
                                    .data()
                                    .forReading(environment.ofCommand(0))
                                    .get("SUNDER_DATA"),
                            "ticks")
                    .length();
            awaitGrowth(ticks);

            instance.pause();
            long size = ticks.getAsLong();
            Thread.sleep(500);
            assertThat(ticks.getAsLong()).isEqualTo(size);
            instance.resume();
            awaitGrowth(ticks);

            instance.kill();
            instance.start();
            awaitGrowth(ticks);
            instance.terminate();
            await(() -> !instance.isAlive());
            assertThat(instance.exitStatus()).hasValue(7);
            assertThat(instance.logTail().lines())
                    .filteredOn("    started 127.0.0.1:1"::equals)
                    .hasSize(2);

            Path prepared = Files.createFile(environment.data().resolve("prepared"));
            instances.data().handOver(List.of());
            assertThat(ticks.getAsLong()).isPositive();
            Files.createFile(environment.data().resolve("ticks"));
            assertThatThrownBy(ticks::getAsLong).hasMessageContaining("both on this machine and in a container");
            Files.writeString(prepared, "a result that the copy lacks");
            assertThatThrownBy(ticks::getAsLong).hasMessageContaining("prepared was changed on this machine");

            instance.start();
            instance.pause();
            assertThat(instances.containerFailure()).isEmpty();
            daemon.client()
                    .listContainersCmd()
                    .withNameFilter(List.of("sunder-[0-9a-f]+-instance-1$"))
                    .exec()
                    .forEach(container -> daemon.remove(container.getId()));
            await(() -> instances.containerFailure().isPresent());
        }
        assertThat(daemon.client().listContainersCmd().withShowAll(true).exec())
                .noneMatch(container -> container.getNames()[0].contains("-instance-1"));
    }

    @Test
    void aWrapperScriptIgnoresSigtermAsItDoesInItsOwnContainer(@TempDir Path directory) throws InterruptedException {
        var environment = inImage("(" + COMMAND + "); echo the wrapper ends", directory);
        try (Deployment instances = Deployments.start(environment, (one, change) -> {})) {
            ApplicationInstance instance = instances.get(1);
            await(() -> instance.logTail().contains("started"));

            instance.terminate();
            Thread.sleep(3_000);

            assertThat(instance.state()).isEqualTo(ApplicationInstance.State.STOPPING);
        }
    }

    private static ApplicationEnvironment inImage(String command, Path directory) {
        String image = ImageFinder.withoutPulling(DockerDaemon.connect())
                .find(ImageRequest.of(JvmTarget.parse("kafka"), ImageSettings.of(System.getenv())), note -> {})
                .nodes();
        return Deployments.environment(
                Deployments.command(command) + ", image: '" + image + "'", directory, number -> 1);
    }

    private static void awaitGrowth(LongSupplier length) {
        long size = length.getAsLong();
        await(() -> length.getAsLong() > size);
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Deadline.after(Duration.ofMinutes(1)).await(condition, Duration.ofMillis(20), "testing"))
                .isTrue();
    }
}
