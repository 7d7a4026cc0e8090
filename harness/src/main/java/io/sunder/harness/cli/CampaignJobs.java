package io.sunder.harness.cli;

import io.sunder.harness.campaign.CampaignPage;
import io.sunder.harness.campaign.CampaignPlan.CampaignCase;
import io.sunder.harness.campaign.CampaignPlan.CaseKey;
import io.sunder.harness.campaign.CampaignReport;
import io.sunder.harness.campaign.CampaignRunner;
import io.sunder.harness.campaign.CaseResult;
import io.sunder.harness.campaign.CaseResult.Meaning;
import io.sunder.harness.campaign.GitHubNotes;
import io.sunder.harness.campaign.JUnitXml;
import io.sunder.harness.campaign.Merge;
import io.sunder.harness.campaign.Nights;
import io.sunder.harness.campaign.ResultFile;
import io.sunder.harness.report.Console;
import io.sunder.harness.report.Console.Colour;
import io.sunder.harness.report.Console.ScreenLine;
import io.sunder.harness.run.OngoingRuns;
import io.sunder.harness.run.RunException;
import io.sunder.harness.target.WholeFile;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Runs the cases of a campaign that have no result yet, several at a time, tells how far it is, and sums up. */
final class CampaignJobs {
    /** How long runs may take to heal, stop their nodes and check what there is. */
    private static final long END_SECONDS = 60;

    private final CampaignRunner runner;
    private final OrderlyEnd end;
    private final OngoingRuns runs;
    private final ResultFile results;
    private final Console console;
    private final int jobs;
    private final Optional<Duration> budget;
    private final long begun = System.nanoTime();
    private final Map<CaseKey, Duration> underWay = new ConcurrentHashMap<>();
    private final Map<Meaning, Integer> soFar = new EnumMap<>(Meaning.class);
    private int done;
    private int planned;

    CampaignJobs(
            CampaignRunner runner,
            OrderlyEnd end,
            ResultFile results,
            Console console,
            int jobs,
            Optional<Duration> budget) {
        this.runner = runner;
        this.end = end;
        this.runs = end.runs();
        this.results = results;
        this.console = console;
        this.jobs = jobs;
        this.budget = budget;
    }

    /** Returns when all are done, the budget is used up, or somebody asked to stop. */
    void run(List<CampaignCase> cases) throws InterruptedException {
        // An error of the harness's is no result: whatever was wrong with the machine may be right by now.
        Set<CaseKey> known = results.of(cases).stream()
                .filter(result -> result.ending() != CaseResult.Ending.HARNESS_ERROR)
                .map(CaseResult::key)
                .collect(Collectors.toSet());
        List<CampaignCase> left =
                cases.stream().filter(one -> !known.contains(one.key())).toList();
        planned = left.size();
        results.of(cases).stream()
                .filter(result -> known.contains(result.key()))
                .forEach(result -> soFar.merge(result.meaning(), 1, Integer::sum));
        console.say("campaign   " + cases.size() + " cases"
                + (known.isEmpty() ? "" : ", " + known.size() + " of them done before"));
        ExecutorService threads = Executors.newFixedThreadPool(jobs);
        try {
            List<Future<?>> running = new ArrayList<>();
            left.forEach(one -> running.add(threads.submit(() -> {
                conduct(one, cases);
                return one;
            })));
            for (Future<?> each : running) {
                watch(each);
            }
        } catch (ExecutionException e) {
            endAll(threads);
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException("a run broke down: " + e.getCause(), e.getCause());
        } finally {
            threads.shutdown();
        }
    }

    /** Nobody else is left to end the nodes of the runs that still go on. */
    private void endAll(ExecutorService threads) throws InterruptedException {
        runs.stop();
        threads.shutdown();
        if (!threads.awaitTermination(END_SECONDS, TimeUnit.SECONDS)) {
            runs.force();
        }
    }

    private void conduct(CampaignCase one, List<CampaignCase> all) throws InterruptedException {
        if (runs.isStopped()
                || budget.filter(limit -> elapsed().compareTo(limit) >= 0).isPresent()) {
            return;
        }
        underWay.put(one.key(), elapsed());
        Optional<CaseResult> result = runner.run(one);
        underWay.remove(one.key());
        result.ifPresent(ended -> {
            results.add(ended);
            // Whoever interrupts it is told the gravest up to then.
            end.exitWith(exitCode(results.of(all), all.size()));
            tell(ended);
        });
    }

    private synchronized void tell(CaseResult result) {
        done++;
        soFar.merge(result.meaning(), 1, Integer::sum);
        console.say(colour(result.meaning())
                .of(String.format(
                        Locale.ROOT,
                        "%4d/%d  %-40s %-13s %6.1f s%s%s",
                        done,
                        planned,
                        result.key(),
                        result.ending().json(),
                        result.seconds(),
                        done == planned ? "" : "  (" + left() + ")",
                        result.meaning() == CaseResult.Meaning.AS_EXPECTED
                                ? ""
                                : "  " + result.message().lines().findFirst().orElse(""))));
    }

    private static Colour colour(Meaning meaning) {
        return switch (meaning) {
            case AS_EXPECTED -> Colour.GREEN;
            case FAILED -> Colour.RED;
            case UNKNOWN, HARNESS_ERROR -> Colour.YELLOW;
        };
    }

    private String left() {
        Duration needed = elapsed().multipliedBy(planned - done).dividedBy(done);
        Duration left = budget.map(limit -> limit.minus(elapsed()))
                .filter(rest -> rest.compareTo(needed) < 0)
                .orElse(needed);
        return "about " + Math.max(1, left.toMinutes()) + " min left";
    }

    /** Waits for a case, and keeps the screen fresh meanwhile. */
    private void watch(Future<?> one) throws InterruptedException, ExecutionException {
        while (true) {
            try {
                one.get(500, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                show();
            }
        }
    }

    private synchronized void show() {
        List<ScreenLine> lines = new ArrayList<>();
        lines.add(Colour.BOLD.of(Console.bar(done, planned) + " " + done + " of " + planned + " cases, "
                + Console.clock(elapsed()) + (done == 0 ? "" : ", " + left())));
        soFar.forEach((meaning, count) -> lines.add(colour(meaning)
                .of("so far     " + count + " "
                        + meaning.name().toLowerCase(Locale.ROOT).replace('_', ' '))));
        underWay.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(one -> lines.add(Colour.PLAIN.of("running    " + one.getKey() + ", "
                        + Console.clock(elapsed().minus(one.getValue())))));
        console.screen(lines);
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** Writes what a campaign leaves: a table on the terminal, {@code junit.xml} and {@code summary.html} in its folder. */
    static void summarise(
            Path folder, CampaignReport report, Nights nights, Console console, Map<String, String> environment) {
        List<CaseResult> results = report.results();
        List<CaseKey> notRun = report.plan().notRun(results);
        try {
            Files.createDirectories(folder);
            WholeFile.write(folder.resolve("junit.xml"), JUnitXml.of(report));
            WholeFile.write(folder.resolve("summary.html"), CampaignPage.of(report, nights));
            nights.write(folder);
        } catch (IOException e) {
            throw new RunException("the summary can't be written to " + folder + ": " + IoReason.of(e), e);
        }
        console.say("");
        console.say(CampaignReport.table(results));
        if (!notRun.isEmpty()) {
            console.say(notRun.size() + " of " + report.plan().cases().size() + " cases not run"
                    + (Merge.isMerged(folder) ? "" : "; the same command goes on with them"));
        }
        report.remarks().forEach(console::say);
        report.comparison().ifPresent(each -> console.say(each.text()));
        console.say("see        " + folder.resolve("summary.html"));
        GitHubNotes.annotations(results, environment).forEach(console::say);
        GitHubNotes.summarise(report, environment);
    }

    /** An expected verdict counts like a valid one; a case that was not run is unknown. */
    static int exitCode(List<CaseResult> results, int planned) {
        int code = results.size() < planned ? ExitCode.UNKNOWN : ExitCode.VALID;
        for (CaseResult result : results) {
            code = ExitCode.worse(
                    code,
                    switch (result.meaning()) {
                        case AS_EXPECTED -> ExitCode.VALID;
                        case FAILED -> ExitCode.INVALID;
                        case UNKNOWN -> ExitCode.UNKNOWN;
                        case HARNESS_ERROR -> ExitCode.HARNESS;
                    });
        }
        return code;
    }
}
