package io.sunder.histories.convert;

import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.MalformedEventException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Imports a history file of the OpenChaos queue model. The tab-separated columns are {@code client, enqueue|dequeue,
 * REQUEST, value, sharding key, time, ...} and {@code client, enqueue|dequeue, RESPONSE, result, value, sharding key,
 * time, ...}. The file has no partitions or offsets. Each sharding key is treated as a partition, because all its
 * values go to the same one.
 */
final class OpenChaos extends ClientLog {
    private static final Pattern OPERATION = Pattern.compile("\\d+\t\\w+\t(REQUEST|RESPONSE)\t");
    private static final int MILLIS_DIGITS = 13;
    private static final String NONE = "null";

    OpenChaos() {
        super(
                "openchaos",
                "a history file of OpenChaos (queue model)",
                "bin/chaos.sh --driver driver-kafka/kafka.yaml (its history file)");
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return firstLines.stream()
                .filter(line -> !line.startsWith("fault\t"))
                .findFirst()
                .filter(line -> OPERATION.matcher(line).lookingAt())
                .isPresent();
    }

    @Override
    boolean logsPayloads() {
        return false;
    }

    @Override
    String clientName(String file, String client) {
        return file + ":" + client;
    }

    @Override
    Reader reader(List<String> firstLines) {
        return text -> {
            String[] columns = text.split("\t", -1);
            int time = time(columns);
            long nanos = Long.parseLong(columns[time]) * Entry.NANOS_PER_MS;
            if (columns[0].equals("fault")) {
                String detail = String.join(" ", List.of(columns).subList(2, time));
                return Entry.of(nanos, sink -> sink.fault(columns[1], detail));
            }
            if (!OPERATION.matcher(text).lookingAt() || time < 5) {
                throw unknown(text);
            }
            Operation operation = new Operation(columns[0], columns[3], columns[time - 2], columns[time - 1]);
            return switch (columns[1] + " " + columns[2]) {
                case "enqueue REQUEST" -> Entry.of(nanos, operation::sending);
                case "enqueue RESPONSE" -> Entry.of(nanos, operation::sent);
                case "dequeue REQUEST" -> Entry.of(nanos, sink -> {});
                case "dequeue RESPONSE" -> Entry.read(nanos, columns[0], operation::read);
                default -> throw unknown(text);
            };
        };
    }

    /** Returns the index of the time column, the only 13-digit number. The columns after it differ between versions. */
    private static int time(String[] columns) {
        for (int i = 3; i < columns.length; i++) {
            if (columns[i].length() == MILLIS_DIGITS && LoggedTimes.isDigits(columns[i])) {
                return i;
            }
        }
        throw new MalformedEventException("is not an OpenChaos history line: it has no time in milliseconds");
    }

    private static MalformedEventException unknown(String text) {
        return new MalformedEventException("is not a line of an OpenChaos queue history: expected enqueue or dequeue,"
                + " a REQUEST or a RESPONSE; found '" + ImportNotes.excerpt(text) + "'");
    }

    private record Operation(String client, String result, String value, String shard) {
        private String partition() {
            return (shard.equals(NONE) || shard.isEmpty() ? "queue" : shard) + "-0";
        }

        void sending(ImportListener sink) {
            sink.sending(client, partition(), value, Integer.parseInt(client));
        }

        /** A failed send may still have taken effect: the driver reports every error except a timeout as a failure. */
        void sent(ImportListener sink) {
            boolean ok = result.equals("SUCCESS");
            sink.sent(client, ok ? EventType.OK : EventType.INFO, ImportListener.NO_OFFSET, ok ? "" : result);
        }

        /** A failed dequeue is treated as an empty poll. */
        void read(ImportListener sink) {
            sink.contractField("assignment", "subscribe");
            if (result.equals("SUCCESS")) {
                sink.read(client, partition(), ImportListener.NO_OFFSET, value);
            }
            sink.polled(client);
        }
    }
}
