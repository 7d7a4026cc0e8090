package io.sunder.harness.fault.nemesis;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.node.CommandFault;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.JsonSchemaWriter;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.SyntaxCheck;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.Suggestion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The syntax of one entry of a schedule. It has the key of exactly one of the {@link FaultKinds}.
 *
 * @param common the keys that an entry of any kind may have
 */
record FaultEntrySyntax(MappingSyntax common) implements Syntax {
    private static final String COMMAND = CommandFault.KIND.name();

    /** An entry has at most one of these keys. Without any, it is a step. */
    static final List<String> TRIGGERS = List.of("at", "after", "when");

    /** Keys under which users name the kind, as other tools have it. */
    private static final List<String> KIND_SYNONYMS = List.of("type", "kind", "fault", "action");

    private static final List<String> WAIT_SYNONYMS = List.of("sleep", "await", "wait-for", "wait-until");

    /** Returns the kinds whose keys an entry has. */
    static List<FaultKind> kinds(YamlValue entry) {
        return entry.map().keySet().stream()
                .flatMap(key -> FaultKinds.find(key).stream())
                .toList();
    }

    /** Detects the short form {@code {run: COMMAND, heal: ..., witness: ...}}, whose keys are in the entry itself. */
    static boolean isShortCommand(YamlValue entry) {
        YamlValue command = entry.map().get(COMMAND);
        return command != null && !command.isMap();
    }

    /** Returns the keys that apply to this entry, so that an error does not list those of all other kinds. */
    MappingSyntax of(YamlValue entry) {
        if (isShortCommand(entry)) {
            return with(Stream.concat(Stream.of(key(COMMAND, ScalarSyntax.TEXT, "")), CommandFault.KEYS.stream()));
        }
        List<FaultKind> kinds = kinds(entry);
        if (!kinds.isEmpty()) {
            // The entry has its kind, so an unknown key is no synonym of it.
            return with(kinds.stream().map(kind -> kind.key().withSynonyms()));
        }
        // The keys that may belong to the unknown kind cannot be checked.
        Optional<String> unknownKind = unknownKind(entry);
        return with(entry.map().keySet().stream()
                .filter(name -> unknownKind.equals(Optional.of(name)) || !common.resembles(name))
                .map(name -> KeySyntax.internal(name, Syntax.ANY)));
    }

    /** Returns the common keys and the given ones, which replace those of the same name. */
    private MappingSyntax with(Stream<KeySyntax> more) {
        Map<String, KeySyntax> byName = new LinkedHashMap<>();
        Stream.concat(common.keys().stream(), more).forEach(key -> byName.put(key.name(), key));
        return MappingSyntax.of(List.copyOf(byName.values()));
    }

    /** Returns the key that was probably meant as the kind, in an entry that has no known kind. */
    private Optional<String> unknownKind(YamlValue entry) {
        List<String> unknown = entry.map().keySet().stream()
                .filter(name ->
                        common.keys().stream().noneMatch(key -> key.name().equals(name)))
                .toList();
        return Stream.of(
                        unknown.stream().filter(KIND_SYNONYMS::contains),
                        unknown.stream()
                                .filter(name -> BundledExtensions.whyMissing(Term.FAULT, name)
                                        .isPresent()),
                        unknown.stream()
                                .filter(name -> !FaultKinds.resembling(name).isEmpty()),
                        unknown.stream().filter(name -> !common.resembles(name)))
                .flatMap(Function.identity())
                .findFirst();
    }

    @Override
    public void check(YamlValue entry, SyntaxCheck check) {
        if (!entry.isMap()) {
            throw entry.error("a fault such as {at: 5s, kill: leader(orders-0), restart-after: 4s} was expected");
        }
        List<String> kinds = kinds(entry).stream().map(FaultKind::name).toList();
        if (kinds.size() > 1) {
            check.report(entry.error("several fault kinds: " + kinds + "; write one entry for each"));
        } else if (kinds.isEmpty()) {
            checkUnknownKind(entry, check);
        }
        MappingSyntax keys = of(entry);
        boolean isStep = TRIGGERS.stream().noneMatch(keys.entries(entry).byKey()::containsKey);
        check.check(entry, isStep ? keys : keys.exactlyOne(TRIGGERS.toArray(String[]::new)));
    }

    private void checkUnknownKind(YamlValue entry, SyntaxCheck check) {
        Optional<String> found = unknownKind(entry);
        if (found.isEmpty()) {
            check.report(entry.error("no fault kind; " + advice(List.of())));
            return;
        }
        String name = found.get();
        YamlValue value = Objects.requireNonNull(entry.map().get(name));
        if (KIND_SYNONYMS.contains(name)) {
            List<FaultKind> named = value.isMap() || value.isList() ? List.of() : FaultKinds.resembling(value.text());
            FaultKind kind = named.stream().findFirst().orElse(FaultKinds.ALL.get(0));
            check.report(entry.key(name)
                    .error("unknown key '" + name + "'; the kind is itself the key, as in " + example(kind)));
            return;
        }
        if (WAIT_SYNONYMS.contains(name)) {
            check.report(entry.key(name).error("unknown key '" + name + "'; did you mean 'wait', as in 'wait: 2s'?"));
            return;
        }
        Optional<String> missing = BundledExtensions.whyMissing(Term.FAULT, name);
        if (missing.isPresent()) {
            check.report(entry.key(name).error(missing.get()));
            return;
        }
        List<FaultKind> similar = FaultKinds.resembling(name);
        check.report(entry.key(name).error("unknown fault kind '" + name + "'; " + advice(similar)));
        FaultKinds.misspelledAs(name)
                .filter(similar::contains)
                .ifPresent(kind -> check.check(value, kind.key().syntax()));
    }

    private static String advice(List<FaultKind> similar) {
        if (similar.isEmpty()) {
            return "'sunder list faults' shows all; an extension's jar must be in SUNDER_CLASSPATH";
        }
        return "did you mean "
                + Suggestion.quoted(similar.stream().map(FaultKind::name).toList(), "or") + "? For example: "
                + example(similar.get(0));
    }

    private static String example(FaultKind kind) {
        return "'" + kind.name() + ": " + kind.example() + (kind.terminatesNodes() ? ", restart-after: 4s" : "") + "'";
    }

    @Override
    public ObjectNode jsonSchema(JsonSchemaWriter writer) {
        // 'witness' is also a key of recorded schedules, so it does not require the command.
        Stream<KeySyntax> ofShortCommand = CommandFault.KEYS.stream()
                .filter(key -> !common.resembles(key.name()))
                .map(key -> key(key.name(), key.syntax(), key.description()).needing(COMMAND));
        ObjectNode json = with(Stream.concat(FaultKinds.ALL.stream().map(FaultEntrySyntax::documented), ofShortCommand))
                .exactlyOne(FaultKinds.ALL.stream().map(FaultKind::name).toArray(String[]::new))
                .jsonSchema(writer);
        for (String trigger : TRIGGERS) {
            ArrayNode others = json.withObjectProperty("dependencies")
                    .putObject(trigger)
                    .putObject("not")
                    .putArray("anyOf");
            TRIGGERS.stream()
                    .filter(other -> !other.equals(trigger))
                    .forEach(other -> others.addObject().putArray("required").add(other));
        }
        return json;
    }

    private static KeySyntax documented(FaultKind kind) {
        Syntax syntax = kind.key().syntax();
        return key(
                kind.name(),
                kind.name().equals(COMMAND) ? ChoiceSyntax.mappingOr(syntax, ScalarSyntax.TEXT) : syntax,
                "The fault " + kind.description() + ". Example: " + kind.name() + ": " + kind.example());
    }

    @Override
    public List<KeySyntax> keys() {
        return with(FaultKinds.ALL.stream().map(FaultKind::key)).keys();
    }
}
