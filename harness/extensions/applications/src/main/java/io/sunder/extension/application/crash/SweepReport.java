package io.sunder.extension.application.crash;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.extension.application.crash.PointSequence.Site;
import io.sunder.extension.application.crash.WindowSearch.Window;
import io.sunder.extension.application.deployment.CrashPoint;
import io.sunder.extension.application.deployment.CrashPointLog;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.summary.JUnitXml;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.RunCriterion;
import io.sunder.harness.report.CrashPointSummary;
import io.sunder.harness.report.CrashPointSummary.Step;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.workloads.application.Application;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says what a sweep has observed, and what it has not tried. */
record SweepReport(
        ApplicationSpec application,
        boolean exact,
        SweepSchedule schedule,
        List<CrashPoint> recorded,
        PointSequence sequence,
        Map<CrashPoint, RunSummary> results) {

    private static final int CYCLE_MARGIN = 6;
    private static final int MAX_CYCLE = 40;

    private static String status(RunSummary result) {
        if (isUndecided(result)) {
            return "undecided";
        }
        return result.hasVerdict(Outcome.VALID) ? "safe" : "unsafe";
    }

    static boolean isUndecided(RunSummary result) {
        return !result.hasVerdict(Outcome.VALID) && !result.hasVerdict(Outcome.INVALID);
    }

    String row(CrashPoint point, RunSummary result) {
        String program =
                application.programs().size() > 1 ? sequence.site(point).program() + ": " : "";
        return String.format(Locale.ROOT, "%9d %-9s  %s%s", point.number(), status(result), program, located(point));
    }

    /** Returns what a crash has done, or an empty text unless it was unsafe. */
    static String consequence(RunSummary result) {
        return result.violations().keySet().stream()
                .sorted()
                .map(anomaly -> switch (anomaly) {
                    case "lost-result" -> "loses results";
                    case "duplicate-result" -> "duplicates results";
                    default -> "causes " + anomaly;
                })
                .collect(Collectors.joining(" and "));
    }

    /** Returns a text such as {@code after Produce to handled (Payouts.java:20)}. */
    private static String located(CrashPoint point) {
        return point.describe()
                + point.callSite().stream()
                        .limit(1)
                        .map(frame -> " " + frame.substring(frame.indexOf('(')))
                        .collect(Collectors.joining());
    }

    /** Names a program only if there are several. */
    private String ofProgram(CrashPoint point) {
        return application.programs().size() > 1 ? " of " + sequence.site(point).program() : "";
    }

    /** {@code evidence} returns the lines about the runs of the window with an index. */
    CrashPointSummary summary(List<Window> windows, IntFunction<List<String>> evidence) {
        List<CrashPointSummary.Window> described = IntStream.range(0, windows.size())
                .mapToObj(index -> new CrashPointSummary.Window(
                        sentence(windows.get(index)),
                        Stream.concat(ends(windows.get(index)), evidence.apply(index).stream())
                                .toList()))
                .toList();
        List<String> undecided = undecided().stream().map(Criterion::reason).toList();
        return new CrashPointSummary(decision(windows).sentence(), described, undecided, coverage(), cycle(windows));
    }

    /** Decides the sweep. Its criteria are the search for windows, each crash, and each effect without a crash. */
    Decision decision(List<Window> windows) {
        long unsafe = results.values().stream()
                .filter(result -> result.hasVerdict(Outcome.INVALID))
                .count();
        String found = unsafe == 0 ? "no unsafe window" : counted(windows.size(), "unsafe window");
        List<Criterion> criteria = new ArrayList<>(undecided());
        criteria.add(new Criterion.Check(
                found + " at " + results.size() + " of " + sequence.all().size() + " points", results.size(), unsafe));
        // Adds the valid runs too, because they may have lost records in a way that the settings allow.
        results.forEach((point, result) -> {
            if (result.hasVerdict(Outcome.VALID)) {
                criteria.add(new RunCriterion(
                        Optional.of("point " + point.number()),
                        Outcome.VALID,
                        ExpectedVerdict.VALID,
                        List.of(),
                        List.of(),
                        result.guarantees()));
            }
        });
        return Decision.of(criteria);
    }

    private String sentence(Window window) {
        CrashPoint first = window.first();
        CrashPoint last = window.last();
        String where;
        if (!window.bounded()) {
            where = "just " + first.describe() + ", or at any other point that was tried near it,";
        } else if (first.equals(last)) {
            where = "just " + first.describe();
        } else if (first.after() && !last.after()) {
            where = first.describe() + " and " + last.describe();
        } else {
            where = "between just " + first.describe() + " and just " + last.describe();
        }
        return "A crash" + ofProgram(first) + " " + where + " " + window.consequence() + ".";
    }

    private Stream<String> ends(Window window) {
        Stream<String> places = Stream.of(window.first(), window.last())
                .distinct()
                .flatMap(end -> place(end).map(place -> end.describe() + ": " + place).stream());
        return Stream.concat(
                places,
                switch (schedule.situationOf(window.first()).phase()) {
                    case BACKLOG -> Stream.of("while the application works off a backlog");
                    case SLOW_SENDS -> Stream.of("while its sends are slow");
                    case STEADY, REST -> Stream.empty();
                });
    }

    /** Returns the call site, or else the position among equal effects, such as "number 2 since OffsetCommit". */
    private Optional<String> place(CrashPoint point) {
        if (!point.callSite().isEmpty()) {
            return Optional.of("at " + String.join(", called from ", point.callSite()));
        }
        return Optional.of("number " + point.place())
                .filter(any -> !point.place().isEmpty());
    }

    private List<Criterion> undecided() {
        List<Criterion> criteria = new ArrayList<>();
        untried().forEach(reason -> criteria.add(new Criterion.Untested(reason)));
        results.forEach((point, result) -> {
            if (isUndecided(result)) {
                String reason =
                        "point " + point.number() + ", " + point.describe() + ", is undecided: " + result.message();
                criteria.add(result.hasVerdict() ? new Criterion.Untested(reason) : new Criterion.HarnessError(reason));
            }
        });
        return criteria;
    }

    /** Describes each program, call site and destination without a crash. */
    private List<String> untried() {
        Set<Site> tried = results.keySet().stream().map(sequence::site).collect(Collectors.toSet());
        Set<String> lines = new LinkedHashSet<>();
        application.programs().stream()
                .map(Application.Program::name)
                .filter(name -> tried.stream().noneMatch(site -> site.program().equals(name)))
                .forEach(name -> lines.add("the program " + name + " was never crashed, since it had no effect"
                        + (exact ? "" : " on a link")));
        recorded.stream()
                .filter(point -> !point.after() && !tried.contains(sequence.site(point)))
                .forEach(point -> lines.add("no crash" + ofProgram(point) + " was tried " + located(point)
                        + ", which occurs only outside the schedule; raise 'time-limit'"));
        if (results.size() < sequence.all().size()) {
            results.keySet().stream()
                    .filter(point -> !point.after() && sequence.perInput(point) > PointSequence.MAX_PER_INPUT)
                    .forEach(point -> lines.add(point.effect().text() + ofProgram(point) + " occurs "
                            + sequence.perInput(point) + " times for each input, and only "
                            + PointSequence.MAX_PER_INPUT + " were tried; add --all"));
        }
        if (schedule.isAdded() && !schedule.wasFedBy(recorded)) {
            lines.add("the input ended before the backlog or the slow sends; give it more records, or lower 'rate'");
        }
        if (!SweepSchedule.commits(recorded).isEmpty() && schedule.mayMissCommits(application, recorded)) {
            lines.add(
                    "offsets are committed too rarely to try a commit while sends are slow; commit at least every 30 s");
        }
        if (recorded.size() == CrashPointLog.LIMIT
                && schedule.situationOf(recorded.getLast()).phase() != SweepSchedule.Phase.REST) {
            lines.add("only the first " + CrashPointLog.LIMIT + " points were recorded; lower 'rate' or 'time-limit'");
        }
        return List.copyOf(lines);
    }

    private List<String> coverage() {
        String situations = !schedule.isAdded()
                ? "with the scenario's faults"
                : schedule.hasSlowSends()
                        ? "with steady input, a backlog and slow sends"
                        : "with steady input and with a backlog";
        List<String> lines = new ArrayList<>(List.of("one crash " + situations + ", but none during the first start"));
        lines.add(
                exact
                        ? "sockets, and files in SUNDER_DATA; not native or mapped writes, or a power loss"
                        : "requests to Kafka and to services, which differ only in their order; not files");
        if (results.size() < sequence.all().size()) {
            lines.add("each step for one or a few inputs; --all also finds a bug that needs a certain input");
        }
        if (SweepSchedule.commits(sequence.all()).isEmpty()) {
            lines.add("no commit of offsets, because the run had none");
        }
        return lines;
    }

    /** Returns successive points around the first window, or else from the first point that was tried. */
    private List<Step> cycle(List<Window> windows) {
        Optional<CrashPoint> start = windows.stream()
                .map(Window::first)
                .findFirst()
                .or(() -> results.keySet().stream().min(Comparator.comparingInt(CrashPoint::number)));
        if (start.isEmpty()) {
            return List.of();
        }
        List<CrashPoint> own = sequence.ofInstance(start.get().instance());
        return own.stream()
                .skip(Math.max(0, own.indexOf(start.get()) - (windows.isEmpty() ? 0 : CYCLE_MARGIN)))
                .limit(
                        windows.isEmpty()
                                ? MAX_CYCLE
                                : Math.min(MAX_CYCLE, windows.get(0).points().size() + 2L * CYCLE_MARGIN))
                .map(point -> new Step(
                        point.describe(),
                        Optional.ofNullable(results.get(point))
                                .map(SweepReport::status)
                                .orElse("untried"),
                        point.callSite().stream().findFirst().orElse("")))
                .toList();
    }

    String junit(String scenario, List<Window> windows) {
        return JUnitXml.of(asCampaign(scenario), decision(windows));
    }

    /** Each effect is a test case with its worst result, so that the names stay the same from run to run. */
    private CampaignReport asCampaign(String scenario) {
        Map<String, RunSummary> worst = new LinkedHashMap<>();
        results.forEach((point, result) -> {
            String name = scenario + ": a crash" + ofProgram(point) + " " + point.describe();
            worst.merge(
                    name,
                    new RunSummary(
                            new RunKey(name, 1),
                            result.expected(),
                            result.outcome(),
                            result.seconds(),
                            result.runPath(),
                            result.triage()),
                    (one, other) -> one.hasVerdict(Outcome.VALID) || other.hasVerdict(Outcome.INVALID) ? other : one);
        });
        List<RunKey> entries = worst.values().stream().map(RunSummary::key).toList();
        return CampaignReport.of(new CampaignPlan(entries, "1", Map.of()), List.copyOf(worst.values()), Map.of())
                .withShortfalls(untried());
    }
}
