package io.sunder.harness.diagnosis;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.diagnosis.LoggedExceptions.Logged;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the exceptions in the nodes' logs, and the errors in their responses, that came with a stall or an exit. See
 * {@code docs/contributing/contract/results.md#errors-of-a-stall-or-an-exit}.
 */
final class StallErrors {
    private static final String LOGGED = "the server logs show ";
    private static final int MAX_EXCEPTIONS = 3;
    private static final int MAX_PROTOCOL_ERRORS = 2;

    /** An exception that was routine counts again if it becomes this many times as frequent. */
    private static final int SURGE = 2;

    /** The exceptions of a broken connection, a change of leader or coordinator, or a small ISR. */
    private static final Pattern OF_FAULTS = Pattern.compile("IOException: (Connection|Client was shutdown|Broken pipe)"
            + "|(Disconnect|Timeout|Connect|Socket|ClosedChannel|Interrupted|NotController|NotLeaderOrFollower"
            + "|NotEnoughReplicas|OutOfOrderSequence|Fenced\\w*|UnknownLeaderEpoch)Exception(:|$)");

    /** The numbers and ids in which the messages of one exception differ. */
    private static final Pattern VARIABLE = Pattern.compile("[\\w-]*\\d[\\w-]*");

    /** A client, and one thing that it requests from a node. */
    private record Requester(String node, String client, String clientId, String api, String partition) {}

    /** The occurrences of one exception or error. */
    private static final class Tally {
        private final String text;
        private final SortedSet<String> nodes = new TreeSet<>();
        private long count;
        private long firstNanos = Long.MAX_VALUE;
        private long lastNanos = Long.MIN_VALUE;

        Tally(String text) {
            this.text = text;
        }

        Tally add(String node, long nanos) {
            return add(Set.of(node), 1, nanos, nanos);
        }

        Tally add(Tally other) {
            return add(other.nodes, other.count, other.firstNanos, other.lastNanos);
        }

        private Tally add(Set<String> where, long times, long first, long last) {
            nodes.addAll(where);
            count += times;
            firstNanos = Math.min(firstNanos, first);
            lastNanos = Math.max(lastNanos, last);
            return this;
        }

        String describe() {
            return text + " (" + String.join(", ", nodes) + "; "
                    + (count == 1 ? "once, at " : counted(count, "time") + " from ") + Extent.seconds(firstNanos) + ")";
        }
    }

    /** The cluster was undisturbed until this time. All times are nanoseconds since the start of the run. */
    private final long calmNanos;

    /** The start of the stall or, if the finding does not say, the last injection or heal before its end. */
    private final long fromNanos;

    private final long toNanos;
    private final boolean duringFault;

    /** The causes in the verdict, which quote the exception with which a node exited. */
    private final String told;

    private StallErrors(Verdict verdict, long beginNanos, long endNanos) {
        long[] faultNanos = verdict.faults().stream()
                .flatMapToLong(fault -> LongStream.concat(LongStream.of(fault.beginNanos()), fault.endNanos().stream()))
                .filter(nanos -> nanos <= endNanos)
                .toArray();
        this.fromNanos = beginNanos < endNanos
                ? beginNanos
                : LongStream.of(faultNanos).max().orElse(0);
        this.calmNanos = LongStream.of(faultNanos).reduce(fromNanos, Math::min);
        this.toNanos = endNanos;
        this.told = String.join("\n", verdict.reasons());
        this.duringFault = verdict.faults().stream()
                .anyMatch(fault -> fault.beginNanos() <= endNanos
                        && endNanos < fault.endNanos().orElse(Long.MAX_VALUE));
    }

    /**
     * Describes the errors of the first stall or exit, one in each line: exceptions by time, then protocol errors by
     * frequency. There are none if availability is neither violated nor undecided, and no node broke a rule.
     */
    static Clues of(Verdict verdict, HistoryIndex history, TraceFile trace, Optional<Path> run) {
        long lastNanos = history.times().lastTime();
        boolean undecided = verdict.unknown().stream()
                .anyMatch(reason -> reason.guarantees().equals(List.of(Guarantee.AVAILABILITY)));
        return verdict.violations().stream()
                .filter(found -> found.kind().guarantee() == Guarantee.AVAILABILITY
                        || found.kind().concernsNode())
                .filter(found -> !found.kind().isInvariant()) // its faulty step is the cause
                .flatMap(found -> found.extents().stream())
                .min(Comparator.comparingLong(Extent::detectedNanos))
                .map(first -> new StallErrors(verdict, first.fromNanos(), first.detectedNanos()))
                .or(() -> undecided ? Optional.of(new StallErrors(verdict, lastNanos, lastNanos)) : Optional.empty())
                .map(errors -> errors.describe(history, trace, run))
                .orElse(new Clues(List.of(), Optional.empty()));
    }

    private Clues describe(HistoryIndex history, TraceFile trace, Optional<Path> run) {
        List<String> lines = new ArrayList<>();
        List<Tally> exceptions = List.of();
        Optional<Instant> start = history.header().flatMap(HistoryHeader::started);
        try {
            if (run.isPresent() && start.isPresent()) {
                exceptions = exceptions(RunDirectory.of(run.get()).nodes(), start.get());
            }
        } catch (IOException | HistoryException e) {
            lines.add("the server logs cannot be read: " + e);
        }
        List<Tally> protocolErrors = protocolErrors(trace);
        lines.addAll(first(MAX_EXCEPTIONS, exceptions));
        lines.addAll(first(MAX_PROTOCOL_ERRORS, protocolErrors));
        Stream<Tally> unusual = exceptions.stream().filter(tally -> !isOfFaults(tally));
        return new Clues(
                lines,
                Stream.concat(unusual, protocolErrors.stream())
                        .findFirst()
                        .map(tally -> tally.text.replace(LOGGED, "")));
    }

    private static List<String> first(int limit, List<Tally> all) {
        List<String> lines =
                new ArrayList<>(all.stream().limit(limit).map(Tally::describe).toList());
        if (all.size() > limit) {
            lines.set(limit - 1, lines.get(limit - 1) + "; and " + counted(all.size() - limit, "other"));
        }
        return lines;
    }

    /** One exception can stop a thread for good, so an unusual one counts even if it is long past. */
    private List<Tally> exceptions(Path nodes, Instant start) throws IOException {
        Map<String, List<Logged>> alike = new HashMap<>();
        try (Stream<Path> all = Files.isDirectory(nodes) ? Files.list(nodes) : Stream.empty()) {
            for (Path node : all.filter(each -> Files.isRegularFile(new NodeFiles(each).log()))
                    .toList()) {
                LoggedExceptions.read(node, start, logged -> {
                    if (logged.nanos() <= toNanos) {
                        String form = logged.type()
                                + VARIABLE.matcher(logged.message()).replaceAll("");
                        alike.computeIfAbsent(form, _ -> new ArrayList<>()).add(logged);
                    }
                });
            }
        }
        return alike.values().stream()
                .filter(same ->
                        !wasRoutine(same) && !told.contains("." + same.get(0).type() + ": "))
                .map(StallErrors::tally)
                .filter(tally -> !isOfFaults(tally) || (!duringFault && persists(tally)))
                .sorted(Comparator.comparing(StallErrors::isOfFaults)
                        .thenComparingLong(tally -> tally.firstNanos)
                        .thenComparing(tally -> tally.text))
                .toList();
    }

    private static Tally tally(List<Logged> same) {
        Logged first = same.stream()
                .min(Comparator.comparingLong(Logged::nanos).thenComparing(Logged::node))
                .orElseThrow();
        Tally tally = new Tally(LOGGED + first.type() + (first.message().isEmpty() ? "" : ": " + first.message()));
        same.forEach(logged -> tally.add(logged.node(), logged.nanos()));
        return tally;
    }

    private static boolean isOfFaults(Tally exception) {
        return OF_FAULTS.matcher(exception.text).find();
    }

    /** Returns whether an exception occurred at startup or repeatedly in calm times, and did not surge in the stall. */
    private boolean wasRoutine(List<Logged> same) {
        long before = same.stream().filter(logged -> logged.nanos() < calmNanos).count();
        long during =
                same.stream().filter(logged -> logged.nanos() >= fromNanos).count();
        long calmLength = calmNanos - same.stream().mapToLong(Logged::nanos).reduce(0, Math::min);
        boolean usual = before > 1 || same.stream().anyMatch(logged -> logged.nanos() < 0);
        return usual && (double) during * calmLength <= (double) SURGE * before * (toNanos - fromNanos);
    }

    /** Returns whether an error recurred into the second half of the stall. Those of a fault end soon after it. */
    private boolean persists(Tally tally) {
        return tally.count > 1 && tally.lastNanos >= (fromNanos + toNanos) / 2;
    }

    /**
     * Returns the protocol errors that kept recurring. Routine errors, and those that a fault causes, are followed by a
     * success.
     */
    private List<Tally> protocolErrors(TraceFile trace) {
        Map<Requester, Map<String, Tally>> sinceSuccess = new LinkedHashMap<>();
        trace.read(entry -> {
            if (entry instanceof TraceMessage message
                    && message.body() instanceof MessageBody.ResponseBody body
                    && message.handling() != TraceMessage.Handling.INJECTED
                    && message.timeNanos() <= toNanos) {
                count(sinceSuccess, message, "", body.error());
                message.withoutInjected().body().partitions().stream()
                        .filter(part -> !part.error().equals(body.error())
                                || part.error().equals(MessageBody.NO_ERROR))
                        .forEach(part -> count(sinceSuccess, message, part.partition(), part.error()));
            }
        });
        Map<String, Tally> byError = new HashMap<>();
        sinceSuccess.values().stream()
                .flatMap(errors -> errors.values().stream())
                .filter(this::persists)
                .forEach(tally -> byError.merge(tally.text, tally, Tally::add));
        return byError.values().stream()
                .sorted(Comparator.comparingLong((Tally tally) -> -tally.count).thenComparing(tally -> tally.text))
                .toList();
    }

    private static void count(
            Map<Requester, Map<String, Tally>> sinceSuccess, TraceMessage response, String partition, String error) {
        String api = response.body().api();
        Requester requester = new Requester(response.from(), response.to(), response.clientId(), api, partition);
        if (error.equals(MessageBody.NO_ERROR)) {
            sinceSuccess.remove(requester);
        } else {
            sinceSuccess
                    .computeIfAbsent(requester, _ -> new HashMap<>())
                    .computeIfAbsent(error, _ -> new Tally(api + " failed with " + error))
                    .add("node " + response.from(), response.timeNanos());
        }
    }
}
