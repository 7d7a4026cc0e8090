package io.sunder.extension.hunt;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Samples of the resources that this JVM uses. Usage rises and falls with each cluster, but a leak raises the minimum.
 * The first third of the samples is warm-up, so the minimum of the last third is compared with that of the second.
 */
final class ResourceSamples {
    /** A resource, and the growth that counts as noise. */
    enum Resource {
        THREADS(3),
        DESCRIPTORS(6),
        PROCESSES(1),
        HEAP_KIB(4 << 10),
        BUFFERS_KIB(2 << 10),
        DISK_KIB(8 << 10);

        final long allowedGrowth;

        Resource(long allowedGrowth) {
            this.allowedGrowth = allowedGrowth;
        }
    }

    private final List<Map<Resource, Long>> samples = new ArrayList<>();

    /** Measures this JVM after a full garbage collection. */
    static Map<Resource, Long> measure(long diskBytes) {
        ManagementFactory.getMemoryMXBean().gc();
        UnixOperatingSystemMXBean system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long heapBytes =
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        long bufferBytes = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
        return new EnumMap<>(Map.of(
                Resource.THREADS,
                (long) ManagementFactory.getThreadMXBean().getThreadCount(),
                Resource.DESCRIPTORS,
                system.getOpenFileDescriptorCount(),
                Resource.PROCESSES,
                ProcessHandle.current().descendants().count(),
                Resource.HEAP_KIB,
                heapBytes >> 10,
                Resource.BUFFERS_KIB,
                bufferBytes >> 10,
                Resource.DISK_KIB,
                diskBytes >> 10));
    }

    /** Returns the size of the files in a directory that running nodes may be changing. */
    static long bytesIn(Path directory) {
        AtomicLong bytes = new AtomicLong();
        try {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    bytes.addAndGet(attributes.size());
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException deleted) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.get();
    }

    void add(Map<Resource, Long> sample) {
        samples.add(sample);
    }

    int size() {
        return samples.size();
    }

    /** Returns the resources that have not levelled off. */
    List<Resource> growing() {
        return Stream.of(Resource.values())
                .filter(resource -> minimum(resource, 2) - minimum(resource, 1) > resource.allowedGrowth)
                .toList();
    }

    /** Returns a table with the range of each resource in each third of the samples. */
    String table() {
        return Stream.of(Resource.values())
                .map(resource -> String.format(Locale.ROOT, "%-12s", resource)
                        + Stream.of(0, 1, 2)
                                .map(third -> String.format(
                                        Locale.ROOT, "%9d..%-9d", minimum(resource, third), maximum(resource, third)))
                                .collect(Collectors.joining()))
                .collect(Collectors.joining("\n"));
    }

    private long minimum(Resource resource, int third) {
        return values(resource, third).min(Long::compare).orElseThrow();
    }

    private long maximum(Resource resource, int third) {
        return values(resource, third).max(Long::compare).orElseThrow();
    }

    private Stream<Long> values(Resource resource, int third) {
        return samples.subList(third * size() / 3, (third + 1) * size() / 3).stream()
                .map(sample -> sample.get(resource));
    }
}
