package io.sunder.histories.history;

import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.HistoryHeader.Load;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts a {@link HistoryHeader} to and from the first line of a history. */
public final class HeaderJson {
    private static final List<String> EXPECTATIONS = List.of(
            "min-acknowledged",
            "unavailable-limit-ms",
            "final-read",
            "sends",
            "end",
            "max-stall-ms",
            "max-unavailable-ms",
            "max-send-ms",
            "max-follower-lag-ms",
            "max-out-of-isr-ms",
            "max-catch-up-ms",
            "load",
            "witness",
            "cleaned");

    /** The fields that decide what is checked. A header may have any others, unless they look like one of these. */
    private static final List<String> DECIDING_FIELDS = List.of("contract", "assume", "require", "expect", "topics");

    private HeaderJson() {}

    /**
     * Returns the JSON form: {@code {"format":"sunder-history/1","run":"...","seed":42,"target":"kafka:4.4.0",
     * "contract":{...},"assume":{...},"topics":[{"name":"orders","partitions":2,"replication-factor":3}],
     * "expect":{"min-acknowledged":10000,"unavailable-limit-ms":10000,"final-read":true}}}.
     */
    public static ObjectNode write(HistoryHeader header) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("format", HistoryHeader.FORMAT);
        node.put("run", header.run());
        node.put("seed", header.seed());
        node.put("target", header.target());
        header.started().ifPresent(start -> node.put("started", start.toString()));
        node.set("contract", ContractJson.write(header.contract()));
        RequirementsJson.write(header.requirements(), node);
        ArrayNode all = node.putArray("topics");
        for (HeaderTopic topic : header.topics()) {
            ObjectNode entry = all.addObject()
                    .put("name", topic.name())
                    .put("partitions", topic.partitions())
                    .put("replication-factor", topic.replicationFactor());
            if (!topic.contract().isEmpty()) {
                entry.set("contract", topic.contract().toJson());
            }
        }
        write(header.expectations(), node.putObject("expect"));
        header.application().ifPresent(declared -> node.set("application", declared.toJson()));
        header.provenance().ifPresent(tested -> ProvenanceJson.put(node, tested));
        return node;
    }

    private static void write(Expectations expectations, ObjectNode expect) {
        expect.put("min-acknowledged", expectations.minAcknowledged());
        expectations.unavailableLimitMs().ifPresent(limit -> expect.put("unavailable-limit-ms", limit));
        expectations.progress().stallMs().ifPresent(limit -> expect.put("max-stall-ms", limit));
        expectations.progress().unavailableMs().ifPresent(limit -> expect.put("max-unavailable-ms", limit));
        expectations
                .progress()
                .sendMs()
                .forEach((percentile, limit) ->
                        expect.withObjectProperty("max-send-ms").put(percentile.json(), limit));
        expectations
                .progress()
                .followersMs()
                .forEach((limit, byNode) -> new TreeMap<>(byNode)
                        .forEach((name, ms) ->
                                expect.withObjectProperty(limit.key() + "-ms").put(name, ms)));
        expectations.load().ifPresent(load -> expect.set("load", StrictJson.MAPPER.valueToTree(load)));
        expectations.witness().ifPresent(witness -> expect.put("witness", witness.json()));
        expectations
                .cleaned()
                .forEach(topic -> expect.withArrayProperty("cleaned").add(topic));
        if (!expectations.finalRead()) {
            expect.put("final-read", false);
        }
        if (!expectations.sends()) {
            expect.put("sends", false);
        }
        if (expectations.end()) {
            expect.put("end", true);
        }
    }

    /**
     * Reads a header from JSON. Only {@code format} is required. {@code assume}, and the {@code contract} of a topic,
     * list only the fields that they replace.
     *
     * @throws MalformedEventException if a field has the wrong type
     * @throws IllegalArgumentException if the format or a contract is invalid; the message names the field
     */
    public static HistoryHeader read(JsonNode node) {
        JsonNode format = node.get("format");
        if (format == null || !format.isString() || !format.asString().equals(HistoryHeader.FORMAT)) {
            boolean later = format != null && format.asString("").matches("sunder-history/([2-9]|[1-9]\\d+)");
            throw new IllegalArgumentException("the header's format must be \"" + HistoryHeader.FORMAT + "\", found "
                    + format + (later ? ", of a later version of Sunder; upgrade Sunder" : ""));
        }
        StrictJson.rejectMisspelt(node, "the header", DECIDING_FIELDS);
        Contract contract = contract(node);
        Requirements requirements = RequirementsJson.read(node);
        return new HistoryHeader(
                StrictJson.field(node, "run", String.class).orElse(""),
                StrictJson.field(node, "seed", Long.class).orElse(0L),
                StrictJson.field(node, "target", String.class).orElse(""),
                contract,
                requirements,
                topics(node),
                expectations(node),
                StrictJson.field(node, "started", String.class).map(HeaderJson::started),
                ProvenanceJson.read(node),
                StrictJson.field(node, "application", ObjectNode.class).map(ApplicationContract::ofJson),
                sourceTool(node).equals(SourceProfile.JEPSEN));
    }

    private static Instant started(String text) {
        String problem = "started must be a time such as 2027-01-31T05:40:00Z, found " + text;
        try {
            return Optional.of(Instant.parse(text))
                    .filter(start -> Math.abs(start.getEpochSecond()) < 1L << 36)
                    .orElseThrow(() -> new MalformedEventException(problem));
        } catch (DateTimeParseException e) {
            throw new MalformedEventException(problem);
        }
    }

    private static List<HeaderTopic> topics(JsonNode node) {
        return StrictJson.list(node, "topics", JsonNode.class).stream()
                .map(topic -> topic.isString()
                        ? new HeaderTopic(topic.asString(), 1, 1)
                        : topic(StrictJson.read(topic, "each of the topics", ObjectNode.class)))
                .toList();
    }

    private static HeaderTopic topic(JsonNode node) {
        StrictJson.requireKnown(node, "a topic", List.of("name", "partitions", "replication-factor", "contract"));
        return new HeaderTopic(
                StrictJson.read(node.path("name"), "the name of a topic", String.class),
                StrictJson.field(node, "partitions", Integer.class).orElse(1),
                StrictJson.field(node, "replication-factor", Integer.class).orElse(1),
                ContractOverrides.ofJson(StrictJson.object(node, "contract")));
    }

    private static Expectations expectations(JsonNode node) {
        JsonNode expect = StrictJson.object(node, "expect");
        StrictJson.requireKnown(expect, "expect", EXPECTATIONS);
        return new Expectations(
                StrictJson.field(expect, "min-acknowledged", Long.class).orElse(1L),
                limit(expect, "unavailable-limit-ms"),
                StrictJson.field(expect, "final-read", Boolean.class).orElse(true),
                StrictJson.field(expect, "sends", Boolean.class).orElse(true),
                StrictJson.field(node, "slice", ObjectNode.class).isEmpty(),
                new ProgressLimits(
                        limit(expect, "max-stall-ms"),
                        limit(expect, "max-unavailable-ms"),
                        sendLimits(expect),
                        followerLimits(expect)),
                StrictJson.field(expect, "end", Boolean.class).orElse(false),
                StrictJson.field(expect, "load", Load.class),
                StrictJson.field(expect, "witness", WorkloadWitness.class),
                StrictJson.list(expect, "cleaned", String.class));
    }

    private static Map<Percentile, Long> sendLimits(JsonNode expect) {
        Map<Percentile, Long> limits = new EnumMap<>(Percentile.class);
        ObjectNode all = StrictJson.object(expect, "max-send-ms");
        for (String name : all.propertyNames()) {
            Percentile percentile = StrictJson.read(all.stringNode(name), "each key of max-send-ms", Percentile.class);
            limit(all, name).ifPresent(ms -> limits.put(percentile, ms));
        }
        return limits;
    }

    private static Map<FollowerLimit, Map<String, Long>> followerLimits(JsonNode expect) {
        Map<FollowerLimit, Map<String, Long>> limits = new EnumMap<>(FollowerLimit.class);
        for (FollowerLimit limit : FollowerLimit.values()) {
            ObjectNode byNode = StrictJson.object(expect, limit.key() + "-ms");
            for (String name : byNode.propertyNames()) {
                limit(byNode, name)
                        .ifPresent(ms -> limits.computeIfAbsent(limit, _ -> new TreeMap<>())
                                .put(name, ms));
            }
        }
        return limits;
    }

    private static OptionalLong limit(JsonNode expect, String name) {
        OptionalLong limit =
                StrictJson.field(expect, name, Long.class).map(OptionalLong::of).orElse(OptionalLong.empty());
        if (limit.orElse(0) < 0) {
            throw StrictJson.invalid(name, "at least 0", expect.path(name));
        }
        return limit;
    }

    private static String sourceTool(JsonNode node) {
        return node.path("imported").path("from").asString("");
    }

    private static Contract contract(JsonNode node) {
        Contract defaults = ContractJson.read(SourceProfile.contractFields(sourceTool(node)), Contract.strictest());
        return node.has("contract") ? ContractJson.read(node.get("contract"), defaults) : defaults;
    }
}
