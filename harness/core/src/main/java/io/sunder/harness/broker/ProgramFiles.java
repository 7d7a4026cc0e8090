package io.sunder.harness.broker;

import io.sunder.harness.error.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Finds the files that a program consists of, and computes their checksum. */
public final class ProgramFiles {
    /** Other files that a command names may be its output, which changes with every run. */
    private static final Pattern CODE =
            Pattern.compile(".*\\.(jar|class|java|py|pyz|[cm]?js|ts|sh|rb|pl|php|go|dll|so)");

    private static final Pattern SEPARATORS = Pattern.compile("[\\s:=;&|()<>'\"]+");

    private ProgramFiles() {}

    /**
     * Returns the executables, scripts and jars that a command names, including those in a class path. The files that
     * they load in turn cannot be known. Programs of the operating system are left out: they may differ between the
     * machines of a sharded campaign.
     */
    public static List<Path> namedIn(List<String> command) {
        return namedIn(command, Path.of(""));
    }

    /** Like {@link #namedIn(List)}, for a command that runs in a directory. */
    public static List<Path> namedIn(List<String> command, Path directory) {
        return command.stream()
                .flatMap(argument -> Stream.concat(Stream.of(argument), SEPARATORS.splitAsStream(argument)))
                .filter(word -> !word.isEmpty())
                .distinct()
                .flatMap(word -> candidates(word, directory))
                .filter(file -> !file.startsWith("/usr/bin") && !file.startsWith("/bin"))
                .filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
                .filter(file -> Files.isExecutable(file)
                        || CODE.matcher(file.toString()).matches())
                .toList();
    }

    private static Stream<Path> candidates(String word, Path base) {
        try {
            if (word.endsWith("/*")) {
                Path directory = base.resolve(word.substring(0, word.length() - 1));
                return Files.isDirectory(directory) ? ApacheKafka.jarsIn(directory).stream() : Stream.empty();
            }
            return Stream.of(base.resolve(word));
        } catch (InvalidPathException e) {
            return Stream.empty();
        }
    }

    /**
     * Returns a checksum of the contents of files and directories. It ignores the time stamps and the manifest of a
     * jar, so that machines which build the same sources agree on it.
     *
     * @throws ClusterException if a file cannot be read
     */
    public static String checksum(List<Path> paths) {
        CRC32 sum = new CRC32();
        for (Path path : paths) {
            ClusterException.wrapIo(path + " cannot be read", () -> {
                try (Stream<Path> files = Files.walk(path.toRealPath())) {
                    for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                        add(file, sum);
                    }
                }
                return sum;
            });
        }
        return Long.toHexString(sum.getValue());
    }

    private static void add(Path file, CRC32 sum) throws IOException {
        if (!file.toString().endsWith(".jar") || !addEntries(file, sum)) {
            try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
                in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    /** Returns false if the file is not a valid archive. */
    private static boolean addEntries(Path jar, CRC32 sum) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            zip.stream()
                    .filter(entry ->
                            !entry.isDirectory() && !entry.getName().matches("META-INF/(MANIFEST\\.MF|maven/.*)"))
                    .map(entry -> entry.getName() + " " + entry.getCrc())
                    .sorted()
                    .forEach(entry -> sum.update(entry.getBytes(StandardCharsets.UTF_8)));
            return true;
        } catch (ZipException e) {
            return false;
        }
    }
}
