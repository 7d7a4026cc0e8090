package io.sunder.histories.history;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts a {@link Contract} to and from the JSON object that histories and verdicts contain. */
public final class ContractJson {
    private ContractJson() {}

    /**
     * Returns the JSON form: {@code {"acks":"all","idempotence":true,"isolation":"read_committed",
     * "unclean-leader-election":false,"min-insync-replicas":2,"replication-factor":3,"cleanup-policy":"delete",
     * "retention":"unlimited","assignment":"assign","follower-reads":false,"retries":true,
     * "eligible-leader-replicas":true}}.
     */
    public static ObjectNode write(Contract contract) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("acks", contract.acks().json());
        node.put("idempotence", contract.idempotence());
        node.put("isolation", contract.isolation().json());
        node.put("unclean-leader-election", contract.uncleanLeaderElection());
        node.put("min-insync-replicas", contract.minInsyncReplicas());
        node.put("replication-factor", contract.replicationFactor());
        node.put("cleanup-policy", contract.cleanupPolicy().json());
        node.put("retention", contract.retention().json());
        node.put("assignment", contract.assignment().json());
        node.put("follower-reads", contract.followerReads());
        node.put("retries", contract.retries());
        node.put("eligible-leader-replicas", contract.eligibleLeaderReplicas());
        return node;
    }

    /**
     * Reads a contract from JSON. Missing fields take default values, so a claim can list only what it changes.
     *
     * @param node a JSON object; unknown fields are ignored
     * @param defaults supplies the values of missing fields
     * @throws IllegalArgumentException if a field is invalid; the message names the field and its valid values
     */
    public static Contract read(JsonNode node, Contract defaults) {
        if (!node.isObject()) {
            throw new IllegalArgumentException("a contract must be a JSON object, found " + node);
        }
        return new Contract(
                choice(node, "acks", Acks.values(), Acks::json, defaults.acks()),
                flag(node, "idempotence", defaults.idempotence()),
                choice(node, "isolation", Isolation.values(), Isolation::json, defaults.isolation()),
                flag(node, "unclean-leader-election", defaults.uncleanLeaderElection()),
                count(node, "min-insync-replicas", defaults.minInsyncReplicas()),
                count(node, "replication-factor", defaults.replicationFactor()),
                choice(node, "cleanup-policy", CleanupPolicy.values(), CleanupPolicy::json, defaults.cleanupPolicy()),
                choice(node, "retention", RecordRetention.values(), RecordRetention::json, defaults.retention()),
                choice(node, "assignment", Assignment.values(), Assignment::json, defaults.assignment()),
                flag(node, "follower-reads", defaults.followerReads()),
                flag(node, "retries", defaults.retries()),
                flag(node, "eligible-leader-replicas", defaults.eligibleLeaderReplicas()));
    }

    private static <E extends Enum<E>> E choice(
            JsonNode node, String field, E[] choices, Function<E, String> json, E otherwise) {
        JsonNode found = node.get(field);
        if (found == null) {
            return otherwise;
        }
        for (E choice : choices) {
            if (found.isValueNode() && json.apply(choice).equals(found.asString())) {
                return choice;
            }
        }
        String known = Arrays.stream(choices).map(json).collect(Collectors.joining(", "));
        throw new IllegalArgumentException("contract field " + field + " must be one of " + known + ", found " + found);
    }

    private static boolean flag(JsonNode node, String field, boolean otherwise) {
        JsonNode found = node.get(field);
        if (found == null) {
            return otherwise;
        }
        if (!found.isBoolean()) {
            throw new IllegalArgumentException("contract field " + field + " must be true or false, found " + found);
        }
        return found.asBoolean();
    }

    private static int count(JsonNode node, String field, int otherwise) {
        JsonNode found = node.get(field);
        if (found == null) {
            return otherwise;
        }
        if (!found.canConvertToInt() || !found.isIntegralNumber()) {
            throw new IllegalArgumentException("contract field " + field + " must be an integer, found " + found);
        }
        return found.asInt();
    }

    /** Converts contract fields from text to JSON, or throws {@link IllegalArgumentException} if one is invalid. */
    public static ObjectNode parseFields(Map<String, String> fields) {
        ObjectNode known = write(Contract.strictest());
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        fields.forEach((field, value) -> {
            if (!known.has(field)) {
                throw new IllegalArgumentException(
                        "a contract has no field '" + field + "'; it has " + String.join(", ", known.propertyNames()));
            }
            if (known.get(field).isBoolean() && (value.equals("true") || value.equals("false"))) {
                node.put(field, value.equals("true"));
            } else if (known.get(field).isNumber() && value.matches("\\d{1,9}")) {
                node.put(field, Integer.parseInt(value));
            } else {
                node.put(field, value);
            }
        });
        read(node, Contract.strictest());
        return node;
    }
}
