package io.sunder.harness.cli.setup;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.Extension;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.fault.nemesis.FaultKinds;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.WorkerRuntime;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.Machine;
import io.sunder.harness.runtime.container.ContainerCheck;
import io.sunder.harness.runtime.container.DockerDaemon;
import io.sunder.harness.runtime.container.ImageFinder;
import io.sunder.harness.runtime.container.ImageRequest;
import io.sunder.harness.runtime.container.Images;
import io.sunder.harness.runtime.container.UnsupportedImageException;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One line of {@code sunder doctor}: a check of this machine, with its result.
 *
 * @param subject what was checked, in one or two words
 * @param description what was found and, if something is missing, how to fix it
 */
public record DoctorCheck(Grade grade, String subject, String description) {
    private static final long GIB = 1L << 30;
    private static final long MIN_DISK_BYTES = 2 * GIB;
    private static final long MIN_MEMORY_BYTES = 3 * GIB;

    /** Whether the machine has what was checked. */
    public enum Grade {
        OK,
        /** Absent, but runs are possible without it. */
        OPTIONAL,
        /** Absent, and runs are impossible without it. */
        MISSING
    }

    /** Performs all checks, the most important first. */
    public static List<DoctorCheck> checkAll(Path store) {
        List<DoctorCheck> all = new ArrayList<>(List.of(java(), memory(), disk(store), runtime(), extensions()));
        all.add(command("maven", List.of("mvn", "-version"), "needed to build Sunder", Grade.OPTIONAL));
        all.add(command("kill", List.of("/bin/sh", "-c", "command -v kill"), "needed to pause nodes", Grade.MISSING));
        for (ClusterRuntime runtime : Runtimes.all()) {
            if (runtime instanceof WorkerRuntime worker) {
                all.add(workers(worker));
            }
        }
        all.addAll(docker());
        String use = "optional, since Sunder has an embedded link engine";
        all.add(command("toxiproxy", List.of("toxiproxy-server", "-version"), use, Grade.OPTIONAL));
        return all;
    }

    private static DoctorCheck java() {
        return ok(
                "java",
                System.getProperty("java.vm.name") + " " + Runtime.version() + " in "
                        + System.getProperty("java.home"));
    }

    private static DoctorCheck workers(WorkerRuntime runtime) {
        try {
            return ok(runtime.name(), runtime.describeWorkers() + "; --runtime " + runtime.name() + " can use it");
        } catch (ClusterException e) {
            return optional(runtime.name(), String.valueOf(e.getMessage()));
        }
    }

    private static DoctorCheck extensions() {
        List<String> names = Extensions.all().stream().map(Extension::name).toList();
        // Counting loads the registries, which refuse an invalid extension.
        String installed = (names.isEmpty() ? "none" : String.join(", ", names)) + " (in all, " + FaultKinds.ALL.size()
                + " faults and " + NemesisKinds.ALL.size() + " random kinds)";
        List<String> absent = BundledExtensions.absent();
        return absent.isEmpty()
                ? ok("extensions", installed)
                : optional("extensions", installed + "; not installed: " + String.join(", ", absent));
    }

    private static DoctorCheck memory() {
        Machine machine = Machine.local();
        String details = String.format(
                Locale.ROOT, "%d CPUs, %.1f GiB of memory", machine.cores(), (double) machine.memoryBytes() / GIB);
        return machine.memoryBytes() >= MIN_MEMORY_BYTES
                ? ok("machine", details)
                : optional("machine", details + "; three brokers and the harness need about 3 GiB");
    }

    private static DoctorCheck disk(Path store) {
        Path existing = store.toAbsolutePath().normalize();
        while (existing.getParent() != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (!Files.isWritable(existing)) {
            return missing("store", existing + " is not writable; choose another directory with --store");
        }
        try {
            long free = Files.getFileStore(existing).getUsableSpace();
            String details = String.format(Locale.ROOT, "%s, %.1f GiB free", existing, (double) free / GIB);
            return free >= MIN_DISK_BYTES ? ok("store", details) : missing("store", details + "; a run needs 2 GiB");
        } catch (IOException e) {
            return missing("store", existing + ": " + IoReason.of(e));
        }
    }

    /** Checks the default runtime as a run does. */
    private static DoctorCheck runtime() {
        ClusterRuntime runtime = Runtimes.byDefault();
        try {
            runtime.prepare(Console.silent());
            return ok("runtime", runtime.name() + ": by default, the nodes on this machine are " + runtime.nodes());
        } catch (ClusterException e) {
            return missing("runtime", String.valueOf(e.getMessage()).replaceAll("\n *", "; "));
        }
    }

    private static DoctorCheck command(String subject, List<String> command, String use, Grade gradeIfAbsent) {
        return firstOutputLine(command)
                .map(line -> ok(subject, line))
                .orElseGet(() ->
                        new DoctorCheck(gradeIfAbsent, subject, "'" + command.get(0) + "' is not available; " + use));
    }

    private static Optional<String> firstOutputLine(List<String> command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return Optional.empty();
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.exitValue() == 0
                    ? output.lines().findFirst().map(line -> line.replaceAll("\u001b\\[[0-9;]*m", ""))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Checks what only {@code --runtime docker} needs. */
    private static List<DoctorCheck> docker() {
        try {
            DockerDaemon daemon = DockerDaemon.connect();
            ImageSettings settings = ImageSettings.of(System.getenv());
            List<DoctorCheck> all = new ArrayList<>(List.of(container(daemon, settings), engineMemory(daemon)));
            all.addAll(images(daemon, settings));
            return all;
        } catch (ClusterException e) {
            return List.of(optional("docker", reason(e)));
        }
    }

    private static DoctorCheck container(DockerDaemon daemon, ImageSettings settings) {
        try {
            ContainerCheck.run(daemon, settings, System.err::println);
            return ok("docker", daemon.version() + " is reachable, and a container responded on " + daemon.host());
        } catch (ClusterException e) {
            Grade grade = Runtimes.byDefault().mayUseImages() ? Grade.MISSING : Grade.OPTIONAL;
            return new DoctorCheck(grade, "docker", daemon.version() + " is reachable, but " + reason(e));
        }
    }

    static DoctorCheck engineMemory(DockerDaemon daemon) {
        long total = daemon.machine().memoryBytes();
        String details = String.format(Locale.ROOT, "%.1f GiB of memory for containers", (double) total / GIB);
        return total >= MIN_MEMORY_BYTES
                ? ok("engine", details)
                : optional(
                        "engine",
                        details + "; three brokers and their links need about 3 GiB: raise the engine's limit");
    }

    /** Checks the images of a daemon that is reachable. */
    static List<DoctorCheck> images(DockerDaemon daemon, ImageSettings settings) {
        ImageFinder finder = ImageFinder.withoutPulling(daemon);
        List<DoctorCheck> checks = new ArrayList<>();
        DoctorCheck kafka = images(finder, settings, "images", "kafka");
        checks.add(kafka);
        // The built-in broker can use Kafka's image, so both may lack the same one.
        DoctorCheck builtIn = images(finder, settings, "broker image", "target-broker");
        if (!builtIn.description.equals(kafka.description)) {
            checks.add(builtIn);
        }
        checks.add(finder.presentToxiproxy(settings)
                .map(image -> ok("proxy image", image))
                .orElseGet(() -> optional(
                        "proxy image",
                        "the image " + settings.toxiproxy().orElse(Images.TOXIPROXY)
                                + " is not present; --toxiproxy container"
                                + " pulls it, and 'sunder setup images --toxiproxy PATH' builds one")));
        return checks;
    }

    private static DoctorCheck images(ImageFinder finder, ImageSettings settings, String name, String target) {
        try {
            return ok(
                    name,
                    finder.find(ImageRequest.of(JvmTarget.parse(target), settings), note -> {})
                            .describe());
        } catch (UnsupportedImageException e) {
            return optional(name, String.valueOf(e.getMessage()));
        } catch (ClusterException e) {
            return optional(
                    name,
                    reason(e) + "; --runtime docker pulls what is missing, and 'sunder setup images' builds images"
                            + " without a registry");
        }
    }

    private static String reason(ClusterException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    private static DoctorCheck ok(String subject, String details) {
        return new DoctorCheck(Grade.OK, subject, details);
    }

    private static DoctorCheck optional(String subject, String details) {
        return new DoctorCheck(Grade.OPTIONAL, subject, details);
    }

    private static DoctorCheck missing(String subject, String details) {
        return new DoctorCheck(Grade.MISSING, subject, details);
    }
}
