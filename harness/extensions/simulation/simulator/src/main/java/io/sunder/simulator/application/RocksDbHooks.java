package io.sunder.simulator.application;

import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.kernel.Isolation;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.Simulation;
import java.lang.reflect.InvocationTargetException;
import java.util.List;

/**
 * Lets Kafka Streams use RocksDB, whose native code and threads are not simulated. Rewritten classes call these
 * methods.
 */
public final class RocksDbHooks {
    private static final String ROCKSDB = "org.rocksdb.RocksDB";

    private RocksDbHooks() {}

    /** The library is unpacked under a random name, but only once in a JVM. */
    @Hook("org/rocksdb/RocksDB.loadLibrary()V")
    public static void loadLibrary() throws ReflectiveOperationException {
        Isolation.enterInitializer();
        try {
            ApplicationHooks.systemLoader()
                    .loadClass(ROCKSDB)
                    .getMethod("loadLibrary")
                    .invoke(null);
        } finally {
            Isolation.exitInitializer();
        }
    }

    /** A kill must release the lock of a database, and lose its memtables. */
    @Hook(
            "org/rocksdb/RocksDB.open(Lorg/rocksdb/DBOptions;Ljava/lang/String;Ljava/util/List;Ljava/util/List;)Lorg/rocksdb/RocksDB;")
    public static Object open(Object options, String path, List<?> families, List<?> handles) throws Throwable {
        return openDatabase(
                List.of(base(options, "DBOptions"), String.class, List.class, List.class),
                options,
                path,
                families,
                handles);
    }

    @Hook("org/rocksdb/RocksDB.open(Lorg/rocksdb/Options;Ljava/lang/String;)Lorg/rocksdb/RocksDB;")
    public static Object open(Object options, String path) throws Throwable {
        return openDatabase(List.of(base(options, "Options"), String.class), options, path);
    }

    private static Object openDatabase(List<Class<?>> parameters, Object... arguments) throws Throwable {
        Class<?> type = parameters.get(0).getClassLoader().loadClass(ROCKSDB);
        if ((Boolean) parameters.get(0).getMethod("manualWalFlush").invoke(arguments[0])) {
            throw Simulation.current().unsupported("RocksDB's manual_wal_flush, whose buffer would survive a kill");
        }
        try {
            Object database =
                    type.getMethod("open", parameters.toArray(Class<?>[]::new)).invoke(null, arguments);
            JavaProcess.onExit(SimulatedProcess.current(), () -> abandon(type, database));
            return database;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static Class<?> base(Object options, String name) throws ClassNotFoundException {
        return options.getClass().getClassLoader().loadClass("org.rocksdb." + name);
    }

    private static void abandon(Class<?> type, Object database) throws Exception {
        if ((Boolean) type.getMethod("isOwningHandle").invoke(database)) {
            Class<?> options = type.getClassLoader().loadClass("org.rocksdb.MutableDBOptions");
            Object builder = options.getMethod("parse", String.class).invoke(null, "avoid_flush_during_shutdown=true");
            type.getMethod("setDBOptions", options)
                    .invoke(database, builder.getClass().getMethod("build").invoke(builder));
            ((AutoCloseable) database).close();
        }
    }
}
