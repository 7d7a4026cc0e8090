package io.sunder.harness.fault.admin;

import io.sunder.harness.fault.AdminException;
import io.sunder.workloads.client.PartitionNames;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DeleteRecordsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;

/** The admin requests that go to the leaders of several partitions. Each partition succeeds or fails by itself. */
record PartitionRequests(Admin admin) {
    private static final int TIMEOUT_MS = 1_000;

    /** Returns the offsets of the partitions whose leaders respond in time. */
    Map<String, Long> offsets(Collection<String> partitions, OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> requested = new LinkedHashMap<>();
        partitions.forEach(partition -> requested.put(PartitionNames.parse(partition), spec));
        ListOffsetsResult result = admin.listOffsets(requested, new ListOffsetsOptions().timeoutMs(TIMEOUT_MS));
        Map<String, Long> offsets = new TreeMap<>();
        for (TopicPartition partition : requested.keySet()) {
            KafkaAdministrator.tryGet(result.partitionResult(partition))
                    .ifPresent(found -> offsets.put(partition.toString(), found.offset()));
        }
        return offsets;
    }

    /** See {@code Administrator.deleteRecords}. */
    void deleteRecords(Map<String, Long> beforeOffsets) {
        Map<TopicPartition, RecordsToDelete> requested = new LinkedHashMap<>();
        beforeOffsets.forEach((partition, offset) ->
                requested.put(PartitionNames.parse(partition), RecordsToDelete.beforeOffset(offset)));
        List<Throwable> rejections = admin
                .deleteRecords(requested, new DeleteRecordsOptions().timeoutMs(TIMEOUT_MS))
                .lowWatermarks()
                .values()
                .stream()
                .flatMap(result -> rejection(result).stream())
                .toList();
        if (rejections.size() == requested.size()) {
            throw new AdminException(
                    "the records of " + beforeOffsets.keySet() + " cannot be deleted: "
                            + rejections.get(0).getMessage(),
                    rejections.get(0));
        }
    }

    /** Waits for a request, which the client's own timeout bounds. */
    private static Optional<Throwable> rejection(KafkaFuture<?> result) {
        try {
            result.get();
            return Optional.empty();
        } catch (ExecutionException e) {
            return Optional.ofNullable(e.getCause()).filter(cause -> !(cause instanceof RetriableException));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminException("interrupted while deleting records", e);
        }
    }
}
