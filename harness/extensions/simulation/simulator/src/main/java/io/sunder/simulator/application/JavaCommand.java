package io.sunder.simulator.application;

import io.sunder.simulator.RewriteCache;
import io.sunder.simulator.rewrite.JarRewriter;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A {@code java} command line, as a POSIX shell would run it. Of the JVM's options, only system properties and access
 * to modules have an effect.
 *
 * @param classPath absolute paths, including those of a manifest's {@code Class-Path}
 * @param bootJar whether the only entry of the class path is an executable jar of Spring Boot
 * @param moduleOptions such as {@code --add-opens=java.base/java.lang=ALL-UNNAMED}, including those of a manifest
 */
public record JavaCommand(
        List<Path> classPath,
        boolean bootJar,
        String mainClass,
        List<String> arguments,
        Map<String, String> properties,
        List<String> moduleOptions) {
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");
    private static final Pattern TOKEN =
            Pattern.compile("(\\s+)|'([^']*)'|\"((?:[^\"`\\\\])*)\"|([^\\s'\"`\\\\|&;<>()]+)|(.)");
    private static final Pattern UNSUPPORTED_OPTION =
            Pattern.compile("-javaagent:.*|-agent(lib|path):.*|-p|-m|--module(-path)?(=.*)?|--add-modules(=.*)?|@.*");
    private static final Set<String> CLASS_PATH_OPTIONS = Set.of("-cp", "-classpath", "--class-path");
    private static final List<String> MODULE_OPTIONS = List.of("add-opens", "add-exports");

    /**
     * Parses a command, and reads the manifests of its jars.
     *
     * @param directory the absolute working directory
     * @throws IllegalArgumentException with a message for the user, if the command cannot be simulated
     */
    public static JavaCommand parse(String command, Path directory, Map<String, String> environment)
            throws IOException {
        Deque<String> words = words(command, environment);
        if (Objects.equals(words.peek(), "exec")) {
            words.pop();
        }
        String program = next(words);
        if (!program.matches("(.*/)?java")) {
            throw new IllegalArgumentException("it runs '" + program + "', and not 'java'");
        }
        List<Path> classPath = paths(environment.getOrDefault("CLASSPATH", "."), directory);
        Map<String, String> properties = new TreeMap<>();
        List<String> modules = new ArrayList<>();
        String word = next(words);
        for (; word.matches("[-@].*") && !word.equals("-jar"); word = next(words)) {
            if (UNSUPPORTED_OPTION.matcher(word).matches()) {
                throw new IllegalArgumentException("it has the option " + word);
            } else if (word.startsWith("-D")) {
                String[] parts = word.substring(2).split("=", 2);
                properties.put(parts[0], parts.length > 1 ? parts[1] : "");
            } else if (CLASS_PATH_OPTIONS.contains(word)) {
                classPath = paths(next(words), directory);
            } else if (MODULE_OPTIONS.contains(word.replaceAll("^--|=.*", ""))) {
                modules.add(word.contains("=") ? word : word + "=" + next(words));
            }
        }
        if (!word.equals("-jar")) {
            return new JavaCommand(withReferences(classPath), false, word, List.copyOf(words), properties, modules);
        }
        Path pattern = directory.resolve(next(words)).normalize();
        Path jar = matching(pattern.resolveSibling(""), pattern.getFileName().toString()).stream()
                .findFirst()
                .orElseThrow(() -> new NoSuchFileException(pattern.toString()));
        Attributes manifest = manifest(jar);
        boolean boot = manifest.getValue("Start-Class") != null;
        String mainClass = manifest.getValue(boot ? "Start-Class" : "Main-Class");
        if (mainClass == null) {
            throw new IllegalArgumentException(jar + " has no Main-Class");
        }
        for (String option : MODULE_OPTIONS) {
            Stream.ofNullable(manifest.getValue(option))
                    .flatMap(Pattern.compile(" +")::splitAsStream)
                    .forEach(name -> modules.add("--" + option + "=" + name + "=ALL-UNNAMED"));
        }
        return new JavaCommand(withReferences(List.of(jar)), boot, mainClass, List.copyOf(words), properties, modules);
    }

    /** Returns whether a class, given by its binary name, is in or below the package of the main class. */
    public boolean owns(String className) {
        String mainPackage = mainClass.substring(0, mainClass.lastIndexOf('.') + 1);
        return mainPackage.isEmpty() ? !className.contains(".") : className.startsWith(mainPackage);
    }

    private static String next(Deque<String> words) {
        if (words.isEmpty()) {
            throw new IllegalArgumentException("it ends before its main class");
        }
        return words.pop();
    }

    /** The value of an unquoted variable is split at white space. */
    private static Deque<String> words(String command, Map<String, String> environment) {
        Deque<String> words = new ArrayDeque<>();
        boolean inWord = false;
        for (Matcher token = TOKEN.matcher(command); token.find(); ) {
            if (token.group(5) != null) {
                throw new IllegalArgumentException("it uses the shell's " + token.group(5));
            }
            boolean quoted = token.group(2) != null || token.group(3) != null;
            String text = token.group(2) != null
                    ? token.group(2)
                    : expand(quoted ? token.group(3) : token.group(), environment);
            String[] parts = quoted ? new String[] {text} : text.split("\\s+", -1);
            for (int i = 0; i < parts.length; i++) {
                inWord &= i == 0;
                if (quoted || !parts[i].isEmpty()) {
                    words.add(inWord ? words.removeLast() + parts[i] : parts[i]);
                    inWord = true;
                }
            }
        }
        return words;
    }

    private static String expand(String text, Map<String, String> environment) {
        if (VARIABLE.matcher(text).replaceAll("").contains("$")) {
            throw new IllegalArgumentException("it uses the shell's expansion " + text);
        }
        return VARIABLE.matcher(text)
                .replaceAll(use -> Matcher.quoteReplacement(
                        environment.getOrDefault(Objects.requireNonNullElse(use.group(1), use.group(2)), "")));
    }

    private static List<Path> paths(String classPath, Path directory) throws IOException {
        List<Path> paths = new ArrayList<>();
        for (String entry : classPath.split(":", -1)) {
            Path path = directory.resolve(entry).normalize();
            paths.addAll(path.endsWith("*") ? matching(path.resolveSibling(""), "*.jar") : List.of(path));
        }
        return paths;
    }

    private static List<Path> matching(Path directory, String glob) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
            return StreamSupport.stream(files.spliterator(), false).sorted().toList();
        }
    }

    private static Attributes manifest(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.getManifest() == null
                    ? new Attributes()
                    : file.getManifest().getMainAttributes();
        }
    }

    /** Like the JVM, this skips entries that do not exist. */
    private static List<Path> withReferences(List<Path> entries) throws IOException {
        Set<Path> all = new LinkedHashSet<>();
        for (Deque<Path> left = new ArrayDeque<>(entries); !left.isEmpty(); ) {
            Path entry = left.pop();
            if (Files.exists(entry) && all.add(entry) && Files.isRegularFile(entry)) {
                String[] names = Objects.requireNonNullElse(manifest(entry).getValue("Class-Path"), "")
                        .split(" +", -1);
                for (int i = names.length - 1; i >= 0; i--) {
                    left.push(Path.of(entry.toUri()
                            .resolve(names[i].isEmpty() ? entry.toUri().toString() : names[i])));
                }
            }
        }
        return List.copyOf(all);
    }

    /**
     * Returns the command with the classes and libraries of a Spring Boot jar as its class path, because that jar's
     * launcher would register a URL handler for the whole JVM.
     *
     * @param parent gets a directory with the jar's files, unless it has it already
     */
    JavaCommand unpacked(Path parent) throws IOException {
        if (!bootJar) {
            return this;
        }
        Path root = parent.resolve(RewriteCache.checksum(classPath.get(0)));
        if (!Files.exists(root)) {
            for (Map.Entry<String, byte[]> file :
                    JarRewriter.read(classPath.get(0)).entrySet()) {
                Files.createDirectories(root.resolve(file.getKey()).resolveSibling(""));
                Files.write(root.resolve(file.getKey()), file.getValue());
            }
        }
        List<Path> unpacked = new ArrayList<>(List.of(root.resolve("BOOT-INF/classes")));
        for (String line : Files.readAllLines(root.resolve("BOOT-INF/classpath.idx"))) {
            unpacked.add(root.resolve(line.split("\"", -1)[1]));
        }
        return new JavaCommand(unpacked, false, mainClass, arguments, properties, moduleOptions);
    }
}
