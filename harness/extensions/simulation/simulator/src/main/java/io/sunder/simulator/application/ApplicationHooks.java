package io.sunder.simulator.application;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.SimulatedThread;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadFactory;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Gives each process of an application what a JVM of its own would have. Rewritten classes call these methods. */
public final class ApplicationHooks {
    private static final String STRING = "Ljava/lang/String;";
    private static final String ATTRIBUTES = "[Ljava/nio/file/attribute/FileAttribute;";
    private static final String CONNECT = "java/sql/DriverManager.getConnection(" + STRING;

    private ApplicationHooks() {}

    @Hook("java/lang/System.getenv()Ljava/util/Map;")
    public static Map<String, String> environment() {
        return Collections.unmodifiableMap(JavaProcess.current().environment());
    }

    /** Without its variable, RocksDB runs {@code ldd}. */
    @Hook("java/lang/System.getenv(" + STRING + ")" + STRING)
    public static @Nullable String variable(String name) {
        return environment().getOrDefault(name, name.equals("ROCKSDB_MUSL_LIBC") ? "false" : null);
    }

    @Hook("java/lang/System.getProperties()Ljava/util/Properties;")
    public static Properties properties() {
        return JavaProcess.current().properties();
    }

    @Hook("java/lang/System.getProperty(" + STRING + ")" + STRING)
    public static @Nullable String property(String name) {
        return properties().getProperty(name);
    }

    @Hook("java/lang/System.getProperty(" + STRING + STRING + ")" + STRING)
    public static String property(String name, String otherwise) {
        return properties().getProperty(name, otherwise);
    }

    @Hook("java/lang/System.setProperty(" + STRING + STRING + ")" + STRING)
    public static @Nullable Object setProperty(String name, String value) {
        return properties().setProperty(name, value);
    }

    @Hook("java/lang/System.clearProperty(" + STRING + ")" + STRING)
    public static @Nullable Object clearProperty(String name) {
        return properties().remove(name);
    }

    @Hook("java/lang/Boolean.getBoolean(" + STRING + ")Z")
    public static boolean flag(String name) {
        return Boolean.parseBoolean(property(name));
    }

    @Hook("java/lang/Integer.getInteger(" + STRING + "I)Ljava/lang/Integer;")
    public static Integer integer(String name, int otherwise) {
        return Integer.decode(property(name, Integer.toString(otherwise)));
    }

    @Hook("java/lang/Long.getLong(" + STRING + "J)Ljava/lang/Long;")
    public static Long number(String name, long otherwise) {
        return Long.decode(property(name, Long.toString(otherwise)));
    }

    /** The standard input stays open, and is empty. That of this JVM carries its requests. */
    @Hook("java/lang/System.in")
    public static InputStream standardInput(InputStream ofJvm) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return read(new byte[1], 0, 1);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                SimulatedThread.current().await(() -> false, Fiber.NO_TIMEOUT);
                throw new InterruptedIOException();
            }
        };
    }

    @Hook("java/lang/ClassLoader.getSystemClassLoader()Ljava/lang/ClassLoader;")
    public static ClassLoader systemLoader() {
        return SimulatedProcess.current().spec().classLoader();
    }

    @Hook("java/net/InetAddress.getLocalHost()Ljava/net/InetAddress;")
    public static InetAddress localHost() {
        return InetAddress.getLoopbackAddress();
    }

    @Hook({"java/lang/ProcessHandle.pid()J", "java/lang/management/RuntimeMXBean.getPid()J"})
    public static long pid() {
        return SimulatedProcess.current()
                .local("pid", Long.class, () -> SimulatedThread.current().id());
    }

    @Hook("java/lang/management/RuntimeMXBean.getName()" + STRING)
    public static String jvmName() {
        return pid() + "@localhost";
    }

    @Hook("java/util/concurrent/ForkJoinPool.commonPool()Ljava/util/concurrent/ForkJoinPool;")
    public static ForkJoinPool commonPool() {
        return SimulatedThread.current().commonPool();
    }

    /** In the JVM's directory, a replay would find its random name taken, and draw another. */
    @Hook("java/nio/file/Files.createTempDirectory(" + STRING + ATTRIBUTES + ")Ljava/nio/file/Path;")
    public static Path temporaryDirectory(String prefix) throws IOException {
        return Files.createTempDirectory(Path.of(property("java.io.tmpdir", "")), prefix);
    }

    @Hook("java/nio/file/Files.createTempFile(" + STRING + STRING + ATTRIBUTES + ")Ljava/nio/file/Path;")
    public static Path temporaryFile(String prefix, String suffix) throws IOException {
        return Files.createTempFile(Path.of(property("java.io.tmpdir", "")), prefix, suffix);
    }

    /** A real thread would shut the JDK's executor down, whenever the garbage collector finds it unreachable. */
    @Hook("java/util/concurrent/Executors.newSingleThreadExecutor()Ljava/util/concurrent/ExecutorService;")
    public static ExecutorService singleThread() {
        return singleThread(Executors.defaultThreadFactory());
    }

    @Hook("java/util/concurrent/Executors.newSingleThreadExecutor(Ljava/util/concurrent/ThreadFactory;)"
            + "Ljava/util/concurrent/ExecutorService;")
    public static ExecutorService singleThread(ThreadFactory threads) {
        return Executors.unconfigurableExecutorService(Executors.newFixedThreadPool(1, threads));
    }

    /**
     * No reference ever arrives: the garbage collector is not simulated, and the JDK would block the whole simulation.
     */
    @Hook("java/lang/ref/ReferenceQueue.remove(J)Ljava/lang/ref/Reference;")
    public static @Nullable Reference<?> awaitReference(ReferenceQueue<?> queue, long millis)
            throws InterruptedException {
        Thread.sleep(millis == 0 ? Long.MAX_VALUE : millis);
        return null;
    }

    @Hook("java/lang/ref/ReferenceQueue.remove()Ljava/lang/ref/Reference;")
    public static @Nullable Reference<?> awaitReference(ReferenceQueue<?> queue) throws InterruptedException {
        return awaitReference(queue, 0);
    }

    /** H2 names a thread after the real path of its file, which would differ in each run. */
    @Hook("java/nio/file/Path.toRealPath([Ljava/nio/file/LinkOption;)Ljava/nio/file/Path;")
    public static Path realPath(Path path, LinkOption... options) throws IOException {
        return stable(path.toRealPath(options));
    }

    @Hook("java/io/File.getCanonicalFile()Ljava/io/File;")
    public static File canonicalFile(File file) throws IOException {
        return stable(file.getCanonicalFile().toPath()).toFile();
    }

    @Hook("java/io/File.getCanonicalPath()" + STRING)
    public static String canonicalPath(File file) throws IOException {
        return canonicalFile(file).getPath();
    }

    private static Path stable(Path real) throws IOException {
        Path link = JavaProcess.current().stableDirectory();
        Path target = link.toRealPath();
        return real.startsWith(target) ? link.resolve(target.relativize(real)) : real;
    }

    /** These would change the whole JVM. Tomcat sets the factory, which a JVM allows only once. */
    @Hook({
        "java/net/URL.setURLStreamHandlerFactory(Ljava/net/URLStreamHandlerFactory;)V",
        "java/util/TimeZone.setDefault(Ljava/util/TimeZone;)V",
        "java/util/Locale.setDefault(Ljava/util/Locale;)V",
        "java/lang/System.setOut(Ljava/io/PrintStream;)V",
        "java/lang/System.setErr(Ljava/io/PrintStream;)V"
    })
    public static void skip() {}

    @Hook("java/lang/Thread.setDefaultUncaughtExceptionHandler(Ljava/lang/Thread$UncaughtExceptionHandler;)V")
    public static void setDefaultHandler(Thread.@Nullable UncaughtExceptionHandler handler) {
        SimulatedProcess.current().setDefaultHandler(handler);
    }

    /**
     * The JDK's loggers are shared. A handler must see only its own process, and a kill must lose what it has buffered.
     */
    @Hook("java/util/logging/Logger.addHandler(Ljava/util/logging/Handler;)V")
    public static void addHandler(Logger logger, Handler handler) {
        logger.addHandler(handler);
        if (logger.getClass().getClassLoader() == null) {
            SimulatedProcess owner = SimulatedProcess.current();
            Filter own = handler.getFilter();
            handler.setFilter(line -> Fiber.running() instanceof SimulatedThread thread
                    && thread.process().equals(owner)
                    && (own == null || own.isLoggable(line)));
            JavaProcess.onExit(owner, () -> logger.removeHandler(handler));
        }
    }

    /** The JVM orders methods by the addresses of their names. */
    @Hook("java/lang/Class.getDeclaredMethods()[Ljava/lang/reflect/Method;")
    public static Method[] declaredMethods(Class<?> type) {
        return sorted(type.getDeclaredMethods());
    }

    @Hook("java/lang/Class.getMethods()[Ljava/lang/reflect/Method;")
    public static Method[] methods(Class<?> type) {
        return sorted(type.getMethods());
    }

    private static Method[] sorted(Method[] methods) {
        Arrays.sort(
                methods,
                Comparator.comparing(Method::getName)
                        .thenComparingInt(Method::getParameterCount)
                        .thenComparing(Method::toString));
        return methods;
    }

    /** The JDK would keep the drivers of all earlier starts, and look for drivers only once. */
    @Hook({
        "java/sql/DriverManager.registerDriver(Ljava/sql/Driver;)V",
        "java/sql/DriverManager.registerDriver(Ljava/sql/Driver;Ljava/sql/DriverAction;)V"
    })
    public static void register(Driver driver) {
        JavaProcess.current().drivers().add(driver);
    }

    @Hook("java/sql/DriverManager.getDrivers()Ljava/util/Enumeration;")
    public static Enumeration<Driver> drivers() {
        ServiceLoader.load(Driver.class, systemLoader()).forEach(registersItself -> {});
        return Collections.enumeration(List.copyOf(JavaProcess.current().drivers()));
    }

    @Hook("java/sql/DriverManager.getDriver(" + STRING + ")Ljava/sql/Driver;")
    public static Driver driver(String url) throws SQLException {
        for (Driver driver : Collections.list(drivers())) {
            if (driver.acceptsURL(url)) {
                return driver;
            }
        }
        throw new SQLException("No suitable driver found for " + url, "08001");
    }

    @Hook(CONNECT + "Ljava/util/Properties;)Ljava/sql/Connection;")
    public static Connection connect(String url, Properties settings) throws SQLException {
        return driver(url).connect(url, settings);
    }

    @Hook(CONNECT + ")Ljava/sql/Connection;")
    public static Connection connect(String url) throws SQLException {
        return connect(url, new Properties());
    }

    @Hook(CONNECT + STRING + STRING + ")Ljava/sql/Connection;")
    public static Connection connect(String url, @Nullable String user, @Nullable String password) throws SQLException {
        Properties settings = new Properties();
        settings.compute("user", (key, none) -> user);
        settings.compute("password", (key, none) -> password);
        return connect(url, settings);
    }
}
