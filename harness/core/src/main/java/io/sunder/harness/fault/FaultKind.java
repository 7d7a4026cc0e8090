package io.sunder.harness.fault;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ParseErrors;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.event.FaultEvent.Wording;
import java.util.Optional;

/**
 * The name, help text, syntax and parser of a type of fault.
 *
 * @param key the fault's key in YAML, with the syntax of its value and a one-line description
 * @param example an example value for the key
 * @param family the name under which a target declares its support; by default, that of the kind
 * @param terminatesNodes whether the fault terminates nodes, so that {@code restart-after} may specify its duration
 * @param needsSimulation whether only a simulation can inject the fault
 * @param excludedFromRandom why random schedules exclude the fault; empty if they include it
 * @param wording the sentences of a timeline, as templates; see {@link #worded(String, String)}
 * @param reader parses the key's value, which has the key's syntax
 */
public record FaultKind(
        KeySyntax key,
        String example,
        String family,
        boolean terminatesNodes,
        boolean needsSimulation,
        Optional<String> excludedFromRandom,
        Wording wording,
        Reader<YamlValue> reader) {

    /** Parses a fault from a value, or from the entries of a mapping. */
    @FunctionalInterface
    public interface Reader<T> {
        /** Parses the value of the fault's key, which may refer only to the given nodes and partitions. */
        Fault read(T value, ClusterNames names);
    }

    /** Returns a kind that random schedules include and that does not terminate nodes. */
    public static FaultKind of(KeySyntax key, String example, Reader<YamlValue> reader) {
        return new FaultKind(
                key, example, key.name(), false, false, Optional.empty(), Wording.ofKind(key.name()), reader);
    }

    /** Returns a kind whose value is a mapping. */
    public static FaultKind of(
            String name, String description, String example, MappingSyntax syntax, Reader<Entries> reader) {
        return of(
                KeySyntax.key(name, syntax, description),
                example,
                (value, names) -> reader.read(syntax.entries(value), names));
    }

    /** Returns a kind whose value is one node or a list of nodes. */
    public static FaultKind ofNodes(String name, String description, String example, Reader<YamlValue> reader) {
        return of(KeySyntax.key(name, NameSyntax.NODES, description), example, reader);
    }

    /** Returns a kind whose value is one or more nodes, or one or more instances of the application. */
    public static FaultKind ofNodesOrInstances(
            String name, String description, String example, Reader<YamlValue> reader) {
        return of(KeySyntax.key(name, NameSyntax.NODES_OR_INSTANCES, description), example, reader);
    }

    /** Returns the key in YAML. */
    public String name() {
        return key.name();
    }

    /** Returns whether the fault is over once it is injected, so that its heal has nothing to undo. */
    public boolean isInstantaneous() {
        return wording.healed().isEmpty();
    }

    /** Returns a one-line description, with the fault's keys. */
    public String description() {
        return key.description() + (needsSimulation ? " (only in simulation)" : "");
    }

    /** Parses the value of the fault's key, or throws a {@link ScenarioException} with all its errors. */
    public Fault read(YamlValue value, ClusterNames names) {
        ParseErrors errors = new ParseErrors();
        errors.check(value, key.syntax(), names.resolvers());
        errors.throwAny();
        return reader.read(value, names);
    }

    /** Returns a copy that is suggested to users who write one of these names. */
    public FaultKind withSynonyms(String... names) {
        return new FaultKind(
                key.withSynonyms(names),
                example,
                family,
                terminatesNodes,
                needsSimulation,
                excludedFromRandom,
                wording,
                reader);
    }

    /** Returns a copy that targets support together with the other kinds of a family. */
    public FaultKind inFamily(String name) {
        return new FaultKind(key, example, name, terminatesNodes, needsSimulation, excludedFromRandom, wording, reader);
    }

    /**
     * Returns a copy with the sentences that a timeline shows when the fault is injected and healed. They may contain
     * {@code {targets}}, the singular and plural of a word as in {@code {is|are}}, and keys of {@link Fault#yaml} in
     * braces.
     */
    public FaultKind worded(String injected, String healed) {
        return worded(new Wording(injected, Optional.of(healed)));
    }

    /** Like {@link #worded(String, String)}, for a fault whose heal undoes nothing. */
    public FaultKind worded(String injected) {
        return worded(new Wording(injected, Optional.empty()));
    }

    public FaultKind worded(Wording text) {
        return new FaultKind(key, example, family, terminatesNodes, needsSimulation, excludedFromRandom, text, reader);
    }

    /** Returns a copy that terminates nodes. */
    public FaultKind terminatingNodes() {
        return new FaultKind(key, example, family, true, needsSimulation, excludedFromRandom, wording, reader);
    }

    /** Returns a copy that only a simulation can inject. */
    public FaultKind onlyInSimulation() {
        return new FaultKind(key, example, family, terminatesNodes, true, excludedFromRandom, wording, reader);
    }

    /** Returns a copy that random schedules exclude. */
    public FaultKind excludedFromRandom(String reason) {
        return new FaultKind(
                key, example, family, terminatesNodes, needsSimulation, Optional.of(reason), wording, reader);
    }

    @Override
    public String toString() {
        return name();
    }
}
