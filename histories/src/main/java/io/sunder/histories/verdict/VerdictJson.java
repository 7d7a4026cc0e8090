package io.sunder.histories.verdict;

import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.ProvenanceJson;
import io.sunder.histories.history.RequirementsJson;
import io.sunder.histories.history.StrictJson;
import io.sunder.histories.verdict.FaultImpact.Downtime;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.RecordValue;
import io.sunder.histories.verdict.Verdict.Availability;
import io.sunder.histories.verdict.Verdict.CompletionCounts;
import io.sunder.histories.verdict.Verdict.FaultSummary;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a verdict as JSON, in the format {@code sunder-verdict/1}. If a kind occurred in several classes,
 * {@code class}, {@code count} and {@code examples} describe the most severe one, and each other class is nested under
 * its name: {@code {"class":"violation","count":1,"examples":[...],"allowed":{"count":7,"examples":[...]}}}.
 *
 * <p>{@code unknown} lists the messages of the unknown reasons. If there are any, {@code unknown-kinds} lists their
 * kinds in the same order.
 */
public final class VerdictJson {
    static final String FORMAT = "sunder-verdict/1";

    private VerdictJson() {}

    /**
     * Returns the verdict of a run that was stopped before its check. It has none of the fields that need the history.
     */
    public static String provisional(String reason) {
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("format", FORMAT)
                .put("verdict", Verdict.Outcome.UNKNOWN.json())
                .put("provisional", true)
                .put("headline", reason);
        node.putArray("unknown").add(reason);
        node.putArray("unknown-kinds").add(UnknownReason.Kind.STOPPED_EARLY.json());
        return node.toPrettyString();
    }

    static ObjectNode write(Verdict verdict) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("format", FORMAT);
        node.put("verdict", verdict.outcome().json());
        GuaranteesJson.write(verdict.guarantees(), node);
        verdict.reasons().forEach(node.putArray("reasons")::add);
        verdict.responsibility().ifPresent(text -> node.put("responsibility", text));
        verdict.clients().ifPresent(coverage -> clients(node.putObject("your-clients"), coverage));
        verdict.application().ifPresent(application -> application(node.putObject("application"), application));
        verdict.riskySettings()
                .forEach(setting ->
                        riskySetting(node.withArrayProperty("risky-settings").addObject(), setting));
        node.put("history", verdict.history());
        node.put("events", verdict.events());
        ObjectNode operations = node.putObject("operations");
        verdict.operations().forEach((f, counts) -> operation(operations.putObject(f), counts));
        node.set("contract", ContractJson.write(verdict.contract()));
        RequirementsJson.write(verdict.requirements(), node);

        verdict.topicContracts()
                .forEach((topic, contract) -> node.withObjectProperty("topic-contracts")
                        .set(
                                topic,
                                ContractOverrides.between(verdict.contract(), contract)
                                        .toJson()));
        anomalies(node.putObject("anomalies"), verdict.findings(), verdict);
        List<Findings> losses = verdict.incompletelyListedLosses();
        if (!losses.isEmpty()) {
            anomalies(node.putObject("losses"), losses, verdict);
        }
        ClientSuspicion.of(verdict)
                .ifPresent(suspicion -> strings(
                        node.putArray("client-may-be-at-fault"),
                        suspicion.kinds().stream().map(AnomalyKind::json).toList()));
        strings(node.putArray("unknown"), verdict.unknownMessages());
        if (!verdict.unknown().isEmpty()) {
            ArrayNode kinds = node.putArray("unknown-kinds");
            verdict.unknown().forEach(reason -> kinds.add(reason.kind().json()));
        }
        ArrayNode faults = node.putArray("faults");
        Map<FaultSummary, FaultImpact> impacts = new HashMap<>();
        verdict.impacts().forEach(row -> row.faults().forEach(fault -> impacts.put(fault, row)));
        for (FaultSummary fault : verdict.faults()) {
            ObjectNode entry = faults.addObject();
            fault(entry, fault);
            Optional.ofNullable(impacts.get(fault)).ifPresent(row -> impact(entry.putObject("impact"), row, verdict));
        }
        verdict.impacts().stream()
                .filter(row -> row.faults().isEmpty())
                .forEach(row -> impact(node.putObject("without-faults"), row, verdict));
        ObjectNode availability = node.putObject("availability");
        verdict.availability().forEach((key, value) -> availability(availability.putObject(key), value));
        if (!verdict.followers().equals(Followers.NONE)) {
            node.set("followers", StrictJson.MAPPER.valueToTree(verdict.followers()));
        }
        verdict.outages().forEach(outage -> node.withArrayProperty("outages").add(outage(outage)));
        verdict.witness()
                .ifPresent(
                        found -> node.putObject("witness").put(found.witness().json(), found.count()));
        if (!verdict.cleanedRecords().isEmpty()) {
            numbers(node.putObject("cleaned-records"), verdict.cleanedRecords());
        }
        if (!verdict.warnings().isEmpty()) {
            strings(node.putArray("warnings"), verdict.warnings());
        }
        verdict.provenance().ifPresent(tested -> ProvenanceJson.put(node, tested));
        return node;
    }

    private static void clients(ObjectNode node, ClientCoverage coverage) {
        node.put("summary", coverage.headline());
        numbers(node.putObject("checked"), coverage.checked());
        node.put("lost", coverage.lost());
        ArrayNode unchecked = node.putArray("unchecked");
        for (ClientCoverage.Unchecked part : coverage.unchecked()) {
            ObjectNode entry =
                    unchecked.addObject().put("reason", part.reason().json()).put("why", part.why());
            numbers(entry.putObject("records"), part.records());
        }
    }

    private static void application(ObjectNode node, ApplicationSummary application) {
        node.put("guarantee", application.guarantee()).put("inputs", application.inputs());
        application.results().ifPresent(results -> node.put("results", results));
        node.put("instances", application.instances()).put("restarts", application.restarts());
        for (ApplicationSummary.OutputCounts counts : application.outputs()) {
            ObjectNode output = node.withArrayProperty("outputs")
                    .addObject()
                    .put("name", counts.output().name());
            counts.results().ifPresent(results -> output.put("results", results));
            output.put("dead-letters", counts.deadLetters());
        }
        for (ApplicationSummary.Exit exit : application.exits()) {
            strings(
                    node.withArrayProperty("exits")
                            .addObject()
                            .put("instance", exit.instance())
                            .put("status", exit.status())
                            .putArray("log"),
                    exit.log());
        }
        strings(node.putArray("notes"), application.notes());
    }

    private static void riskySetting(ObjectNode node, RiskySetting setting) {
        node.put("setting", setting.kind().json());
        strings(node.putArray("clients"), setting.clients());
        strings(node.putArray("topics"), setting.topics());
        node.put("summary", setting.describe());
    }

    private static void operation(ObjectNode node, CompletionCounts counts) {
        node.put("ok", counts.ok()).put("fail", counts.fail()).put("info", counts.info());
        if (!counts.failReasons().isEmpty()) {
            numbers(node.putObject("why-fail"), counts.failReasons());
        }
        if (!counts.infoReasons().isEmpty()) {
            numbers(node.putObject("why-info"), counts.infoReasons());
        }
    }

    private static void numbers(ObjectNode node, Map<String, Long> counts) {
        counts.forEach((name, count) -> node.put(name, count.longValue()));
    }

    private static void anomalies(ObjectNode node, List<Findings> all, Verdict verdict) {
        for (Findings findings : all) {
            String kind = findings.kind().json();
            String anomalyClass = findings.anomalyClass().json();
            if (node.get(kind) instanceof ObjectNode moreSevere) {
                putFindings(moreSevere.putObject(anomalyClass), findings, verdict);
            } else {
                putFindings(node.putObject(kind).put("class", anomalyClass), findings, verdict);
            }
        }
    }

    private static void putFindings(ObjectNode node, Findings findings, Verdict verdict) {
        node.put("count", findings.count());
        if (!findings.onlyRequired().isEmpty()) {
            numbers(node.putObject("only-required"), findings.onlyRequired());
        }
        if (findings.anomalyClass() == AnomalyKind.AnomalyClass.VIOLATION
                && !findings.grounds().stream().allMatch(Grounds::isPermitted)) {
            node.put("blame-open", true);
        }
        numbers(node.putObject(findings.kind().concernsNode() ? "by-node" : "by-key"), findings.byPartition());
        if (!findings.context().isEmpty()) {
            numbers(node.putObject("around"), findings.context());
        }
        if (findings.omitted(findings.examples().size()) > 0) {
            node.put("not-shown", findings.omitted(findings.examples().size()));
        }
        findings.extents()
                .forEach(extent -> extent(
                        node.withArrayProperty("extents").addObject(), extent, verdict.describe(findings, extent)));
        ArrayNode examples = node.putArray("examples");
        findings.examples().forEach(example -> example(examples.addObject(), example));
    }

    private static void extent(ObjectNode node, Extent extent, String summary) {
        node.put("key", extent.partition()).put("count", extent.count()).put("summary", summary);
        List<Extent.OffsetRange> offsets = extent.offsets();
        if (!offsets.isEmpty()) {
            node.put("first-offset", offsets.get(0).first());
            node.put("last-offset", offsets.get(offsets.size() - 1).last());
        }
        node.put("from-ms", extent.fromNanos() / 1_000_000)
                .put("to-ms", extent.toNanos() / 1_000_000)
                .put("shown-ms", extent.detectedNanos() / 1_000_000);
        extent.clients().forEach(client -> node.withArrayProperty("clients").add(client));
        for (Extent.Cause cause : extent.causes()) {
            ObjectNode entry = node.withArrayProperty("causes")
                    .addObject()
                    .put("kind", cause.election() ? "election" : "truncation")
                    .put("broker", cause.broker())
                    .put("at-ms", cause.timeNanos() / 1_000_000)
                    .put("text", cause.text());
            cause.epoch().ifPresent(epoch -> entry.put("epoch", epoch));
        }
    }

    /** Adds the fields of an example to an object. */
    public static void example(ObjectNode node, AnomalyExample example) {
        node.put("key", example.partition());
        example.offset().ifPresent(offset -> node.put("offset", offset));
        example.value().ifPresent(value -> node.set("value", value(value)));
        ArrayNode events = node.putArray("events");
        example.events().forEach(index -> events.add(index.longValue()));
        example.step().ifPresent(step -> {
            node.put("faulty-message", step.sequence());
            ArrayNode messages = node.putArray("messages");
            step.messages().forEach(sequence -> messages.add(sequence.longValue()));
        });
        node.put("explanation", example.explanation());
        example.clause().ifPresent(clause -> node.put("clause", clause));
        if (!example.context().isEmpty()) {
            strings(node.putArray("around"), example.context());
        }
    }

    /** Returns a record value as a JSON number or string. */
    public static JsonNode value(RecordValue value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return value.integer() ? nodes.numberNode(new BigInteger(value.text())) : nodes.stringNode(value.text());
    }

    private static void fault(ObjectNode node, FaultSummary fault) {
        node.put("id", fault.id());
        node.put("kind", fault.kind());
        strings(node.putArray("targets"), fault.targets());
        node.put("begin-ms", fault.beginNanos() / 1_000_000);
        fault.endNanos().ifPresent(end -> node.put("end-ms", end / 1_000_000));
        if (fault.optional()) {
            node.put("optional", true);
        }
        fault.witness().ifPresent(witness -> node.put("witness", witness));
    }

    private static void impact(ObjectNode node, FaultImpact impact, Verdict verdict) {
        if (impact.faults().size() > 1) {
            strings(
                    node.putArray("shared-by"),
                    impact.faults().stream().map(FaultSummary::id).toList());
        }
        node.put("measured-ms", impact.measuredMs());
        impact.latency()
                .ifPresent(sends -> node.put("send-p50-ms", sends.p50Ms()).put("send-p99-ms", sends.p99Ms()));
        node.put("offered-per-second", Math.round(10 * impact.offeredPerSecond()) / 10.0);
        node.put("acknowledged-per-second", Math.round(10 * impact.acknowledgedPerSecond()) / 10.0);
        node.put("failed-sends", impact.failedSends()).put("written-anyway", impact.writtenAnyway());
        node.put("write-outage-ms", impact.writeOutage().map(Downtime::ms).orElse(0L));
        node.put("read-outage-ms", impact.readOutage().map(Downtime::ms).orElse(0L));
        impact.longestOutage().ifPresent(outage -> {
            ObjectNode longest = node.putObject("longest-outage");
            longest.put("key", outage.partition())
                    .put("from-ms", outage.fromMs())
                    .put("ms", outage.ms());
            outage.reason().ifPresent(reason -> longest.put("reason", reason));
        });
        impact.isr().ifPresent(isr -> {
            node.put("isr-recovered", isr.ms().isPresent());
            isr.ms().ifPresent(ms -> node.put("isr-recovery-ms", ms));
        });
        if (verdict.isSimulated()) {
            node.put("note", FaultImpact.SIMULATED);
        }
    }

    /** Returns an outage with the fields of its record, and its {@code reason}. */
    public static ObjectNode outage(Outage outage) {
        return StrictJson.MAPPER.<ObjectNode>valueToTree(outage).put("reason", outage.reason());
    }

    private static void availability(ObjectNode node, Availability value) {
        node.put("longest-ms", value.longestMs());
        node.put("longest-read-delay-ms", value.longestReadDelayMs());
        value.slowestConsumer().ifPresent(consumer -> node.put("slowest-consumer", consumer));
        ArrayNode windows = node.putArray("windows");
        for (Availability.Window window : value.windows()) {
            windows.addArray().add(window.fromMs()).add(window.toMs());
        }
    }

    private static void strings(ArrayNode node, List<String> strings) {
        strings.forEach(node::add);
    }
}
