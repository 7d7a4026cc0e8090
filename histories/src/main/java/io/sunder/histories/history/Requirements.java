package io.sunder.histories.history;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a history must satisfy besides its contract, which always applies: the guarantees that must hold whatever the
 * settings allow, and the settings that the checks assume. Immutable.
 *
 * <p>By default, no acknowledged or read record may be lost, and no consumer may go back. A written guarantee demands
 * more: all of it must hold, and all of it must have been checked. The word {@value #CONTRACT_ONLY} removes the
 * default. Missing evidence makes a verdict unknown, unless the requirements waive it.
 */
public final class Requirements {
    /** The word that removes the default, so that only the contract and the written guarantees count. */
    public static final String CONTRACT_ONLY = "contract";

    /** The name of the option, and of the key of a scenario or a header, that waives missing evidence. */
    public static final String WAIVER = "allow-missing-evidence";

    /** The requirements of a user who has written none. */
    public static final Requirements DEFAULT = new Requirements(true, Set.of(), ContractOverrides.NONE, false);

    /** Asks only whether the broker has kept what its settings promise. */
    public static final Requirements CONTRACT = new Requirements(false, Set.of(), ContractOverrides.NONE, false);

    private final boolean withDefault;
    private final Set<Guarantee> guarantees;
    private final ContractOverrides settings;
    private final boolean allowsMissingEvidence;

    private Requirements(
            boolean withDefault,
            Collection<Guarantee> guarantees,
            ContractOverrides settings,
            boolean allowsMissingEvidence) {
        this.allowsMissingEvidence = allowsMissingEvidence;
        this.withDefault = withDefault;
        this.guarantees = Collections.unmodifiableSet(new TreeSet<>(guarantees));
        this.settings = settings;
    }

    /**
     * Parses the words of {@code require}, such as {@code contract} and {@code no-duplicates}.
     *
     * @throws IllegalArgumentException if a word is neither a guarantee nor {@value #CONTRACT_ONLY}
     */
    public static Requirements parse(List<String> words) {
        return new Requirements(
                !words.contains(CONTRACT_ONLY),
                words.stream()
                        .filter(word -> !word.equals(CONTRACT_ONLY))
                        .map(Requirements::guarantee)
                        .toList(),
                ContractOverrides.NONE,
                false);
    }

    /**
     * Returns the default requirements, with settings that the checks assume whatever the history says.
     *
     * @param settings by Kafka's names or by those of the contract's fields
     * @throws IllegalArgumentException if a name or a value is invalid
     */
    public static Requirements assuming(Map<String, String> settings) {
        settings.keySet().stream()
                .filter(name -> name.contains(":"))
                .findFirst()
                .ifPresent(name -> {
                    throw new IllegalArgumentException(
                            "an assumed setting applies to all topics, so '" + name + "' cannot name one");
                });
        return assuming(ContractOverrides.ofJson(ContractJson.parseFields(new TreeMap<>(settings))));
    }

    static Requirements assuming(ContractOverrides settings) {
        return new Requirements(true, Set.of(), settings, false);
    }

    /**
     * Parses the values of the options {@code --require} and {@code --contract}, or the {@link #written} and
     * {@link #assumed} parts of other requirements.
     *
     * @throws IllegalArgumentException if a word, a name or a value is invalid
     */
    public static Requirements parse(List<String> words, Map<String, String> settings) {
        return parse(words).and(assuming(settings));
    }

    private static Guarantee guarantee(String name) {
        return Guarantee.named(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        name.contains("=")
                                ? "'" + name
                                        + "' is a setting, not a guarantee; give it under the key 'contract', or with --contract"
                                : "'" + name + "' is not a guarantee; expected "
                                        + Arrays.stream(Guarantee.values())
                                                .map(Guarantee::json)
                                                .collect(Collectors.joining(", "))
                                        + " or " + CONTRACT_ONLY));
    }

    /**
     * Returns whether a proven loss, and a consumer that went back, are violations although the settings allow them.
     */
    public boolean hasDefault() {
        return withDefault;
    }

    /** Returns whether a verdict can be valid although evidence is missing. A written guarantee still needs it. */
    public boolean allowsMissingEvidence() {
        return allowsMissingEvidence;
    }

    /** Returns a copy that does or does not waive missing evidence. */
    public Requirements allowingMissingEvidence(boolean allowed) {
        return new Requirements(withDefault, guarantees, settings, allowed);
    }

    /** Returns the guarantees that the user has written. */
    public Set<Guarantee> guarantees() {
        return guarantees;
    }

    /** Returns whether the user has written a guarantee. */
    public boolean has(Guarantee guarantee) {
        return guarantees.contains(guarantee);
    }

    /** Returns a contract with the assumed settings in place of its own. */
    public Contract applyTo(Contract contract) {
        return settings.applyTo(contract);
    }

    /** Returns the default requirements, with only one of the {@link #assumed} settings. */
    public Requirements assumingOnly(String field) {
        return assuming(ContractOverrides.ofJson(settings.toJson().retain(field)));
    }

    /** Returns the assumed settings, by the names of the contract's fields. */
    public Map<String, String> assumed() {
        return settings.text();
    }

    /**
     * Returns whether a field of the contract, such as {@code acks}, is assumed, even with the contract's own value.
     */
    public boolean hasSetting(String field) {
        return assumed().containsKey(field);
    }

    /** Returns whether it is assumed that no unclean election takes place, not even one that a fault requests. */
    public boolean forbidsUncleanElections() {
        return "false".equals(assumed().get("unclean-leader-election"));
    }

    /** Returns the words that {@link #parse} reads; none for the default. */
    public List<String> written() {
        return Stream.concat(
                        Stream.of(CONTRACT_ONLY).filter(word -> !withDefault),
                        guarantees.stream().map(Guarantee::json))
                .toList();
    }

    /** Returns the {@link #written} words, followed by the assumed settings in the form {@code acks=all}. */
    public List<String> words() {
        return Stream.concat(written().stream(), assumed().entrySet().stream().map(Object::toString))
                .toList();
    }

    /**
     * Returns the guarantees of both, with the default unless either removes it, and with the waiver of either. If both
     * assume a setting, the other one's value applies.
     */
    public Requirements and(Requirements other) {
        return new Requirements(
                withDefault && other.withDefault,
                Stream.concat(guarantees.stream(), other.guarantees.stream()).toList(),
                ContractOverrides.ofJson(settings.toJson().setAll(other.settings.toJson())),
                allowsMissingEvidence || other.allowsMissingEvidence);
    }

    ContractOverrides settings() {
        return settings;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Requirements that
                && withDefault == that.withDefault
                && allowsMissingEvidence == that.allowsMissingEvidence
                && guarantees.equals(that.guarantees)
                && settings.equals(that.settings);
    }

    @Override
    public int hashCode() {
        return Objects.hash(withDefault, guarantees, settings, allowsMissingEvidence);
    }

    /** Returns the {@link #words}, separated by commas. */
    @Override
    public String toString() {
        return String.join(", ", words());
    }
}
