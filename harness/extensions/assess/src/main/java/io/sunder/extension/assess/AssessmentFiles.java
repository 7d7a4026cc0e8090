package io.sunder.extension.assess;

import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunOutcome;
import io.sunder.harness.campaign.runs.RunOutcome.Checked;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CampaignHtml;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.summary.JUnitXml;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.error.RunException;
import io.sunder.harness.report.HtmlTemplates;
import io.sunder.harness.report.HtmlTemplates.FileLink;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the summaries of an assessment: JSON, JUnit XML and an HTML page. */
final class AssessmentFiles {

    private static final String JSON = "assessment.json";
    private static final String JUNIT = "junit.xml";

    private AssessmentFiles() {}

    /** Deletes the summaries of an earlier assessment, so that none outlasts an interrupted one. */
    static void delete(Path directory) {
        Stream.of(JSON, JUNIT, CampaignHtml.FILE)
                .map(directory::resolve)
                .forEach(file -> RunException.wrapIo(file + " cannot be deleted", () -> Files.deleteIfExists(file)));
    }

    static void write(AssessmentReport report) {
        Path directory = report.options.directory();
        RunDirectory.write(directory.resolve(JSON), json(report) + "\n");
        RunDirectory.write(directory.resolve(JUNIT), junit(report));
        RunDirectory.write(directory.resolve(CampaignHtml.FILE), html(report));
    }

    static String json(AssessmentReport report) {
        ObjectNode root = JsonMapper.shared()
                .createObjectNode()
                .put("format", "sunder-assessment/1")
                .put("result", report.decision().result().json())
                .put("headline", report.decision().sentence())
                .put("tested", report.tested());
        ArrayNode failures = root.putArray("failures");
        report.rows.forEach(row -> putRun(failures.addObject(), row).put("required", report.isRequired(row)));
        ArrayNode notApplicable = root.putArray("not-applicable");
        report.notApplicable.forEach(
                (name, reason) -> notApplicable.addObject().put("name", name).put("reason", reason));
        ArrayNode advice = root.putArray("advice");
        report.advice.forEach(tried -> putRun(advice.addObject(), tried.after())
                .put("change", tried.change())
                .put("cures", tried.cures())
                .putPOJO("steps", tried.steps()));
        ArrayNode notes = root.putArray("notes");
        report.notes()
                .forEach(note -> notes.addObject().put("kind", note.label()).put("text", note.text()));
        report.warnings()
                .forEach(warning -> notes.addObject().put("kind", "warning").put("text", warning));
        return root.toPrettyString();
    }

    private static ObjectNode putRun(ObjectNode json, FailureRun run) {
        json.put("name", run.name())
                .put("failure", run.failure().name())
                .put("topic", run.trial().topic().name());
        run.trial().zone().ifPresent(zone -> json.put("zone", zone));
        json.put("verdict", run.result().status());
        run.damage()
                .ifPresent(damage -> json.put("lost", damage.lost())
                        .put("loss-permitted-but-not-shown", damage.wasLucky())
                        .put("skipped", damage.skipped())
                        .put("failed", damage.failed())
                        .put("failed-but-written", damage.failedButWritten())
                        .put("duplicated", damage.duplicated())
                        .put("reordered", damage.reordered())
                        .put("reads-went-back", damage.readsWentBack())
                        .put("write-outage-ms", damage.writeOutageMs())
                        .put("read-outage-ms", damage.readOutageMs())
                        .put("lasting-outage", run.hasLastingOutage()));
        run.problem().ifPresent(problem -> json.put("problem", problem));
        run.result()
                .directory()
                .ifPresent(directory -> json.put("run", directory.path().toString()));
        return json.put("scenario", run.file().toString());
    }

    static String junit(AssessmentReport report) {
        return JUnitXml.of(asCampaign(report), report.decision());
    }

    /** Each failure is a test case, which passes unless it decides the exit code. */
    private static CampaignReport asCampaign(AssessmentReport report) {
        List<RunKey> entries =
                report.rows.stream().map(row -> row.result().key()).toList();
        List<RunSummary> results = report.rows.stream()
                .map(row -> new RunSummary(
                        row.result().key(),
                        ExpectedVerdict.VALID,
                        outcome(report, row),
                        row.result().seconds(),
                        row.result().runPath(),
                        List.of()))
                .toList();
        RunStore store = new RunStore(report.options.directory());
        return CampaignReport.of(
                new CampaignPlan(entries, Long.toString(report.options.seed()), Map.of()),
                results,
                report.rows.stream().map(FailureRun::result).collect(Collectors.toMap(RunSummary::key, store::files)));
    }

    private static RunOutcome outcome(AssessmentReport report, FailureRun row) {
        String problem = row.problem().orElse("");
        Map<String, Long> lost = (Harm.LOSS.isIn(row) && report.isRequired(row))
                ? Map.of("lost-write", Harm.LOSS.amountIn(row))
                : Map.of();
        return switch (report.result(row)) {
            case PASSED -> Checked.of(Outcome.VALID, problem, lost);
            case FAILED -> Checked.of(Outcome.INVALID, problem, lost);
            case PENDING, UNKNOWN -> Checked.of(Outcome.UNKNOWN, problem, lost);
            case ERROR -> new RunOutcome.HarnessError(problem);
        };
    }

    private static String html(AssessmentReport report) {
        Decision decision = report.decision();
        Map<String, Object> model = new HashMap<>();
        model.put("outcome", decision.label());
        model.put("tone", HtmlTemplates.tone(decision.result(), decision.damaged()));
        model.put("headline", decision.sentence());
        model.put("tested", report.tested());
        model.put("warnings", report.warnings());
        model.put(
                "columns",
                columns(report).stream().map(column -> column.heading).toList());
        model.put(
                "rows",
                report.rows.stream()
                        .map(row -> row(
                                report,
                                row,
                                row.failure().written().about(),
                                HtmlTemplates.tone(report.result(row), !row.isSurvived())))
                        .toList());
        model.put("footnotes", report.footnotes());
        model.put(
                "advice",
                report.advice.stream()
                        .map(tried -> row(
                                report,
                                tried.after(),
                                (tried.cures() ? "With " : "Tried in vain: ") + tried.change(),
                                tried.cures() ? "valid" : "unknown"))
                        .toList());
        model.put("steps", report.steps());
        model.put("notes", report.notes());
        return HtmlTemplates.render("assessment", decision.firstLine(), model);
    }

    private static List<Column> columns(AssessmentReport report) {
        return Column.of(
                Stream.concat(report.rows.stream(), report.advice.stream().map(Advice::after))
                        .toList());
    }

    private static Map<String, Object> row(AssessmentReport report, FailureRun run, String about, String tone) {
        Stream<FileLink> runReport = new RunStore(report.options.directory())
                .files(run.result()).stream().limit(1).map(file -> FileLink.to(Path.of(file), "report"));
        FileLink scenario = FileLink.to(report.options.directory().relativize(run.file()), "scenario");
        return Map.of(
                "name", run.name(),
                "about", about,
                "tone", tone,
                "required", report.isRequired(run),
                "cells",
                        columns(report).stream().map(column -> column.cell(run)).toList(),
                "files", Stream.concat(runReport, Stream.of(scenario)).toList());
    }
}
