package io.sunder.harness.cli;

import io.sunder.harness.docker.DockerDaemon;
import io.sunder.harness.docker.ImageFinder;
import io.sunder.harness.docker.ImageSettings;
import io.sunder.harness.docker.Images;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.JvmTarget;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code sunder doctor}: checks that this machine meets the requirements of a run. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description = "Checks that this machine can run clusters, and suggests fixes.",
        footer = {"", "Exit code: 0 if all requirements are met, otherwise 255."})
final class DoctorCommand implements Callable<Integer> {
    private static final long GIB = 1L << 30;
    private static final long MIN_DISK_BYTES = 2 * GIB;
    private static final long MIN_MEMORY_BYTES = 3 * GIB;
    private static final int MIN_JAVA_VERSION = 17;

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() {
        List<Requirement> requirements = examine(store.directory);
        for (Requirement one : requirements) {
            String mark = switch (one.grade()) {
                case OK -> "ok     ";
                case OPTIONAL -> "absent ";
                case MISSING -> "MISSING";
            };
            System.out.printf(Locale.ROOT, "%s  %-12s %s%n", mark, one.subject(), one.description());
        }
        boolean ready = requirements.stream().noneMatch(one -> one.grade() == Requirement.Grade.MISSING);
        System.out.println(
                ready
                        ? "This machine can run clusters."
                        : "This machine cannot run clusters until the MISSING items are fixed.");
        return ready ? ExitCode.VALID : ExitCode.HARNESS;
    }

    /** Checks all requirements, the most important first. */
    private static List<Requirement> examine(Path store) {
        List<Requirement> requirements = new ArrayList<>();
        requirements.add(java());
        requirements.add(memory());
        requirements.add(disk(store));
        requirements.add(loopback());
        requirements.add(connections());
        requirements.add(
                command("maven", List.of("mvn", "-version"), "needed to build Sunder", Requirement.Grade.OPTIONAL));
        requirements.add(command(
                "kill",
                List.of("/bin/sh", "-c", "command -v kill"),
                "needed to pause nodes",
                Requirement.Grade.MISSING));
        requirements.addAll(docker());
        requirements.add(command(
                "toxiproxy",
                List.of("toxiproxy-server", "-version"),
                "optional, since Sunder has an embedded link engine",
                Requirement.Grade.OPTIONAL));
        return requirements;
    }

    private static Requirement java() {
        String details =
                System.getProperty("java.vm.name") + " " + Runtime.version() + " in " + System.getProperty("java.home");
        return Runtime.version().feature() >= MIN_JAVA_VERSION
                ? Requirement.ok("java", details)
                : Requirement.missing("java", details + "; a JDK " + MIN_JAVA_VERSION + " or later is needed");
    }

    private static Requirement memory() {
        int processors = Runtime.getRuntime().availableProcessors();
        if (ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system) {
            long total = system.getTotalMemorySize();
            String details =
                    String.format(Locale.ROOT, "%d CPUs, %.1f GiB of memory", processors, (double) total / GIB);
            return total >= MIN_MEMORY_BYTES
                    ? Requirement.ok("machine", details)
                    : Requirement.optional("machine", details + "; three brokers and the harness need about 3 GiB");
        }
        return Requirement.ok("machine", processors + " CPUs");
    }

    private static Requirement disk(Path store) {
        Path existing = store.toAbsolutePath().normalize();
        while (existing.getParent() != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (!Files.isWritable(existing)) {
            return Requirement.missing("store", existing + " is not writable; choose another directory with --store");
        }
        try {
            long free = Files.getFileStore(existing).getUsableSpace();
            String details = String.format(Locale.ROOT, "%s, %.1f GiB free", existing, (double) free / GIB);
            return free >= MIN_DISK_BYTES
                    ? Requirement.ok("store", details)
                    : Requirement.missing("store", details + "; a run needs 2 GiB");
        } catch (IOException e) {
            return Requirement.missing("store", existing + ": " + IoReason.of(e));
        }
    }

    /**
     * Checks for the many loopback addresses that a cluster needs. Linux has all of 127/8, other systems only
     * 127.0.0.1.
     */
    private static Requirement loopback() {
        for (byte[] numbers : List.of(new byte[] {127, 0, 0, 1}, new byte[] {127, 77, 1, 2})) {
            String address = numbers[0] + "." + numbers[1] + "." + numbers[2] + "." + numbers[3];
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByAddress(numbers))) {
                if (socket.getLocalPort() <= 0) {
                    return Requirement.missing("loopback", address + " has no free port");
                }
            } catch (IOException e) {
                return Requirement.missing(
                        "loopback",
                        address + " cannot be bound (" + IoReason.of(e)
                                + "); local clusters need all of 127.0.0.0/8, as on Linux");
            }
        }
        return Requirement.ok("loopback", "any address of 127.0.0.0/8 can be bound");
    }

    private static Requirement connections() {
        if (Files.isReadable(Path.of("/proc/net/tcp"))) {
            return Requirement.ok(
                    "connections", "/proc/net/tcp is available to detect connections that bypass the link mesh");
        }
        return command(
                "connections",
                List.of("lsof", "-v"),
                "needed to detect connections that bypass the link mesh",
                Requirement.Grade.MISSING);
    }

    private static Requirement command(
            String subject, List<String> command, String use, Requirement.Grade gradeIfAbsent) {
        return firstOutputLine(command)
                .map(line -> Requirement.ok(subject, line))
                .orElseGet(() ->
                        new Requirement(gradeIfAbsent, subject, "'" + command.get(0) + "' is not available; " + use));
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

    /** Checks the requirements of {@code --runtime docker}, which runs on local processes do not need. */
    private static List<Requirement> docker() {
        List<Requirement> requirements = new ArrayList<>();
        try {
            DockerDaemon daemon = DockerDaemon.connect();
            requirements.add(Requirement.ok("docker", daemon.version() + " is reachable; --runtime docker can use it"));
            requirements.add(images(daemon, "images", "kafka"));
            requirements.add(images(daemon, "broker image", "target-broker"));
        } catch (ClusterException e) {
            requirements.add(Requirement.optional("docker", reason(e)));
        }
        return requirements;
    }

    private static Requirement images(DockerDaemon daemon, String name, String target) {
        try {
            Optional<Images> images = new ImageFinder(daemon, line -> {})
                    .findPresent(JvmTarget.parse(target), ImageSettings.of(System.getenv()));
            return images.map(found -> Requirement.ok(name, "nodes " + found.nodes() + ", links " + found.links()))
                    .orElseGet(() -> Requirement.optional(
                            name,
                            "some are missing; --runtime docker pulls what it can, and 'sunder setup images' builds them"
                                    + " without a registry"));
        } catch (ClusterException e) {
            return Requirement.optional(name, reason(e));
        }
    }

    private static String reason(ClusterException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    /**
     * The result of checking one requirement.
     *
     * @param subject the requirement, in one or two words
     * @param description what was found and, if something is missing, how to fix it
     */
    private record Requirement(Grade grade, String subject, String description) {
        enum Grade {
            OK,
            /** Not met, but runs are possible without it. */
            OPTIONAL,
            /** Not met, and runs are impossible without it. */
            MISSING
        }

        static Requirement ok(String subject, String details) {
            return new Requirement(Grade.OK, subject, details);
        }

        static Requirement optional(String subject, String details) {
            return new Requirement(Grade.OPTIONAL, subject, details);
        }

        static Requirement missing(String subject, String details) {
            return new Requirement(Grade.MISSING, subject, details);
        }
    }
}
