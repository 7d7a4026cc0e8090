package io.sunder.histories.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What a user demands of a run beyond what its configuration guarantees: guarantees, and settings. Immutable. */
public final class Claim {
    /** The claim of nothing. */
    public static final Claim NONE = new Claim(Set.of(), ContractOverrides.NONE);

    private static final String GUARANTEES = "guarantees";

    private final Set<Guarantee> guarantees;
    private final ContractOverrides settings;

    Claim(Set<Guarantee> guarantees, ContractOverrides settings) {
        this.guarantees = Collections.unmodifiableSet(new TreeSet<>(guarantees));
        this.settings = settings;
    }

    /** Returns the guarantees that must hold, whatever the settings and the faults permit. */
    public Set<Guarantee> guarantees() {
        return guarantees;
    }

    /** Returns whether a guarantee is claimed. */
    public boolean has(Guarantee guarantee) {
        return guarantees.contains(guarantee);
    }

    /** Returns a contract with the claimed settings in place of its own. */
    public Contract applyTo(Contract contract) {
        return settings.applyTo(contract);
    }

    /**
     * Returns whether a field of the contract, such as {@code acks}, is claimed, even with the contract's own value.
     */
    public boolean hasSetting(String field) {
        return settings.text().containsKey(field);
    }

    /** Returns whether it is claimed that no unclean election takes place, not even one that a fault requests. */
    public boolean forbidsUncleanElections() {
        return "false".equals(settings.text().get("unclean-leader-election"));
    }

    /**
     * Parses words such as {@code durability} and {@code unclean.leader.election.enable=false}.
     *
     * @throws IllegalArgumentException if a word is neither a guarantee nor a valid setting
     */
    public static Claim parse(List<String> words) {
        Set<Guarantee> guarantees = new TreeSet<>();
        Map<String, String> settings = new TreeMap<>();
        for (String word : words) {
            String[] parts = word.split("=", 2);
            if (parts.length == 1) {
                guarantees.add(guarantee(word));
            } else if (parts[0].contains(":")) {
                throw new IllegalArgumentException("a claim applies to all topics, so '" + word + "' cannot name one");
            } else {
                settings.put(parts[0], parts[1]);
            }
        }
        return new Claim(guarantees, ContractOverrides.ofJson(ContractJson.parseFields(settings)));
    }

    private static Guarantee guarantee(String name) {
        return Guarantee.named(name)
                .orElseThrow(() -> new IllegalArgumentException("'" + name
                        + "' is neither a setting such as acks=all, nor one of the guarantees "
                        + String.join(
                                ", ",
                                Arrays.stream(Guarantee.values())
                                        .map(Guarantee::json)
                                        .toList())));
    }

    /** Returns the words that {@link #parse} reads. */
    public List<String> words() {
        List<String> words =
                new ArrayList<>(guarantees.stream().map(Guarantee::json).toList());
        settings.text().forEach((field, value) -> words.add(field + "=" + value));
        return words;
    }

    /** Returns the claim of both. If both name a setting, the other one's value applies. */
    public Claim and(Claim other) {
        return new Claim(
                Set.copyOf(Stream.concat(guarantees.stream(), other.guarantees.stream())
                        .toList()),
                ContractOverrides.ofJson(settings.toJson().setAll(other.settings.toJson())));
    }

    public boolean isEmpty() {
        return guarantees.isEmpty() && settings.isEmpty();
    }

    /**
     * Reads an object such as {@code {"acks":"all","guarantees":["durability"]}}.
     *
     * @throws IllegalArgumentException if any part is unknown, since it would pass without being checked
     */
    static Claim ofJson(JsonNode node) {
        ObjectNode fields = ContractOverrides.ofJson(node).toJson().without(GUARANTEES);
        fields.propertyNames().forEach(ContractJson::requireField);
        return new Claim(
                Set.copyOf(StrictJson.list(node, GUARANTEES, String.class).stream()
                        .map(Claim::guarantee)
                        .toList()),
                ContractOverrides.ofJson(fields));
    }

    ObjectNode toJson() {
        ObjectNode node = settings.toJson();
        guarantees.forEach(guarantee -> node.withArrayProperty(GUARANTEES).add(guarantee.json()));
        return node;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Claim claim && guarantees.equals(claim.guarantees) && settings.equals(claim.settings);
    }

    @Override
    public int hashCode() {
        return Objects.hash(guarantees, settings);
    }

    /** Returns the {@link #words}, separated by commas. */
    @Override
    public String toString() {
        return String.join(", ", words());
    }
}
