package io.sunder.simulator.disk;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.simulator.disk.DiskFault.Operation;
import io.sunder.simulator.disk.FileDamage.Outcome;
import io.sunder.simulator.kernel.Isolation;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.testing.Background;
import io.sunder.simulator.testing.InSimulation;
import io.sunder.simulator.testing.InSimulatorJvm;
import io.sunder.simulator.testing.Simulations;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;

class SimulatedDiskTest {
    private static final int SECTOR = FileState.SECTOR_BYTES;
    private static final long CAPACITY = 1 << 20;

    @FunctionalInterface
    private interface FileWriter {
        void write(Path file) throws IOException;
    }

    private static SimulatedDisk mount(Path root) {
        SimulatedDisk disk = new SimulatedDisk(Simulation.current(), "disk", root, CAPACITY);
        SimulatedProcess.current().mount(disk);
        return disk;
    }

    /** Like a second process, the test has no disk while the power is off. */
    private static Map<String, FileDamage> losePower(SimulatedDisk disk) throws Exception {
        List<FileDamage> damage = new ArrayList<>();
        assertThat(Simulations.exitStatus(
                        Simulations.start("outage", () -> damage.addAll(disk.losePower(file -> true)))))
                .isZero();
        return damage.stream().collect(Collectors.toMap(FileDamage::file, one -> one));
    }

    private static byte[] filled(int length, int value) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    private static ByteBuffer buffer(int length, int value) {
        return ByteBuffer.wrap(filled(length, value));
    }

    private static byte[] join(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }

    /** Writes 20 files, so that each outcome occurs, and compares each with its content before and after the fsync. */
    private static void assertLosesExactly(Path root, FileWriter writer, byte[] synced, byte[] written)
            throws Exception {
        SimulatedDisk disk = mount(root);
        for (int i = 0; i < 20; i++) {
            writer.write(root.resolve("file-" + i));
            assertThat(root.resolve("file-" + i)).hasBinaryContent(written);
        }
        assertThat(disk.hasUnsyncedWrites(file -> true)).isTrue();
        Map<String, FileDamage> damage = losePower(disk);
        assertThat(damage).hasSize(20);
        Set<Outcome> outcomes = EnumSet.noneOf(Outcome.class);
        for (FileDamage one : damage.values()) {
            byte[] left = Files.readAllBytes(root.resolve(one.file()));
            outcomes.add(one.outcome());
            assertThat(left.length).isBetween(synced.length, written.length);
            assertThat(left).isNotEqualTo(written);
            List<Boolean> kept = keptSectors(left, Arrays.copyOf(synced, written.length), written);
            switch (one.outcome()) {
                case DROPPED -> assertThat(left).isEqualTo(synced);
                case PREFIX_KEPT -> assertThat(kept).isSortedAccordingTo((a, b) -> Boolean.compare(b, a));
                case TORN -> assertThat(left).hasSameSizeAs(written);
            }
        }
        assertThat(outcomes).containsExactly(Outcome.values());
        assertThat(losePower(disk)).isEmpty();
    }

    /**
     * Requires that each sector is entirely old or entirely new, and returns for each changed one whether it is new.
     */
    private static List<Boolean> keptSectors(byte[] left, byte[] synced, byte[] written) {
        List<Boolean> kept = new ArrayList<>();
        for (int from = 0; from < left.length; from += SECTOR) {
            int to = Math.min(from + SECTOR, left.length);
            boolean isNew = Arrays.equals(left, from, to, written, from, to);
            boolean isOld = Arrays.equals(left, from, to, synced, from, to);
            assertThat(isNew || isOld)
                    .as("the sector at %d is old or new", from)
                    .isTrue();
            if (isNew != isOld) {
                kept.add(isNew);
            }
        }
        return kept;
    }

    @InSimulation(seeds = 1)
    void anAppendedTailIsLost(@TempDir Path root) throws Exception {
        FileWriter writer = file -> {
            try (FileChannel channel = FileChannel.open(file, CREATE, APPEND)) {
                channel.write(buffer(700, 1));
                channel.force(true);
                channel.write(new ByteBuffer[] {buffer(1_000, 2), buffer(1_000, 2)});
            }
        };
        assertLosesExactly(root, writer, filled(700, 1), join(filled(700, 1), filled(2_000, 2)));
    }

    @InSimulation(seeds = 1)
    void overwrittenBytesReturnAfterARename(@TempDir Path root) throws Exception {
        FileWriter writer = file -> {
            try (RandomAccessFile out =
                    new RandomAccessFile(root.resolve("draft").toFile(), "rw")) {
                out.write(filled(3_000, 1));
                out.getFD().sync();
                Files.move(root.resolve("draft"), file);
                out.seek(1_000);
                out.write(filled(1_000, 3));
                out.getChannel().write(buffer(2_000, 2), 1_000);
            }
        };
        assertLosesExactly(root, writer, filled(3_000, 1), join(filled(1_000, 1), filled(2_000, 2)));
    }

    @InSimulation(seeds = 1)
    void aMappingLosesWhatWasNotForced(@TempDir Path root) throws Exception {
        FileWriter writer = file -> {
            MappedByteBuffer mapping;
            try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
                out.setLength(8_192);
                mapping = out.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 8_192);
            }
            mapping.put(filled(700, 1));
            mapping.force();
            mapping.put(100, filled(2_000, 2));
        };
        assertLosesExactly(
                root,
                writer,
                Arrays.copyOf(filled(700, 1), 8_192),
                Arrays.copyOf(join(filled(100, 1), filled(2_000, 2)), 8_192));
    }

    @InSimulation(seeds = 1)
    void aTruncationIsDurableAndTheTransferAfterItIsNot(@TempDir Path root, @TempDir Path elsewhere) throws Exception {
        Path source = Files.write(elsewhere.resolve("source"), filled(20_000, 2));
        FileWriter writer = file -> {
            try (FileChannel out = FileChannel.open(file, CREATE, WRITE);
                    FileChannel in = FileChannel.open(source, READ)) {
                out.write(buffer(3_000, 1));
                out.force(true);
                out.truncate(700);
                out.transferFrom(in, 700, 20_000);
            }
        };
        assertLosesExactly(root, writer, filled(700, 1), join(filled(700, 1), filled(20_000, 2)));
    }

    @InSimulation(seeds = 1)
    void aNewOrReopenedFileInheritsNothing(@TempDir Path root) throws Exception {
        FileWriter writer = file -> {
            for (Path synced : List.of(file, root.resolve("deleted"))) {
                try (FileOutputStream out = new FileOutputStream(synced.toFile())) {
                    out.write(filled(5_000, 1));
                    out.getFD().sync();
                }
            }
            Files.delete(root.resolve("deleted"));
            try (FileOutputStream out = new FileOutputStream(file.toFile())) {
                out.write(filled(2_000, 2));
            }
        };
        assertLosesExactly(root, writer, new byte[0], filled(2_000, 2));
    }

    /** Root can write to any file, so only another user sees this fail. */
    @InSimulation(seeds = 1)
    void aPowerLossAlsoReachesAReadOnlyFile(@TempDir Path root) throws Exception {
        SimulatedDisk disk = mount(root);
        Path file = Files.write(root.resolve("snapshot"), filled(2_000, 1));
        assertThat(file.toFile().setReadOnly()).isTrue();

        losePower(disk);

        assertThat(Files.getPosixFilePermissions(file)).doesNotContain(PosixFilePermission.OWNER_WRITE);
    }

    @InSimulation(seeds = 1)
    void anFsyncThroughAnyDescriptorProtectsTheFile(@TempDir Path root) throws Exception {
        SimulatedDisk disk = mount(root);
        Path file = Files.write(root.resolve("file"), filled(2_000, 1));
        try (FileChannel channel = FileChannel.open(file, READ)) {
            channel.force(true);
        }
        assertThat(disk.hasUnsyncedWrites(name -> true)).isFalse();
        assertThat(losePower(disk)).isEmpty();
        assertThat(file).hasBinaryContent(filled(2_000, 1));
    }

    @InSimulatorJvm
    void theDamageOfAFileDependsOnlyOnTheSeedAndItsName(@TempDir Path root) throws Exception {
        List<FileDamage> damage = new ArrayList<>();
        for (List<String> names : List.of(List.of("x", "y", "z"), List.of("z", "a", "y", "x"))) {
            Path directory = Files.createDirectory(root.resolve("disk-" + names.size()));
            Simulations.run(7, () -> {
                SimulatedDisk disk = mount(directory);
                for (String name : names) {
                    Files.write(directory.resolve(name), filled(50_000, 1));
                }
                Map<String, FileDamage> all = losePower(disk);
                List.of("x", "y", "z").forEach(name -> damage.add(all.get(name)));
            });
        }
        assertThat(damage.subList(0, 3)).isEqualTo(damage.subList(3, 6));
    }

    @InSimulation
    void aSlowDiskDelaysOnlyItsCallerUntilItIsDetached(@TempDir Path root) throws Exception {
        SimulatedDisk disk = mount(root);
        DiskFault slow = DiskFault.latency(Duration.ofSeconds(1), Duration.ofSeconds(10));
        disk.attach(slow);
        Simulation.Program save = () -> {
            FileOutputStream out = new FileOutputStream(root.resolve("file").toFile());
            try (Writer text = new OutputStreamWriter(out, StandardCharsets.UTF_8)) {
                text.append("text").flush(); // the JDK holds the writer's monitor during the write
                out.getFD().sync();
            }
        };
        Background<Boolean> writer = Background.run(save).waiting();
        assertThat(root.resolve("file")).isEmptyFile();
        writer.result();
        assertThat(elapsedSeconds()).isEqualTo(11);
        disk.detach(slow);
        save.run();
        assertThat(elapsedSeconds()).isEqualTo(11);
        assertThat(slow.count()).isEqualTo(2);
    }

    private static long elapsedSeconds() {
        return TimeUnit.NANOSECONDS.toSeconds(Simulation.current().nowNanos());
    }

    @InSimulation
    void aChannelCanBeClosedDuringADelayedWrite(@TempDir Path root) throws Exception {
        mount(root).attach(DiskFault.latency(Duration.ofSeconds(1), Duration.ZERO));
        FileChannel channel = FileChannel.open(root.resolve("file"), CREATE, WRITE);
        Background<Integer> writer =
                Background.call(() -> channel.write(buffer(9, 1))).waiting();
        channel.close();
        assertThatThrownBy(writer::result).isInstanceOf(ClosedChannelException.class);
    }

    @InSimulation(seeds = 1)
    void onlyTheChosenWriteFailsAndIsolatedCodeIsNotCounted(@TempDir Path root) throws Exception {
        DiskFault error = DiskFault.ioError(Operation.WRITE, 2, "a.log"::equals);
        mount(root).attach(error);
        try (FileChannel log = FileChannel.open(root.resolve("a.tmp"), CREATE, WRITE)) {
            log.write(buffer(1, 1));
            Files.move(root.resolve("a.tmp"), root.resolve("a.log"));
            log.write(buffer(1, 2));
            log.force(true);
            Isolation.enterLogging(1);
            log.write(buffer(1, 3));
            Isolation.exitLogging(1);
            assertThatThrownBy(() -> log.write(buffer(1, 4))).hasMessage("Input/output error");
            log.write(buffer(1, 5));
        }
        assertThat(root.resolve("a.log")).hasBinaryContent(new byte[] {1, 2, 3, 5});
        assertThat(error.firstFile()).contains("a.log");
    }

    @InSimulation(seeds = 1)
    void aFailedResizeLeavesTheLength(@TempDir Path root) throws Exception {
        mount(root).attach(DiskFault.ioError(Operation.RESIZE, 2, name -> true));
        try (RandomAccessFile file = new RandomAccessFile(root.resolve("file").toFile(), "rw")) {
            file.setLength(9);
            assertThatThrownBy(() -> file.setLength(3)).hasMessage("Input/output error");
            assertThat(file.length()).isEqualTo(9);
        }
    }

    @InSimulation(seeds = 1)
    void aFailedFsyncMakesNothingDurable(@TempDir Path root) throws Exception {
        SimulatedDisk disk = mount(root);
        try (RandomAccessFile file = new RandomAccessFile(root.resolve("file").toFile(), "rw")) {
            MappedByteBuffer mapping = file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 9);
            mapping.put((byte) 1);
            disk.attach(DiskFault.ioError(Operation.FSYNC, 1, name -> true));
            assertThatThrownBy(() -> file.getFD().sync()).isInstanceOf(SyncFailedException.class);
            disk.attach(DiskFault.ioError(Operation.FSYNC, 1, name -> true));
            assertThatThrownBy(mapping::force).isInstanceOf(UncheckedIOException.class);
            assertThat(disk.hasUnsyncedWrites(name -> true)).isTrue();
            mapping.force();
            assertThat(disk.hasUnsyncedWrites(name -> true)).isFalse();
        }
    }

    @InSimulation(seeds = 1)
    void aFullDiskRefusesOnlyWritesThatNeedSpace(@TempDir Path root) throws Exception {
        SimulatedDisk disk = mount(root);
        DiskFault full = DiskFault.fullFrom(Operation.WRITE, 2, name -> true);
        disk.attach(full);
        try (FileChannel file = FileChannel.open(root.resolve("file"), CREATE, WRITE)) {
            file.write(buffer(9, 1));
            assertThat(root.toFile().getUsableSpace()).isEqualTo(CAPACITY);
            assertThatThrownBy(() -> file.write(buffer(1, 2))).hasMessage("No space left on device");
            assertThatThrownBy(() -> Files.write(root.resolve("other"), new byte[1]))
                    .hasMessage("No space left on device");
            assertThat(Files.getFileStore(root).getUsableSpace()).isZero();
            file.write(buffer(9, 3), 0);
            disk.detach(full);
            file.write(buffer(1, 3));
        }
        assertThat(root.resolve("file")).hasBinaryContent(filled(10, 3));
    }

    @InSimulation(seeds = 1)
    void aFileHasTheVirtualTimeOfItsLastChange(@TempDir Path root) throws Exception {
        SimulatedDisk disk = mount(root);
        SimulatedProcess.current().setClockOffset(Duration.ofHours(1));
        Thread.sleep(5_000);
        Path file = Files.write(root.resolve("draft"), new byte[1]);
        long writtenMillis = System.currentTimeMillis();
        Thread.sleep(5_000);
        Path renamed = Files.move(file, root.resolve("file"));
        assertThat(disk.change(() -> true)).isTrue();
        assertThat(renamed.toFile().lastModified()).isEqualTo(writtenMillis);
        assertThat(file.toFile().lastModified()).isZero();

        Files.setLastModifiedTime(renamed, FileTime.fromMillis(4_711));
        assertThat(Files.getLastModifiedTime(renamed).toMillis()).isEqualTo(4_711);
        Files.delete(renamed);
        assertThat(file.toFile().createNewFile()).isTrue();
        assertThat(file.toFile().lastModified()).isEqualTo(System.currentTimeMillis());
    }
}
