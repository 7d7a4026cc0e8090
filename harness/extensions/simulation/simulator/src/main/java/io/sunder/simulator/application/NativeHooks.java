package io.sunder.simulator.application;

import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.kernel.Simulation;

/**
 * Refuses native code and the like, whose threads, sockets and files the simulator cannot see. Rewritten classes call
 * these methods.
 */
@SuppressWarnings("DoNotCallSuggester") // they replace calls that cannot be simulated
public final class NativeHooks {
    private static final String EXEC = "java/lang/Runtime.exec(";
    private static final String CHANNELS = "java/nio/channels/";

    private NativeHooks() {}

    /** Netty only tries its native libraries, and works without them. So does Tomcat. */
    @Hook({"java/lang/System.load(Ljava/lang/String;)V", "java/lang/System.loadLibrary(Ljava/lang/String;)V"})
    public static void load(String library) {
        if (library.matches(".*(netty|tcnative).*")) {
            throw new UnsatisfiedLinkError(library);
        }
        throw Simulation.current().unsupported("native code, such as the library " + library.replaceFirst(".*/", ""));
    }

    @Hook("java/lang/foreign/Linker.nativeLinker()Ljava/lang/foreign/Linker;")
    public static Object linker() {
        throw Simulation.current().unsupported("native code, which java.lang.foreign.Linker calls");
    }

    @Hook({"java/lang/Runtime.load(Ljava/lang/String;)V", "java/lang/Runtime.loadLibrary(Ljava/lang/String;)V"})
    public static void load(Runtime runtime, String library) {
        load(library);
    }

    @Hook({
        EXEC + "Ljava/lang/String;)Ljava/lang/Process;",
        EXEC + "[Ljava/lang/String;)Ljava/lang/Process;",
        EXEC + "Ljava/lang/String;[Ljava/lang/String;)Ljava/lang/Process;",
        EXEC + "[Ljava/lang/String;[Ljava/lang/String;)Ljava/lang/Process;",
        EXEC + "Ljava/lang/String;[Ljava/lang/String;Ljava/io/File;)Ljava/lang/Process;",
        EXEC + "[Ljava/lang/String;[Ljava/lang/String;Ljava/io/File;)Ljava/lang/Process;"
    })
    public static Process exec() {
        throw Simulation.current().unsupported("external programs");
    }

    @Hook({
        CHANNELS + "AsynchronousSocketChannel.open()L" + CHANNELS + "AsynchronousSocketChannel;",
        CHANNELS + "AsynchronousSocketChannel.open(L" + CHANNELS + "AsynchronousChannelGroup;)L" + CHANNELS
                + "AsynchronousSocketChannel;",
        CHANNELS + "AsynchronousServerSocketChannel.open()L" + CHANNELS + "AsynchronousServerSocketChannel;",
        CHANNELS + "AsynchronousServerSocketChannel.open(L" + CHANNELS + "AsynchronousChannelGroup;)L" + CHANNELS
                + "AsynchronousServerSocketChannel;",
        CHANNELS + "AsynchronousFileChannel.open(Ljava/nio/file/Path;[Ljava/nio/file/OpenOption;)L" + CHANNELS
                + "AsynchronousFileChannel;",
        CHANNELS
                + "AsynchronousFileChannel.open(Ljava/nio/file/Path;Ljava/util/Set;Ljava/util/concurrent/ExecutorService;[Ljava/nio/file/attribute/FileAttribute;)L"
                + CHANNELS + "AsynchronousFileChannel;"
    })
    public static Object asynchronousChannel() {
        throw Simulation.current().unsupported("asynchronous channels");
    }
}
