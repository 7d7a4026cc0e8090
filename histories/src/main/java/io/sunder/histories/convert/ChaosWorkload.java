package io.sunder.histories.convert;

import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.MalformedEventException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Imports a {@code workload.log} of Redpanda's chaos tests. Its tab-separated columns are the thread, the microseconds
 * since the previous line, and the action. The workloads {@code reads_writes}, {@code rw_subscribe} and
 * {@code tx_subscribe} are supported. A value consists of the writing server and its sequence number: {@code w1/3308}.
 */
final class ChaosWorkload extends ClientLog {
    private static final Pattern LINE = Pattern.compile("-?\\d+\t\\d+\t[a-z]+(?:\t|$)");
    private static final int MAX_DIGITS = 18;
    private static final long NANOS_PER_MICRO = 1_000;

    ChaosWorkload() {
        super(
                "redpanda-chaos",
                "a workload.log of Redpanda's chaos tests (reads_writes, rw_subscribe, tx_subscribe)",
                "the directory of a chaos test (SERVER/workload.log)");
    }

    @Override
    public boolean matches(List<String> start) {
        return !start.isEmpty() && LINE.matcher(start.get(0)).lookingAt();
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
    Reader reader(List<String> start) {
        return new Workload();
    }

    private static boolean isNumber(String text) {
        return text.length() <= MAX_DIGITS && LoggedTimes.isDigits(text);
    }

    private static final class Workload implements Reader {
        private final Map<String, Worker> workers = new HashMap<>();
        private long nanos = Entry.UNTIMED;

        @Override
        public Optional<Entry> read(String text) {
            if (!LINE.matcher(text).lookingAt()) {
                throw new MalformedEventException(
                        "is not a workload.log line: expected a thread, microseconds and an action, found '"
                                + ImportNotes.excerpt(text) + "'");
            }
            String[] columns = text.split("\t", -1);
            // The first line's time is relative to the machine's start, so it is ignored.
            nanos = nanos == Entry.UNTIMED ? 0 : nanos + Long.parseLong(columns[1]) * NANOS_PER_MICRO;
            Worker worker = workers.computeIfAbsent(columns[0], Worker::new);
            List<String> arguments = Arrays.asList(columns).subList(3, columns.length);
            return Entry.of(nanos, worker.parseAction(columns[2], arguments));
        }
    }

    /** The operation that a thread has in progress. */
    private enum Activity {
        IDLE,
        SENDING,
        PROCESSING,
        COMMITTING
    }

    /** One thread: a producer, a consumer, or a transactional consume-transform-produce loop. */
    private static final class Worker {
        private final String thread;
        private String server = "";
        private String partition = "0";
        private Activity activity = Activity.IDLE;
        private boolean aborts;
        private String topicPartition = "";
        private long offset;
        private String value = "";

        Worker(String thread) {
            this.thread = thread;
        }

        Consumer<ImportListener> parseAction(String action, List<String> arguments) {
            return switch (action) {
                case "started" -> started(arguments);
                case "constructing" ->
                    arguments.contains("streaming-producer") ? sink -> {} : sink -> sink.restarted(thread);
                case "constructed", "delta", "poll" -> sink -> sink.polled(thread);
                case "msg" -> sending(ImportListener.UNNAMED_TOPIC + "-0", column(arguments, 0, action));
                case "send" ->
                    arguments.size() == 1
                            ? sending("source-" + partition, column(arguments, 0, action))
                            : sending(
                                    ImportListener.UNNAMED_TOPIC + "-" + number(arguments, 0, action),
                                    column(arguments, 1, action));
                case "read" -> read(arguments);
                case "seen" -> seen(arguments);
                case "tx" -> transaction(arguments);
                case "commit" -> committing(arguments);
                case "cmt", "brt" -> ending(action.equals("brt"));
                case "ok" -> ended(EventType.OK, arguments);
                case "err", "time" -> ended(EventType.INFO, arguments);
                case "log" -> log(arguments);
                case "event" -> sink -> sink.fault(String.join(" ", arguments), "");
                case "violation" -> sink -> sink.alarm("violation " + String.join(" ", arguments));
                default ->
                    throw new MalformedEventException("has the unknown action '" + action + "': only logs of the"
                            + " workloads reads_writes, rw_subscribe and tx_subscribe can be imported");
            };
        }

        private Consumer<ImportListener> started(List<String> arguments) {
            server = arguments.size() > 1 ? arguments.get(0) : "";
            partition = arguments.size() > 2 ? arguments.get(2) : "0";
            return sink -> {};
        }

        private Consumer<ImportListener> sending(String destination, String number) {
            activity = Activity.SENDING;
            aborts = false;
            String sent = server + "/" + number;
            return sink -> sink.sending(thread, destination, sent, Math.max(0, Integer.parseInt(thread)));
        }

        /** Parses a read. rw_subscribe logs the partition first; tx_subscribe reads a record in order to forward it. */
        private Consumer<ImportListener> read(List<String> arguments) {
            boolean subscribes = isNumber(column(arguments, 1, "read"));
            String recordPartition = subscribes
                    ? ImportListener.UNNAMED_TOPIC + "-" + number(arguments, 0, "read")
                    : "source-" + number(arguments, 2, "read");
            long recordOffset = number(arguments, subscribes ? 1 : 0, "read");
            String writer = column(arguments, subscribes ? 2 : 1, "read");
            String found = writer + "/" + column(arguments, 3, "read");
            topicPartition = recordPartition;
            offset = recordOffset;
            value = found;
            boolean local = writer.equals(server);
            return sink -> {
                sink.contractField("assignment", "subscribe");
                if (!local) {
                    sink.foreign(recordPartition, found);
                }
                if (subscribes) {
                    sink.read(thread, recordPartition, recordOffset, found);
                }
            };
        }

        /** Parses a tx_subscribe read of a forwarded record, which any forwarding attempt may have written. */
        private Consumer<ImportListener> seen(List<String> arguments) {
            if (arguments.size() == 2) {
                return sink -> {}; // rw_subscribe logs a record again that it has already read
            }
            if (arguments.size() != 5) {
                throw unsupported();
            }
            long recordOffset = number(arguments, 0, "seen");
            String found = String.join("/", arguments.subList(2, 5));
            return sink -> {
                sink.foreign("target-0", found);
                sink.read(thread, "target-0", recordOffset, found);
            };
        }

        private Consumer<ImportListener> transaction(List<String> arguments) {
            if (!arguments.isEmpty()) {
                throw unsupported();
            }
            activity = Activity.PROCESSING;
            aborts = false;
            return sink -> {};
        }

        private static MalformedEventException unsupported() {
            return new MalformedEventException(
                    "belongs to the workload tx_single_reads_writes, which cannot be imported; only"
                            + " reads_writes, rw_subscribe and tx_subscribe are supported");
        }

        private Consumer<ImportListener> committing(List<String> arguments) {
            activity = Activity.COMMITTING;
            topicPartition = ImportListener.UNNAMED_TOPIC + "-" + number(arguments, 0, "commit");
            offset = number(arguments, 1, "commit");
            return sink -> {};
        }

        private Consumer<ImportListener> ending(boolean abort) {
            aborts = abort;
            return sink -> {};
        }

        private Consumer<ImportListener> ended(EventType type, List<String> arguments) {
            Activity ended = activity;
            activity = Activity.IDLE;
            EventType outcome = aborts && type == EventType.OK ? EventType.FAIL : type;
            String error = outcome == EventType.OK ? "" : String.join(" ", arguments);
            String recordPartition = topicPartition;
            long recordOffset = offset;
            String read = value;
            return switch (ended) {
                case IDLE -> sink -> {};
                case SENDING -> {
                    boolean hasOffset = type == EventType.OK && !arguments.isEmpty() && isNumber(arguments.get(0));
                    long sent = hasOffset ? Long.parseLong(arguments.get(0)) : ImportListener.NO_OFFSET;
                    yield sink -> sink.sent(thread, outcome, sent, error);
                }
                case PROCESSING -> sink -> sink.processed(thread, recordPartition, recordOffset, read, outcome);
                case COMMITTING ->
                    sink -> sink.committed(
                            thread,
                            Map.of(recordPartition, recordOffset),
                            type == EventType.OK ? "" : "error " + error);
            };
        }

        private Consumer<ImportListener> log(List<String> arguments) {
            if (arguments.size() != 2 || !isNumber(arguments.get(1))) {
                return sink -> {};
            }
            List<String> topicPartitions = List.of(ImportListener.UNNAMED_TOPIC + "-" + arguments.get(1));
            return switch (arguments.get(0)) {
                case "assign" -> sink -> sink.assigned(thread, topicPartitions);
                case "revoke" -> sink -> sink.revoked(thread, topicPartitions, false);
                case "lost" -> sink -> sink.revoked(thread, topicPartitions, true);
                default -> sink -> {};
            };
        }

        private static String column(List<String> arguments, int i, String action) {
            if (i >= arguments.size()) {
                throw new MalformedEventException("'" + action + "' needs " + (i + 1) + " or more columns after it");
            }
            return arguments.get(i);
        }

        private static long number(List<String> arguments, int i, String action) {
            String found = column(arguments, i, action);
            if (!isNumber(found)) {
                throw new MalformedEventException(
                        "column " + (i + 1) + " after '" + action + "' must be a number, found '" + found + "'");
            }
            return Long.parseLong(found);
        }
    }
}
