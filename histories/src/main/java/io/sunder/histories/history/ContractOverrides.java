package io.sunder.histories.history;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Some fields of a {@link Contract}, which replace those of another contract. Assumed settings are overrides, and so
 * is the contract of a single topic. Immutable.
 */
public final class ContractOverrides {
    /** Overrides that change nothing. */
    public static final ContractOverrides NONE = new ContractOverrides(JsonNodeFactory.instance.objectNode());

    private final ObjectNode fields;

    private ContractOverrides(ObjectNode fields) {
        this.fields = fields;
    }

    /**
     * Reads overrides from a JSON object. Its fields may have the names of Kafka's settings.
     *
     * @throws IllegalArgumentException if a field is unknown or invalid; the message names it and what is valid
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static ContractOverrides ofJson(JsonNode node) {
        ContractJson.read(node, Contract.strictest());
        return new ContractOverrides(ContractJson.normalized(node));
    }

    /** Returns overrides that replace every field. */
    public static ContractOverrides all(Contract contract) {
        return new ContractOverrides(ContractJson.write(contract));
    }

    /** Returns the overrides that turn {@code base} into {@code changed}. */
    public static ContractOverrides between(Contract base, Contract changed) {
        ObjectNode inherited = ContractJson.write(base);
        ObjectNode different = ContractJson.write(changed);
        // A field with its default value is omitted, but must replace another value.
        ObjectNode defaults = ContractJson.write(changed.lifetimes(), JsonNodeFactory.instance.objectNode())
                .put(ContractJson.FLUSH_MESSAGES, changed.flushMessages());
        if (changed.cleanupPolicy() != Contract.CleanupPolicy.COMPACT) {
            defaults.remove(ContractJson.COMPACTION_FIELDS);
        }
        different.setAll(defaults.retain(inherited.propertyNames()));
        inherited.properties().stream()
                .filter(field -> field.getValue().equals(different.get(field.getKey())))
                .forEach(field -> different.remove(field.getKey()));
        return new ContractOverrides(different);
    }

    /** Returns the contract with these fields replaced. */
    public Contract applyTo(Contract contract) {
        return isEmpty() ? contract : ContractJson.read(fields, contract);
    }

    public boolean isEmpty() {
        return fields.isEmpty();
    }

    @JsonValue
    public ObjectNode toJson() {
        return fields.deepCopy();
    }

    /** Returns the fields as text, for example {@code min-insync-replicas=1, cleanup-policy=compact}. */
    public String describe() {
        String braced = text().toString();
        return braced.substring(1, braced.length() - 1);
    }

    /** Returns the fields with their values as text, in which an int and a long of one value are equal. */
    Map<String, String> text() {
        Map<String, String> text = new LinkedHashMap<>();
        fields.properties()
                .forEach(field -> text.put(field.getKey(), field.getValue().asString("")));
        return text;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ContractOverrides overrides && text().equals(overrides.text());
    }

    @Override
    public int hashCode() {
        return text().hashCode();
    }

    @Override
    public String toString() {
        return describe();
    }
}
