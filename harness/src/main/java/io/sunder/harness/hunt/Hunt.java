package io.sunder.harness.hunt;

import io.sunder.harness.campaign.CampaignPlan;
import io.sunder.harness.campaign.CampaignPlan.CampaignCase;
import io.sunder.harness.campaign.CampaignPlan.CaseKey;
import io.sunder.harness.campaign.CampaignReport;
import io.sunder.harness.campaign.CaseResult;
import io.sunder.harness.campaign.CaseResult.Ending;
import io.sunder.harness.campaign.JsonFile;
import io.sunder.harness.campaign.ResultFile;
import io.sunder.harness.campaign.RunFolders;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.cluster.DirectoryTree;
import io.sunder.harness.cluster.InstrumentedJar;
import io.sunder.harness.report.Console;
import io.sunder.harness.report.Console.Colour;
import io.sunder.harness.run.OngoingRuns;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.harness.target.JvmTarget;
import io.sunder.harness.target.Target;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.workloads.client.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A search for bugs, in a folder that is laid out as a campaign's: each episode is a case, whose seed is its number. Called again with the
 * same folder it goes on. Its jobs are {@link Hunter}s; this is what they share.
 */
public final class Hunt {
    static final String NAME = "hunt";
    static final String CLUSTERS = "clusters";
    static final String SHRUNK = "shrunk.yaml";

    static final String STATE = "hunt.json";
    private static final int MOST_KEPT_ERRORS = 5;

    /** Two bugs can have one symptom, which only their evidence tells apart. An episode of Kafka takes 7 to 35 MB, mostly what its nodes have printed. */
    private static final int MOST_KEPT_OF_A_SYMPTOM = 50;

    /**
     * How far all calls have come.
     *
     * @param lastNewSeconds into the hunt, when something new was last reached
     * @param vacuous episodes in which too many faults had no effect for a verdict
     * @param findings by symptom, the episodes that showed it
     */
    record HuntState(
            int episodes, double seconds, double lastNewSeconds, int vacuous, Map<String, List<Long>> findings) {}

    private final HuntSettings settings;
    private final WorkShard shard;
    private final OngoingRuns runs;
    private final Console console;
    private final ResultFile results;
    private final RunFolders folders;
    private final FaultPatterns patterns;
    private final Corpus corpus;
    private final Optional<Coverage> coverage;
    private final HuntState before;
    private final Map<String, List<Long>> findings;
    private final long begun = System.nanoTime();
    private int episodes;
    private int vacuous;
    private int errors;
    private double lastNew;
    private final Supplier<SearchCost> meter = SearchCost.meter();
    private volatile Predicate<SearchCost> usedUp = cost -> false;
    private volatile Optional<SearchCost> firstViolation = Optional.empty();

    /** Reads what its folders have; the caller holds the folder's lock. */
    public Hunt(HuntSettings settings, OngoingRuns runs, Console console) throws IOException {
        this(settings, WorkShard.WHOLE, runs, console);
    }

    /** One that plays a shard's episodes; as plans are drawn by an episode's number, they are not those of other shards. */
    public Hunt(HuntSettings settings, WorkShard shard, OngoingRuns runs, Console console) throws IOException {
        this.shard = shard;
        this.settings = settings;
        this.runs = runs;
        this.console = console;
        results = new ResultFile(settings.folder());
        folders = new RunFolders(settings.folder().resolve("runs"));
        Optional<HuntState> state = JsonFile.read(settings.folder().resolve(STATE), HuntState.class);
        folders.requireOwn(state.isPresent());
        if (state.isEmpty()
                && (results.exists() || Files.exists(settings.folder().resolve(CLUSTERS)))) {
            throw new RunException(
                    settings.folder() + " has files that no hunt made; name another folder with --folder");
        }
        patterns = new FaultPatterns(settings.faults());
        corpus = new Corpus(Files.createDirectories(settings.corpus()));
        Optional<JvmTarget> measured = Target.parse(settings.target()).jvm().filter(any -> settings.guided());
        coverage =
                measured.isPresent() ? Optional.of(new Coverage(measured.get(), settings.corpus())) : Optional.empty();
        before = state.orElse(new HuntState(0, 0, 0, 0, Map.of()));
        findings = new LinkedHashMap<>(before.findings);
        episodes = before.episodes;
        vacuous = before.vacuous;
        lastNew = before.lastNewSeconds;
    }

    /**
     * Hunts until the budget is used up or it is stopped; nothing runs afterwards.
     *
     * @param usedUp whether it has cost enough before that
     * @return what the first violation of this call has cost
     * @throws RunException if episodes can't be played at all
     */
    public Optional<SearchCost> run(Predicate<SearchCost> usedUp) throws InterruptedException, IOException {
        this.usedUp = usedUp;
        Path clusters = settings.folder().resolve(CLUSTERS);
        DirectoryTree.delete(clusters);
        Files.createDirectories(clusters);
        save();
        List<String> jvmOptions = coverage.isPresent() ? List.of(InstrumentedJar.OPTION) : List.of();
        ExecutorService threads = Executors.newFixedThreadPool(settings.jobs());
        List<Future<Void>> jobs = IntStream.range(0, settings.jobs())
                .mapToObj(job -> threads.<Void>submit(() -> {
                    try (Hunter hunter = new Hunter(this, settings, runs, jvmOptions)) {
                        hunter.work();
                        return null;
                    } catch (RuntimeException | IOException e) {
                        runs.stop();
                        throw e;
                    }
                }))
                .toList();
        threads.shutdown();
        while (!threads.awaitTermination(1, TimeUnit.SECONDS)) {
            console.working(progress());
        }
        save();
        corpus.save();
        try {
            for (Future<Void> job : jobs) {
                job.get();
            }
        } catch (ExecutionException e) {
            throw new RunException("the hunt broke off: " + e.getCause().getMessage(), e.getCause());
        }
        DirectoryTree.delete(clusters);
        folders.removeAllBut(results.last());
        folders.unlink();
        return firstViolation;
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    private double seconds() {
        return before.seconds + elapsed().toMillis() / 1e3;
    }

    private synchronized String progress() {
        return Console.clock(elapsed()) + "/" + Console.clock(settings.budget()) + "  episode " + episodes
                + "  findings " + findings.size() + "  " + corpus.words();
    }

    boolean isOver() {
        return runs.isStopped()
                || elapsed().compareTo(settings.budget()) >= 0
                || usedUp.test(meter.get())
                || (settings.firstOnly() && firstViolation.isPresent());
    }

    synchronized int nextEpisode() {
        return shard.episode(++episodes);
    }

    EpisodePlan plan(int episode) {
        // Neighbouring streams of one seed are the same draws, shifted by one.
        RandomGenerator random = Clock.system()
                .chance(Clock.system().chance(settings.seed(), episode).nextLong(), 0);
        return settings.guided() ? corpus.next(patterns, random) : EpisodePlan.draw(patterns, random);
    }

    synchronized void learn(EpisodePlan plan, CheckedHistory checked, Path nodes) throws IOException {
        if (corpus.learn(
                plan,
                Situation.reached(checked.history()),
                coverage.isPresent() && coverage.get().gather(nodes))) {
            lastNew = seconds();
            corpus.save();
            if (coverage.isPresent()) {
                coverage.get().save();
            }
        }
    }

    /** Takes an episode's result; returns whether its folder is to be kept. */
    synchronized boolean ended(CaseResult result, Optional<String> symptom) {
        boolean isNew = symptom.isPresent() && !findings.containsKey(symptom.get());
        symptom.ifPresent(name -> findings.computeIfAbsent(name, none -> new ArrayList<>())
                .add(result.key().seed()));
        if (result.meaning() == CaseResult.Meaning.FAILED && firstViolation.isEmpty()) {
            firstViolation = Optional.of(meter.get());
        }
        boolean kept = symptom.filter(name -> findings.get(name).size() <= MOST_KEPT_OF_A_SYMPTOM)
                .isPresent();
        if (isNew) {
            results.add(result);
            Colour colour = result.meaning() == CaseResult.Meaning.AS_EXPECTED ? Colour.PLAIN : Colour.RED;
            console.say(colour.of("found      " + symptom.get() + " in episode "
                    + result.key().seed() + ", at " + Console.clock(elapsed()) + ": " + result.message()));
        } else if (result.ending() == Ending.UNKNOWN && symptom.isEmpty()) {
            vacuous++;
        } else {
            results.add(told(
                    result,
                    kept ? result.folder() : "",
                    symptom.map(name -> "the same symptom as episode " + first(result.key())).stream()
                            .toList()));
        }
        save();
        return kept;
    }

    /** The first episode with the symptom of this one. */
    synchronized long first(CaseKey key) {
        return findings.values().stream()
                .filter(all -> all.contains(key.seed()))
                .map(all -> all.get(0))
                .findFirst()
                .orElse(key.seed());
    }

    void lookedInto(CaseResult found, String words) {
        results.add(told(
                found,
                found.folder(),
                Stream.concat(Stream.of(words), found.details().stream()).toList()));
        console.say("           episode " + found.key().seed() + ": " + words);
    }

    private static CaseResult told(CaseResult result, String folder, List<String> details) {
        return new CaseResult(
                result.key(),
                result.ending(),
                result.expected(),
                result.violations(),
                result.message(),
                result.seconds(),
                folder,
                details);
    }

    synchronized void brokeOff(int episode, RuntimeException why, RunDirectory directory) {
        boolean kept = ++errors <= MOST_KEPT_ERRORS;
        results.add(new CaseResult(
                new CaseKey(NAME, episode),
                Ending.HARNESS_ERROR,
                Ending.VALID,
                Map.of(),
                String.valueOf(why.getMessage()),
                0,
                kept ? directory.path().toString() : ""));
        console.say("note       episode " + episode + " broke off: " + why.getMessage());
        if (!kept) {
            directory.delete();
        }
    }

    private synchronized void save() {
        JsonFile.write(
                settings.folder().resolve(STATE), new HuntState(episodes, seconds(), lastNew, vacuous, findings));
    }

    /** The episodes of all calls as a campaign's report, whose remarks say how thorough the hunt was. Writes JaCoCo's report. */
    public synchronized CampaignReport report(Map<String, String> words) throws IOException {
        List<String> account = new ArrayList<>();
        // Not all that have a number: the last of each job may have got no further than its topic.
        int played = results.last().size() + vacuous;
        account.add(String.format(
                Locale.ROOT,
                "%d episodes in %.1f min, %.1f a minute, not counting tries of findings; %d of them without a verdict, since their faults missed",
                played,
                seconds() / 60,
                60 * played / seconds(),
                vacuous));
        account.add(
                corpus.words() + String.format(Locale.ROOT, "; the last new thing came after %.1f min", lastNew / 60));
        if (!corpus.neverReached().isEmpty()) {
            account.add("never reached: "
                    + corpus.neverReached().stream().map(Situation::toString).collect(Collectors.joining(", ")));
        }
        if (coverage.isPresent()) {
            account.add(coverage.get().report(settings.folder().resolve("coverage"), console::working)
                    + ": see coverage/index.html");
        }
        Map<Long, String> scenarios = new HashMap<>();
        results.last().stream()
                .filter(result -> !result.folder().isEmpty())
                .forEach(result -> scenarios.put(
                        result.key().seed(),
                        Path.of(
                                        result.folder(),
                                        Files.exists(Path.of(result.folder(), SHRUNK)) ? SHRUNK : "scenario.yaml")
                                .toString()));
        findings.forEach((symptom, all) ->
                account.add(symptom + ", in " + all.size() + " of the episodes: " + scenarios.get(all.get(0))));
        List<CampaignCase> cases = results.last().stream()
                .map(result -> new CampaignCase(
                        NAME, "", result.key().seed(), scenarios.getOrDefault(first(result.key()), NAME)))
                .toList();
        CampaignReport plain = CampaignReport.of(
                new CampaignPlan(
                        cases,
                        "1.." + cases.stream().mapToLong(CampaignCase::seed).reduce(episodes, Math::max),
                        words,
                        List.of()),
                results,
                folders,
                Optional.empty(),
                Instant.now());
        return new CampaignReport(plain.at(), plain.plan(), plain.results(), plain.files(), account, Optional.empty());
    }
}
