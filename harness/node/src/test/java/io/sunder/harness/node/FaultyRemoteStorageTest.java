package io.sunder.harness.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultyRemoteStorageTest {
    private static final RemoteLogSegmentMetadata SEGMENT = new RemoteLogSegmentMetadata(
            RemoteLogSegmentId.generateNew(new TopicIdPartition(Uuid.ONE_UUID, 0, "orders")),
            0,
            9,
            0,
            1,
            0,
            100,
            Map.of(0, 0L));

    private final List<String> calls = new ArrayList<>();
    private final FaultyRemoteStorage storage = new FaultyRemoteStorage((RemoteStorageManager) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {RemoteStorageManager.class}, (proxy, method, arguments) -> {
                calls.add(method.getName());
                return null;
            }));

    @TempDir
    private Path faults;

    @BeforeEach
    void configure() {
        storage.configure(Map.of("faults.dir", faults.toString()));
        calls.clear();
    }

    @Test
    void onlyTheListedOperationsFailAndOnlyUntilTheHeal() throws IOException, RemoteStorageException {
        Path fault = Files.writeString(faults.resolve("remote-store-error"), "0 upload read");
        assertThatThrownBy(() -> storage.fetchLogSegment(SEGMENT, 0)).isExactlyInstanceOf(RemoteStorageException.class);
        storage.deleteLogSegmentData(SEGMENT);
        Files.writeString(fault, "");
        storage.fetchLogSegment(SEGMENT, 0);

        assertThat(calls).containsExactly("deleteLogSegmentData", "fetchLogSegment");
    }

    @Test
    void anUploadFailsIfOneOfItsFilesIsGone() throws IOException, RemoteStorageException {
        Path file = Files.createFile(faults.resolve("segment"));
        Path index = Files.createFile(faults.resolve("txnindex"));
        var data = new LogSegmentData(file, file, file, Optional.of(index), file, ByteBuffer.allocate(0));
        storage.copyLogSegmentData(SEGMENT, data);
        Files.delete(index);

        assertThatThrownBy(() -> storage.copyLogSegmentData(SEGMENT, data)).hasMessageContaining("txnindex");
        assertThat(calls).containsExactly("copyLogSegmentData");
    }

    @Test
    void aSlowCallReachesTheStoreAfterTheLatency() throws IOException, RemoteStorageException {
        Files.writeString(faults.resolve("slow-remote-store"), "50 delete");
        long start = System.nanoTime();
        storage.deleteLogSegmentData(SEGMENT);

        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(50_000_000);
        assertThat(calls).containsExactly("deleteLogSegmentData");
    }
}
