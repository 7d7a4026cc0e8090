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
import picocli.CommandLine.Option;

/** {@code sunder doctor}: what this machine can do. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description = "Says what this machine can do, and what to do about what is missing.",
        footer = {"", "Exit code: 0 if runs can be made here, 255 if not."})
final class DoctorCommand implements Callable<Integer> {
    private static final long GIB = 1L << 30;
    private static final long LEAST_DISK = 2 * GIB;
    private static final long LEAST_MEMORY = 3 * GIB;
    private static final int LEAST_JAVA = 17;

    @Option(
            names = "--store",
            paramLabel = "DIR",
            defaultValue = "store",
            description = "Folder of all runs (default: ${DEFAULT-VALUE}).")
    private Path store = Path.of("store");

    @Override
    public Integer call() {
        List<Requirement> looked = examine(store);
        for (Requirement one : looked) {
            String mark = switch (one.grade()) {
                case OK -> "ok     ";
                case OPTIONAL -> "without";
                case MISSING -> "MISSING";
            };
            System.out.printf(Locale.ROOT, "%s  %-12s %s%n", mark, one.subject(), one.words());
        }
        boolean able = looked.stream().noneMatch(one -> one.grade() == Requirement.Grade.MISSING);
        System.out.println(able ? "Runs can be made here." : "Runs can't be made here until what is MISSING is there.");
        return able ? ExitCode.VALID : ExitCode.HARNESS;
    }

    /** All that a run needs of the machine, the most important first. {@code store} is where runs would be kept. */
    private static List<Requirement> examine(Path store) {
        List<Requirement> looked = new ArrayList<>();
        looked.add(java());
        looked.add(memory());
        looked.add(disk(store));
        looked.add(loopback());
        looked.add(connections());
        looked.add(command("maven", List.of("mvn", "-version"), "builds Sunder", Requirement.Grade.OPTIONAL));
        looked.add(command(
                "kill", List.of("/bin/sh", "-c", "command -v kill"), "pauses nodes", Requirement.Grade.MISSING));
        looked.addAll(docker());
        looked.add(command(
                "toxiproxy",
                List.of("toxiproxy-server", "-version"),
                "the embedded engine does without",
                Requirement.Grade.OPTIONAL));
        return looked;
    }

    private static Requirement java() {
        String words =
                System.getProperty("java.vm.name") + " " + Runtime.version() + " in " + System.getProperty("java.home");
        return Runtime.version().feature() >= LEAST_JAVA
                ? Requirement.ok("java", words)
                : Requirement.missing("java", words + "; a JDK " + LEAST_JAVA + " or later is needed");
    }

    private static Requirement memory() {
        int processors = Runtime.getRuntime().availableProcessors();
        if (ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system) {
            long total = system.getTotalMemorySize();
            String words =
                    String.format(Locale.ROOT, "%d processors, %.1f GiB of memory", processors, (double) total / GIB);
            return total >= LEAST_MEMORY
                    ? Requirement.ok("machine", words)
                    : Requirement.optional("machine", words + "; three brokers and the harness need about 3 GiB");
        }
        return Requirement.ok("machine", processors + " processors");
    }

    private static Requirement disk(Path store) {
        Path existing = store.toAbsolutePath().normalize();
        while (existing.getParent() != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (!Files.isWritable(existing)) {
            return Requirement.missing("store", existing + " can't be written; name another folder with --store");
        }
        try {
            long free = Files.getFileStore(existing).getUsableSpace();
            String words = String.format(Locale.ROOT, "%s, %.1f GiB free", existing, (double) free / GIB);
            return free >= LEAST_DISK
                    ? Requirement.ok("store", words)
                    : Requirement.missing("store", words + "; a run needs 2 GiB");
        } catch (IOException e) {
            return Requirement.missing("store", existing + ": " + IoReason.of(e));
        }
    }

    /** A cluster needs many loopback addresses; Linux has all of 127/8, other systems only 127.0.0.1. */
    private static Requirement loopback() {
        for (byte[] numbers : List.of(new byte[] {127, 0, 0, 1}, new byte[] {127, 77, 1, 2})) {
            String address = numbers[0] + "." + numbers[1] + "." + numbers[2] + "." + numbers[3];
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByAddress(numbers))) {
                if (socket.getLocalPort() <= 0) {
                    return Requirement.missing("loopback", address + " gives no port");
                }
            } catch (IOException e) {
                return Requirement.missing(
                        "loopback",
                        address + " can't be bound (" + IoReason.of(e)
                                + "); local clusters need the whole of 127.0.0.0/8, as Linux has it");
            }
        }
        return Requirement.ok("loopback", "any address of 127.0.0.0/8 can be bound");
    }

    private static Requirement connections() {
        if (Files.isReadable(Path.of("/proc/net/tcp"))) {
            return Requirement.ok("connections", "/proc/net/tcp tells which connections bypass the link mesh");
        }
        return command(
                "connections",
                List.of("lsof", "-v"),
                "tells which connections bypass the link mesh",
                Requirement.Grade.MISSING);
    }

    private static Requirement command(String subject, List<String> command, String use, Requirement.Grade without) {
        return answer(command)
                .map(line -> Requirement.ok(subject, line))
                .orElseGet(() -> new Requirement(without, subject, "'" + command.get(0) + "' gives no answer; " + use));
    }

    private static Optional<String> answer(List<String> command) {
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

    /** What {@code --runtime docker} needs; runs with local processes do without. */
    private static List<Requirement> docker() {
        List<Requirement> looked = new ArrayList<>();
        try {
            DockerDaemon daemon = DockerDaemon.connect();
            looked.add(Requirement.ok("docker", daemon.version() + " answers; --runtime docker can use it"));
            looked.add(images(daemon, "images", "kafka"));
            looked.add(images(daemon, "broker image", "target-broker"));
        } catch (ClusterException e) {
            looked.add(Requirement.optional("docker", reason(e)));
        }
        return looked;
    }

    private static Requirement images(DockerDaemon daemon, String name, String target) {
        try {
            Optional<Images> images = new ImageFinder(daemon, line -> {})
                    .findPresent(JvmTarget.parse(target), ImageSettings.of(System.getenv()));
            return images.map(found -> Requirement.ok(name, "nodes " + found.nodes() + ", links " + found.links()))
                    .orElseGet(() -> Requirement.optional(
                            name,
                            "not all here; --runtime docker pulls what it can, and 'sunder images build' makes them"
                                    + " without a registry"));
        } catch (ClusterException e) {
            return Requirement.optional(name, reason(e));
        }
    }

    private static String reason(ClusterException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    /**
     * One thing that was looked at.
     *
     * @param grade how it stands
     * @param subject what was looked at, in a word or two
     * @param words what was found, and what to do where something is missing
     */
    private record Requirement(Grade grade, String subject, String words) {
        /** How a thing stands. */
        enum Grade {
            /** As it should be. */
            OK,
            /** Missing, but runs do without. */
            OPTIONAL,
            /** Runs can't do without. */
            MISSING
        }

        static Requirement ok(String subject, String words) {
            return new Requirement(Grade.OK, subject, words);
        }

        static Requirement optional(String subject, String words) {
            return new Requirement(Grade.OPTIONAL, subject, words);
        }

        static Requirement missing(String subject, String words) {
            return new Requirement(Grade.MISSING, subject, words);
        }
    }
}
