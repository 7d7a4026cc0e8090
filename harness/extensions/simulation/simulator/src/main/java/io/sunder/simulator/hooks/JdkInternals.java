package io.sunder.simulator.hooks;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Random;
import java.util.Timer;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import org.jspecify.annotations.Nullable;

/** The members of the JDK that the simulator needs and that are not public. See {@link Internal}. */
public final class JdkInternals {
    private JdkInternals() {}

    @Internal(value = "java/lang/Thread.fiber", added = true)
    static native @Nullable Fiber fiber(Thread thread);

    @Internal(value = "java/lang/Thread.fiber", added = true)
    static native void setFiber(Thread thread, Fiber fiber);

    @Internal(value = "java/util/Random.unseeded", added = true)
    static native boolean isUnseeded(Random random);

    @Internal(value = "java/util/Random.unseeded", added = true)
    static native void setUnseeded(Random random, boolean unseeded);

    @Internal("java/lang/Thread.interrupted")
    static native void setInterrupted(Thread thread, boolean interrupted);

    @Internal("java/lang/Thread.currentCarrierThread()Ljava/lang/Thread;")
    static native Thread carrier();

    @SwitchesThread
    @Internal("java/lang/Thread.setCurrentThread(Ljava/lang/Thread;)V")
    static native void setCurrentThread(Thread carrier, Thread thread);

    @Internal("java/lang/Thread.sleepNanos0(J)V")
    static native void sleep(long nanos) throws InterruptedException;

    @Internal("jdk/internal/misc/Unsafe.park(ZJ)V")
    static native void park(Object unsafe, boolean absolute, long time);

    @Internal("jdk/internal/misc/Unsafe.unpark(Ljava/lang/Object;)V")
    static native void unpark(Object unsafe, Object thread);

    @Internal("jdk/internal/misc/VM.getNanoTimeAdjustment(J)J")
    static native long nanoTimeAdjustment(long offsetSeconds);

    /** Returns 0 until {@code System.initPhase1} has ended. */
    @Internal("jdk/internal/misc/VM.initLevel()I")
    static native int initLevel();

    @Internal("jdk/internal/vm/ContinuationScope.<init>(Ljava/lang/String;)V")
    static native Object newScope(String name);

    @Internal("jdk/internal/vm/Continuation.<init>(Ljdk/internal/vm/ContinuationScope;Ljava/lang/Runnable;)V")
    static native Object newContinuation(Object scope, Runnable body);

    @Internal("jdk/internal/vm/Continuation.run()V")
    static native void runContinuation(Object continuation);

    @Internal("jdk/internal/vm/Continuation.yield(Ljdk/internal/vm/ContinuationScope;)Z")
    static native boolean yieldContinuation(Object scope);

    @Internal("jdk/internal/vm/Continuation.getStackTrace()[Ljava/lang/StackTraceElement;")
    static native StackTraceElement[] stackTrace(Object continuation);

    /** Returns the thread that holds a lock exclusively, or null. */
    @Internal("java/util/concurrent/locks/AbstractOwnableSynchronizer.exclusiveOwnerThread")
    public static native @Nullable Thread owner(AbstractOwnableSynchronizer lock);

    /** Returns the address of the JVM's own structure for a thread, or 0 if the operating system does not run it. */
    @Internal("java/lang/Thread.eetop")
    static native long nativeThread(Thread thread);

    @Internal("java/lang/Thread.eetop")
    static native void setNativeThread(Thread thread, long address);

    @Internal(value = "java/io/FileDescriptor.openFile", added = true)
    static native MountedFiles.@Nullable OpenFile openFile(FileDescriptor descriptor);

    @Internal(value = "java/io/FileDescriptor.openFile", added = true)
    static native void setOpenFile(FileDescriptor descriptor, MountedFiles.@Nullable OpenFile file);

    @Internal("java/io/FileDescriptor.fd")
    static native int number(FileDescriptor descriptor);

    @Internal("java/io/FileDescriptor.append")
    static native boolean appends(FileDescriptor descriptor);

    @Internal("sun/nio/ch/FileChannelImpl.fd")
    static native FileDescriptor descriptor(FileChannel channel);

    @Internal("java/nio/MappedByteBuffer.fd")
    static native @Nullable FileDescriptor descriptor(MappedByteBuffer mapping);

    /** Returns the position of a descriptor if {@code position} is negative. */
    @Internal("sun/nio/ch/UnixFileDispatcherImpl.seek0(Ljava/io/FileDescriptor;J)J")
    static native long seek(FileDescriptor descriptor, long position) throws IOException;

    @Internal("sun/nio/ch/UnixFileDispatcherImpl.size0(Ljava/io/FileDescriptor;)J")
    static native long size(FileDescriptor descriptor) throws IOException;

    @Internal("java/util/Timer.thread")
    static native Thread thread(Timer timer);
}
