package io.sunder.simulator.application;

import io.sunder.simulator.RewriteCache;
import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.kernel.Isolation;
import io.sunder.simulator.kernel.SimulatedThread;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.rewrite.JarRewriter;
import io.sunder.simulator.shim.ProcessLog;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Loads a program from its original jars, so that manifests and resources are intact. Classes are rewritten when they
 * are defined, also those of plug-in loaders and generated ones. Each start has a new loader, and so new static fields.
 *
 * <p>Some libraries come from a loader that the JVM keeps: those with native code, which belongs to one loader, and
 * Kafka's clients and Streams, whose code then stays compiled.
 */
public final class ApplicationClasses extends URLClassLoader {
    private static final List<String> NATIVE_PACKAGES =
            List.of("org.rocksdb.", "com.github.luben.zstd.", "net.jpountz.", "org.xerial.snappy.");
    private static final Pattern KEPT_JAR = Pattern.compile("kafka-(clients|streams)-\\d.*\\.jar");

    /** These pass objects of other libraries to the clients, so both must come from one loader. */
    private static final Pattern PREVENTS_KEEPING = Pattern.compile("(connect-runtime|kafka-server|kafka_)[-\\d].*");

    /** Other libraries are not preempted, because their caches depend on the garbage collector. */
    private static final Pattern PREEMPTED = Pattern.compile(".*\\bkafka\\b.*");

    /** Only {@code RocksDB.open} has a hook, so these databases would outlive a kill. */
    private static final Pattern REFUSED = Pattern.compile("org/rocksdb/(Ttl|Transaction|OptimisticTransaction)DB");

    private static final Map<List<Path>, ApplicationClasses> KEPT = new HashMap<>();
    private static @Nullable Instrumentation jvm;
    private static List<String> hookClasses = List.of();

    private final Optional<ApplicationClasses> kept;
    private final Predicate<String> owned;
    private final Set<String> keptClasses = new HashSet<>();

    private ApplicationClasses(List<Path> classPath, Optional<ApplicationClasses> kept, Predicate<String> owned)
            throws IOException {
        super(new URL[0], getPlatformClassLoader());
        this.kept = kept;
        this.owned = owned;
        for (Path entry : classPath) {
            addURL(entry.toUri().toURL());
        }
    }

    /** Receives the JVM's instrumentation, if a jar with this {@code Premain-Class} is the JVM's agent. */
    public static void premain(String options, Instrumentation instrumentation) {
        jvm = instrumentation;
    }

    /** Enables applications in this JVM, if it has the agent. {@code libraryHooks} is a class with further hooks. */
    public static void install(Class<?> libraryHooks) {
        if (jvm != null) {
            hookClasses = List.of(libraryHooks.getName());
            jvm.addTransformer(new Rewriter(libraryHooks));
        }
    }

    static ApplicationClasses forOneStart(JavaCommand java) throws IOException {
        List<Path> classPath = java.classPath();
        if (!KEPT.containsKey(classPath)) {
            KEPT.put(classPath, keptLoader(classPath));
        }
        return new ApplicationClasses(classPath, Optional.of(KEPT.get(classPath)), java::owns);
    }

    private static ApplicationClasses keptLoader(List<Path> classPath) throws IOException {
        ApplicationClasses loader = new ApplicationClasses(classPath, Optional.empty(), name -> false);
        loader.addURL(RewriteCache.location(ProcessLog.class).toUri().toURL());
        if (classPath.stream().noneMatch(jar -> hasName(jar, PREVENTS_KEEPING))) {
            for (Path jar :
                    classPath.stream().filter(one -> hasName(one, KEPT_JAR)).toList()) {
                try (JarFile file = new JarFile(jar.toFile())) {
                    file.stream()
                            .forEach(entry ->
                                    loader.keptClasses.add(entry.getName().replace('/', '.')));
                }
            }
        }
        return loader;
    }

    private static boolean hasName(Path jar, Pattern name) {
        return name.matcher(String.valueOf(jar.getFileName())).matches();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Isolation.enterInitializer();
        try {
            if (hookClasses.contains(name) || (name.startsWith("io.sunder.simulator.") && !name.contains(".slf4j."))) {
                return getSystemClassLoader().loadClass(name);
            }
            return kept.filter(loader -> loader.keeps(name)).isPresent()
                    ? kept.orElseThrow().loadClass(name)
                    : super.loadClass(name, resolve);
        } finally {
            Isolation.exitInitializer();
        }
    }

    private boolean keeps(String name) {
        return name.startsWith("io.sunder.simulator.")
                || keptClasses.contains(name + ".class")
                || NATIVE_PACKAGES.stream().anyMatch(name::startsWith);
    }

    private boolean isPreempted(String name) {
        return owned.test(name) || PREEMPTED.matcher(name).matches();
    }

    private static final class Rewriter implements ClassFileTransformer {
        private static final Pattern PROXY = Pattern.compile(".*\\$Proxy\\d+");

        /** How a class is rewritten. It is shared if its loader is kept. */
        private record Mode(boolean shared, boolean preempted) {}

        private final Map<Mode, JarRewriter> rewriters = new HashMap<>();
        private final Map<Map.Entry<Mode, ByteBuffer>, byte[]> byContent = new HashMap<>();

        Rewriter(Class<?> libraryHooks) {
            for (boolean shared : List.of(true, false)) {
                for (boolean preempted : List.of(true, false)) {
                    List<Class<?>> hooks = List.of(
                            libraryHooks,
                            ApplicationHooks.class,
                            RocksDbHooks.class,
                            shared ? ProcessLog.class : NativeHooks.class);
                    rewriters.put(
                            new Mode(shared, preempted),
                            new JarRewriter(hooks, preempted, io.sunder.simulator.rewrite.Instrumentation.NONE));
                }
            }
        }

        private byte[] rewrite(byte[] file, Mode mode) {
            JarRewriter rewriter = Objects.requireNonNull(rewriters.get(mode));
            return mode.shared()
                    ? rewriter.rewrite(file, true)
                    : byContent.computeIfAbsent(
                            Map.entry(mode, ByteBuffer.wrap(file)), key -> rewriter.rewrite(file, false));
        }

        @Override
        public byte @Nullable [] transform(
                @Nullable ClassLoader loader,
                @Nullable String name,
                Class<?> old,
                ProtectionDomain domain,
                byte[] file) {
            ClassLoader owner = loader;
            while (owner != null && !(owner instanceof ApplicationClasses)) {
                owner = owner.getParent();
            }
            if (name != null && (PROXY.matcher(name).matches() || name.startsWith("io/sunder/simulator/"))) {
                return null;
            } else if (name != null && REFUSED.matcher(name).matches()) {
                throw Simulation.current().unsupported("the database " + name);
            } else if (owner == null) {
                if (loader instanceof URLClassLoader
                        && Fiber.running() instanceof SimulatedThread thread
                        && thread.process().spec().classLoader() instanceof ApplicationClasses) {
                    throw Simulation.current()
                            .unsupported("a class loader that is no child of the application's, as that of " + name);
                }
                return null;
            }
            Isolation.enterInitializer();
            try {
                ApplicationClasses classes = (ApplicationClasses) owner;
                return rewrite(
                        file,
                        new Mode(classes.kept.isEmpty(), name != null && classes.isPreempted(name.replace('/', '.'))));
            } catch (RuntimeException | LinkageError e) { // the JVM would silently use the original
                throw Simulation.current().unsupported("the class " + name + ": " + e);
            } finally {
                Isolation.exitInitializer();
            }
        }
    }
}
