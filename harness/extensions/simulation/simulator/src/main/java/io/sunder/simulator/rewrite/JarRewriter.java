package io.sunder.simulator.rewrite;

import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.hooks.ValueHooks;
import io.sunder.simulator.kernel.Isolation;
import io.sunder.simulator.kernel.Monitors;
import io.sunder.simulator.kernel.Preemption;
import io.sunder.simulator.shim.FileShim;
import io.sunder.simulator.shim.RuntimeShim;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rewrites the classes of a jar or a directory for simulation. Thread-safe. */
public final class JarRewriter {
    private static final List<Class<?>> STANDARD_HOOKS =
            List.of(ValueHooks.class, Monitors.class, Isolation.class, RuntimeShim.class, FileShim.class);

    /** Signatures no longer match, and the classes for newer JDKs would not be found without the manifest. */
    private static final Pattern DROPPED = Pattern.compile(
            "META-INF/(versions/.*|MANIFEST\\.MF|INDEX\\.LIST|[^/]*\\.(SF|RSA|DSA|EC))|module-info\\.class");

    private final HookTable hooks;
    private final boolean preemptible;
    private final Instrumentation instrumentation;

    /**
     * Creates a rewriter.
     *
     * @param hookClasses classes with {@link Hook} methods in addition to the simulator's own
     * @param preemptible whether to insert the sites of {@link Preemption}
     */
    public JarRewriter(List<Class<?>> hookClasses, boolean preemptible, Instrumentation instrumentation) {
        this.hooks = new HookTable(
                Stream.concat(STANDARD_HOOKS.stream(), hookClasses.stream()).toList());
        this.preemptible = preemptible;
        this.instrumentation = instrumentation;
    }

    /** Returns a text that changes whenever a hook is added, removed or renamed. */
    public String describeHooks() {
        return hooks.all().stream()
                .map(binding -> binding.member() + List.of(binding.hook().in()) + binding.method())
                .sorted()
                .toList()
                .toString();
    }

    /**
     * Rewrites one class, whose sites include only its own volatile fields. It is {@code shared} if several processes
     * may use it.
     */
    public byte[] rewrite(byte[] classFile, boolean shared) {
        return new ClassRewriter(hooks, sitesOf(List.of(classFile))).rewrite(classFile, shared);
    }

    private Optional<PreemptionSites> sitesOf(List<byte[]> classFiles) {
        return preemptible ? Optional.of(new PreemptionSites(classFiles)) : Optional.empty();
    }

    /** Returns the rewritten files by path. */
    public Map<String, byte[]> rewrite(Path jarOrDirectory) throws IOException {
        Map<String, byte[]> files = read(jarOrDirectory);
        files.keySet().removeIf(DROPPED.asMatchPredicate());
        List<String> classes =
                files.keySet().stream().filter(name -> name.endsWith(".class")).toList();
        ClassRewriter rewriter = new ClassRewriter(
                hooks, sitesOf(classes.stream().map(files::get).toList()));
        for (String name : classes) {
            try {
                files.put(
                        name,
                        rewriter.rewrite(instrumentation.apply(name, Objects.requireNonNull(files.get(name))), true));
            } catch (RuntimeException e) {
                throw new IOException(name + " of " + jarOrDirectory + " cannot be rewritten: " + e, e);
            }
        }
        return files;
    }

    /** Returns the files of a jar or a directory by path. */
    public static SortedMap<String, byte[]> read(Path jarOrDirectory) throws IOException {
        if (Files.isDirectory(jarOrDirectory)) {
            return readTree(jarOrDirectory);
        }
        try (FileSystem jar = FileSystems.newFileSystem(jarOrDirectory)) {
            return readTree(jar.getPath("/"));
        }
    }

    private static SortedMap<String, byte[]> readTree(Path root) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                files.put(root.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        return files;
    }
}
