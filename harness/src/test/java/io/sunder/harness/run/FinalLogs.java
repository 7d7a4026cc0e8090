package io.sunder.harness.run;

import com.github.luben.zstd.ZstdInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Counts the acknowledged records of a run that the brokers' segment files lack. It uses neither the checker nor any
 * read of the history. The logs must be small enough to be kept, and only DeleteRecords may have removed records.
 *
 * @param lost the records that no segment has, or that an abort marker follows
 */
record FinalLogs(long acknowledged, long lost) {
    /** The longest log of a partition, and the values that it has not aborted. */
    private record Log(long start, long end, Set<Long> values) {}

    static FinalLogs of(RunDirectory run) throws IOException {
        Map<String, Log> logs = new HashMap<>();
        long acknowledged = 0;
        long lost = 0;
        for (JsonNode send : acknowledgedSends(run)) {
            String partition = send.get(1).asString();
            if (!logs.containsKey(partition)) {
                logs.put(partition, longestLog(run, partition));
            }
            JsonNode record = send.get(2);
            long offset = record.isArray() ? record.get(0).asLong(-1) : -1;
            long value = (record.isArray() ? record.get(1) : record).asLong();
            boolean deleted = offset >= 0 && offset < logs.get(partition).start;
            acknowledged++;
            lost += deleted || logs.get(partition).values.contains(value) ? 0 : 1;
        }
        return new FinalLogs(acknowledged, lost);
    }

    private static List<JsonNode> acknowledgedSends(RunDirectory run) throws IOException {
        try (InputStream in = new ZstdInputStream(Files.newInputStream(run.history()))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(JsonMapper.shared()::readTree)
                    .filter(event -> event.path("type").asString("").equals("ok"))
                    .filter(event ->
                            List.of("send", "txn").contains(event.path("f").asString("")))
                    .flatMap(event -> event.path("value").valueStream())
                    .filter(step -> step.get(0).asString().equals("send"))
                    .toList();
        }
    }

    private static Log longestLog(RunDirectory run, String partition) throws IOException {
        Log longest = new Log(0, -1, Set.of());
        for (Path node : list(run.nodes())) {
            if (Files.isDirectory(node.resolve("data").resolve(partition))) {
                Log log = read(node.resolve("data"), partition);
                longest = log.end > longest.end ? log : longest;
            }
        }
        if (longest.end < 0) {
            throw new IOException("no broker of " + run.path() + " has kept " + partition);
        }
        return longest;
    }

    private static Log read(Path data, String partition) throws IOException {
        Set<Long> values = new HashSet<>();
        Map<Long, List<Long>> open = new HashMap<>();
        long end = 0;
        for (Path segment : list(data.resolve(partition))) {
            byte[] bytes = segment.toString().endsWith(".log") ? Files.readAllBytes(segment) : new byte[0];
            for (RecordBatch batch :
                    MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)).batches()) {
                end = batch.nextOffset();
                List<Long> transaction = open.computeIfAbsent(batch.producerId(), unused -> new ArrayList<>());
                for (Record record : batch) {
                    if (!batch.isControlBatch()) {
                        long value = record.value().getLong();
                        values.add(value);
                        transaction.add(value);
                    } else {
                        if (ControlRecordType.parse(record.key()) == ControlRecordType.ABORT) {
                            transaction.forEach(values::remove);
                        }
                        transaction.clear();
                    }
                }
            }
        }
        return new Log(logStart(data, partition), end, values);
    }

    private static long logStart(Path data, String partition) throws IOException {
        String prefix = partition.replaceFirst("-(\\d+)$", " $1 ");
        return Files.readAllLines(data.resolve("log-start-offset-checkpoint")).stream()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .sum();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }
}
