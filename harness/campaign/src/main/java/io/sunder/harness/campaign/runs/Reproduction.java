package io.sunder.harness.campaign.runs;

import io.sunder.harness.runner.replay.ReplayComparison;
import io.sunder.histories.verdict.GuaranteesJson;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The replays of a run, and how often they reproduce one of its anomalies or, if it had none, its verdict. */
public final class Reproduction {
    private final List<Symptom> anomalies;
    private final Symptom symptom;
    private final boolean keepAll;
    private final List<RunSummary> replays = new ArrayList<>();

    /** The simulated run that each replay must equal, if any. */
    private Optional<Path> original = Optional.empty();

    private final IdentityHashMap<RunSummary, ReplayComparison> comparisons = new IdentityHashMap<>();

    /**
     * Creates a reproduction without replays.
     *
     * @param outcome the verdict of the run
     * @param anomalies the anomalies that count; if there are none, the verdict counts
     * @param keepAll whether to keep all runs instead of the first hit and the first miss
     */
    public Reproduction(Outcome outcome, List<Symptom> anomalies, boolean keepAll) {
        this.anomalies = List.copyOf(anomalies);
        this.symptom = anomalies.isEmpty() ? Symptom.verdict(outcome) : Symptom.either(anomalies);
        this.keepAll = keepAll;
    }

    /** Compares each replay with the simulated run in a directory. */
    public void expectExactly(Path run) {
        original = Optional.of(run);
    }

    /** Returns the comparison of a replay with the original run; empty if it need not be exact, or has no verdict. */
    public Optional<ReplayComparison> comparison(RunSummary replay) {
        return Optional.ofNullable(comparisons.get(replay));
    }

    /** Returns whether a replay that should be exact is not. */
    public boolean hasDiverged(RunSummary replay) {
        return comparison(replay).filter(comparison -> !comparison.exact()).isPresent();
    }

    /** Returns how many replays show the symptom. */
    public Proportion rate() {
        return symptom.rate(replays);
    }

    public Symptom symptom() {
        return symptom;
    }

    /**
     * Runs one more replay, and deletes its run unless it is {@link #kept}. Returns empty if the runner was stopped.
     */
    public Optional<RunSummary> replay(ParallelRunner runner, PlannedRun planned) throws InterruptedException {
        Optional<RunSummary> replay = runner.sample(planned);
        replay.ifPresent(replays::add);
        replay.filter(RunSummary::hasVerdict)
                .ifPresent(result -> original.ifPresent(
                        run -> comparisons.put(result, ReplayComparison.of(run, Path.of(result.runPath())))));
        replay.filter(result -> result.hasVerdict() && !kept().contains(result)).ifPresent(RunSummary::deleteRun);
        return replay;
    }

    /** Returns all replays so far, in order. */
    public List<RunSummary> replays() {
        return List.copyOf(replays);
    }

    /** Returns the replays whose run directories are kept: the first hit, miss, and replay with each anomaly. */
    public List<RunSummary> kept() {
        List<RunSummary> counted = replays.stream()
                .filter(replay -> symptom.counts(replay) || comparisons.containsKey(replay))
                .toList();
        if (keepAll) {
            return counted;
        }
        Stream<RunSummary> firstHitAndMiss = Stream.of(true, false)
                .flatMap(hit -> counted.stream()
                        .filter(replay -> (symptom.isShownBy(replay) && !hasDiverged(replay)) == hit)
                        .limit(1));
        Set<String> anomaliesSoFar = new HashSet<>();
        List<RunSummary> withAnotherAnomaly = new ArrayList<>();
        for (RunSummary replay : replays) {
            if (anomaliesSoFar.addAll(replay.violations().keySet())) {
                withAnotherAnomaly.add(replay);
            }
        }
        return Stream.concat(firstHitAndMiss, withAnotherAnomaly.stream())
                .distinct()
                .toList();
    }

    /** Returns the latest replay as a line such as {@code 3/10  invalid  14.2 s  reproduced  lost-write 12}. */
    public String lastRow(int times) {
        RunSummary replay = replays.getLast();
        String shown = symptom.isShownBy(replay) ? "reproduced" : "not shown";
        return String.format(
                        Locale.ROOT,
                        "%4d/%-4d %-13s %7.1f s  %-12s %s",
                        replays.size(),
                        times,
                        replay.status(),
                        replay.seconds(),
                        symptom.counts(replay) ? shown : "not counted",
                        replay.guarantees().records().lost() > 0
                                ? replay.guarantees().headline()
                                : replay.violations().isEmpty() ? replay.message() : replay.anomalies())
                .stripTrailing();
    }

    /** Returns the rate among the replays that show whether their target is affected, or else why there is none. */
    public String describeRate() {
        return whyNoRate()
                .map(reason -> "cannot run the scenario: " + reason)
                .orElseGet(() -> symptom.rate(decisive()).toString());
    }

    private List<RunSummary> decisive() {
        return replays.stream().filter(symptom::isDecidedBy).toList();
    }

    private Optional<String> whyNoRate() {
        return replays.stream()
                .findFirst()
                .filter(first -> decisive().isEmpty())
                .map(first -> first.message().lines().map(String::strip).collect(Collectors.joining(" ")));
    }

    /** Returns the overall rate, followed by the rate of each anomaly if there are several. */
    public List<String> summary() {
        if (!comparisons.isEmpty()) {
            // Replays of one seed are not independent runs, so they have no rate.
            long exact = comparisons.values().stream()
                    .filter(ReplayComparison::exact)
                    .count();
            return List.of(exact + " of " + replays.size() + (replays.size() == 1 ? " replay" : " replays")
                    + (exact == 1 ? " was exact" : " were exact")
                    + (exact == replays.size() && rate().hits() > 0 ? ", and reproduced " + symptom : ""));
        }
        Proportion rate = rate();
        if (rate.runs() == 0) {
            return List.of("no replay reached a verdict or tested anything; looked for " + symptom);
        }
        List<String> lines = new ArrayList<>(List.of("reproduced " + symptom + ": " + rate));
        if (anomalies.size() > 1) {
            anomalies.forEach(one -> lines.add(one + ": " + one.rate(replays)));
        }
        return lines;
    }

    /** Returns an object in the format {@code sunder-replay/1}. */
    public ObjectNode json(Path run, int times) {
        return json(run, times, symptom::counts);
    }

    /**
     * Returns that object for one of several targets, with the rate of {@link #describeRate} or else
     * {@code cannot-run}.
     */
    public ObjectNode json(Path run, int times, String target) {
        ObjectNode root = json(run, times, symptom::isDecidedBy).put("target", target);
        whyNoRate().ifPresent(reason -> root.put("cannot-run", reason));
        return root;
    }

    private ObjectNode json(Path run, int times, Predicate<RunSummary> counts) {
        ObjectNode root = JsonMapper.shared().createObjectNode();
        root.put("format", "sunder-replay/1").put("run", run.toString());
        root.put("looked-for", symptom.toString()).put("times", times);
        ArrayNode rows = root.putArray("replays");
        for (RunSummary replay : replays) {
            ObjectNode node = rows.addObject()
                    .put("verdict", replay.status())
                    .put("reproduced", symptom.isShownBy(replay))
                    .put("counted", counts.test(replay));
            comparison(replay).ifPresent(comparison -> {
                node.put("exact", comparison.exact());
                comparison.differences().forEach(node.putArray("differences")::add);
            });
            replay.violations().forEach(node.putObject("anomalies")::put);
            GuaranteesJson.write(replay.guarantees(), node);
            node.put("seconds", Math.round(replay.seconds() * 10) / 10.0)
                    .put("message", replay.message())
                    .put("folder", replay.runPath());
        }
        List<RunSummary> counted = replays.stream().filter(counts).toList();
        put(root.putObject("reproduced"), symptom.rate(counted));
        ObjectNode byAnomaly = root.putObject("by-anomaly");
        anomalies.forEach(one -> put(byAnomaly.putObject(one.toString()), one.rate(counted)));
        return root;
    }

    private static void put(ObjectNode node, Proportion rate) {
        node.put("hits", rate.hits()).put("runs", rate.runs());
        if (rate.runs() > 0) {
            node.put("rate", (double) rate.hits() / rate.runs());
        }
        node.put("low", rate.interval().low()).put("high", rate.interval().high());
    }
}
