package io.sunder.histories.history;

import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The first line of a history: what was run, and by which promises it is judged.
 *
 * @param run the run's name, for instance {@code leader-killed/20261202T054000.000Z}
 * @param seed the run's seed
 * @param target the broker under test, for instance {@code kafka:4.4.0}
 * @param contract what the effective configuration promises
 * @param claim a stricter contract that is claimed instead; where present it decides
 * @param topics the run's topics
 * @param expectations what the run must show before it may be called valid
 * @param started the wall clock at the history's time 0, if it is known
 */
public record HistoryHeader(
        String run,
        long seed,
        String target,
        Contract contract,
        Optional<Contract> claim,
        List<HeaderTopic> topics,
        Expectations expectations,
        Optional<Instant> started) {

    /** The value of the header's {@code format} field. */
    public static final String FORMAT = "sunder-history/1";

    public HistoryHeader {
        topics = List.copyOf(topics);
    }

    /** The header of a history whose start is not known. */
    public HistoryHeader(
            String run,
            long seed,
            String target,
            Contract contract,
            Optional<Contract> claim,
            List<HeaderTopic> topics,
            Expectations expectations) {
        this(run, seed, target, contract, claim, topics, expectations, Optional.empty());
    }

    /** The same for a history whose time 0 is at this time of the wall clock. */
    public HistoryHeader startedAt(Instant start) {
        return new HistoryHeader(run, seed, target, contract, claim, topics, expectations, Optional.of(start));
    }

    /** The contract by which anomalies are judged: the claimed one where there is a claim. */
    public Contract judgedBy() {
        return claim.orElse(contract);
    }

    /**
     * As JSON: {@code {"format":"sunder-history/1","run":"...","seed":42,"target":"kafka:4.4.0","contract":{...},"claim":{...},
     * "topics":[{"name":"orders","partitions":2,"replication-factor":3}],
     * "expect":{"min-acknowledged":10000,"unavailable-limit-ms":10000,"final-read":true}}}.
     */
    public ObjectNode toJson() {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("format", FORMAT);
        node.put("run", run);
        node.put("seed", seed);
        node.put("target", target);
        started.ifPresent(start -> node.put("started", start.toString()));
        node.set("contract", contract.toJson());
        claim.ifPresent(stricter -> node.set("claim", stricter.toJson()));
        ArrayNode all = node.putArray("topics");
        for (HeaderTopic topic : topics) {
            all.addObject()
                    .put("name", topic.name())
                    .put("partitions", topic.partitions())
                    .put("replication-factor", topic.replicationFactor());
        }
        ObjectNode expect = node.putObject("expect");
        expect.put("min-acknowledged", expectations.minAcknowledged());
        expectations.unavailableLimitMs().ifPresent(limit -> expect.put("unavailable-limit-ms", limit));
        if (!expectations.finalRead()) {
            expect.put("final-read", false);
        }
        if (!expectations.sends()) {
            expect.put("sends", false);
        }
        return node;
    }

    /**
     * Reads a header from JSON. Only {@code format} must be there; a claim may name only the fields in which it is stricter than
     * the contract.
     *
     * @throws IllegalArgumentException if the header can't be understood; the message names the field */
    public static HistoryHeader ofJson(JsonNode node) {
        JsonNode format = node.get("format");
        if (format == null || !format.isString() || !format.asString().equals(FORMAT)) {
            throw new IllegalArgumentException("the header's format must be \"" + FORMAT + "\", found " + format);
        }
        Contract contract = contract(node);
        JsonNode claimNode = node.get("claim");
        Optional<Contract> claim = claimNode == null || claimNode.isNull()
                ? Optional.empty()
                : Optional.of(Contract.ofJson(claimNode, contract));
        return new HistoryHeader(
                text(node, "run"),
                number(node, "seed", 0),
                text(node, "target"),
                contract,
                claim,
                topics(node),
                expectations(node),
                started(node));
    }

    /** Other tools may mean something else by the field, and no verdict depends on it. */
    private static Optional<Instant> started(JsonNode node) {
        try {
            return Optional.of(Instant.parse(node.path("started").asString("")))
                    .filter(start -> Math.abs(start.getEpochSecond()) < 1L << 36);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static List<HeaderTopic> topics(JsonNode node) {
        List<HeaderTopic> topics = new ArrayList<>();
        JsonNode found = node.get("topics");
        if (found == null || found.isNull()) {
            return topics;
        }
        if (!found.isArray()) {
            throw new IllegalArgumentException("the header's topics must be an array, found " + found);
        }
        for (JsonNode topic : found) {
            topics.add(
                    topic.isString()
                            ? new HeaderTopic(topic.asString(), 1, 1)
                            : new HeaderTopic(
                                    text(topic, "name"),
                                    Math.toIntExact(number(topic, "partitions", 1)),
                                    Math.toIntExact(number(topic, "replication-factor", 1))));
        }
        return topics;
    }

    private static Expectations expectations(JsonNode node) {
        JsonNode expect = node.get("expect");
        if (expect == null || !expect.isObject()) {
            return Expectations.none();
        }
        long limit = number(expect, "unavailable-limit-ms", -1);
        return new Expectations(
                number(expect, "min-acknowledged", 1),
                limit < 0 ? OptionalLong.empty() : OptionalLong.of(limit),
                isExpected(expect, "final-read"),
                isExpected(expect, "sends"),
                !node.has("slice"));
    }

    private static boolean isExpected(JsonNode expect, String field) {
        JsonNode found = expect.get(field);
        if (found != null && !found.isBoolean()) {
            throw new IllegalArgumentException("the header's " + field + " must be true or false, found " + found);
        }
        return found == null || found.asBoolean();
    }

    /** Kafka's verifiable producer sends each record once (it sets retries=0); earlier imports of its output did not say so. */
    private static Contract contract(JsonNode node) {
        Contract contract = node.get("contract") == null
                ? Contract.strictest()
                : Contract.ofJson(node.get("contract"), Contract.strictest());
        boolean sentOnce = node.path("imported").path("from").asString("").equals("kafka-verifiable")
                && !node.path("contract").has("retries");
        return sentOnce ? contract.withoutRetries() : contract;
    }

    private static String text(JsonNode node, String field) {
        JsonNode found = node.get(field);
        if (found == null || found.isNull()) {
            return "";
        }
        if (!found.isValueNode()) {
            throw new IllegalArgumentException("the header's " + field + " must be a string, found " + found);
        }
        return found.asString();
    }

    private static long number(JsonNode node, String field, long otherwise) {
        JsonNode found = node.get(field);
        if (found == null || found.isNull()) {
            return otherwise;
        }
        if (!found.isIntegralNumber() || !found.canConvertToLong()) {
            throw new IllegalArgumentException("the header's " + field + " must be an integer, found " + found);
        }
        return found.asLong();
    }

    /**
     * A topic of a run.
     *
     * @param name the topic's name
     * @param partitions number of partitions
     * @param replicationFactor replicas of each partition
     */
    public record HeaderTopic(String name, int partitions, int replicationFactor) {}

    /**
     * What a run must show before it may be called valid; part of the header, so that checking the file alone gives the same
     * verdict as the run did.
     *
     * @param minAcknowledged acknowledged sends below which the verdict is unknown, at least 1
     * @param unavailableLimitMs longest time in milliseconds that a key may go without an acknowledged send while sends are
     *     attempted; windows beyond it are listed. Empty: windows of one second and more are listed.
     * @param finalRead whether a complete final read is demanded; an imported history has none that could be recognised
     * @param sends whether the sends are recorded; where they are not, a value that nobody sent is no phantom
     * @param whole whether all operations are there; a slice leaves out most, and any of them may explain something
     */
    public record Expectations(
            long minAcknowledged, OptionalLong unavailableLimitMs, boolean finalRead, boolean sends, boolean whole) {
        public Expectations {
            if (minAcknowledged < 1) {
                throw new IllegalArgumentException("min-acknowledged must be at least 1, got " + minAcknowledged);
            }
        }

        /** The same with all operations recorded. */
        public Expectations(long minAcknowledged, OptionalLong unavailableLimitMs, boolean finalRead) {
            this(minAcknowledged, unavailableLimitMs, finalRead, true, true);
        }

        /** The same with a final read demanded. */
        public Expectations(long minAcknowledged, OptionalLong unavailableLimitMs) {
            this(minAcknowledged, unavailableLimitMs, true);
        }

        /** One acknowledged send, no limit of unavailability, a final read. */
        public static Expectations none() {
            return new Expectations(1, OptionalLong.empty());
        }
    }
}
