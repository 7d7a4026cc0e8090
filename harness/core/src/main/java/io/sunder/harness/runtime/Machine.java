package io.sunder.harness.runtime;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** The cores and the memory that the nodes of all runs share. */
public record Machine(int cores, long memoryBytes) {
    /** Returns the machine of this JVM, within the limits of its container. */
    public static Machine local() {
        return new Machine(
                Runtime.getRuntime().availableProcessors(),
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
    }
}
