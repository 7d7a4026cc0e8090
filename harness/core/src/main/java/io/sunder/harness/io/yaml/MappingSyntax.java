package io.sunder.harness.io.yaml;

import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.Suggestion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The syntax of a mapping with a fixed set of keys.
 *
 * @param shorthand the key for which a value that is not a mapping stands, as {@code isolate: 1} does for {@code node}
 * @param choices groups of keys, each of which must contribute exactly one key
 */
public record MappingSyntax(List<KeySyntax> keys, Optional<String> shorthand, List<List<String>> choices)
        implements Syntax {
    public MappingSyntax {
        keys = List.copyOf(keys);
        choices = List.copyOf(choices);
    }

    public static MappingSyntax of(KeySyntax... keys) {
        return of(List.of(keys));
    }

    public static MappingSyntax of(List<KeySyntax> keys) {
        return new MappingSyntax(keys, Optional.empty(), List.of());
    }

    /** Returns a mapping whose first key also has a short form: its value in place of the mapping. */
    public static MappingSyntax withShorthand(KeySyntax... keys) {
        return new MappingSyntax(List.of(keys), Optional.of(keys[0].name()), List.of());
    }

    /** Returns a copy with more keys. */
    public MappingSyntax and(List<KeySyntax> more) {
        return new MappingSyntax(Stream.concat(keys.stream(), more.stream()).toList(), shorthand, choices);
    }

    /** Returns a copy that requires exactly one of some of its keys. */
    public MappingSyntax exactlyOne(String... names) {
        return new MappingSyntax(
                keys,
                shorthand,
                Stream.concat(choices.stream(), Stream.of(List.of(names))).toList());
    }

    Optional<KeySyntax> find(String name) {
        for (KeySyntax key : keys) {
            if (key.name().equals(name)) {
                return Optional.of(key);
            }
        }
        return Optional.empty();
    }

    /** Returns whether a key is one of this mapping, or was probably meant to be. */
    public boolean resembles(String name) {
        return find(name).isPresent() || !new UnknownKey(name, keys).intended().isEmpty();
    }

    /**
     * Returns the entries of a value without checking it, so that its valid parts can be read beside invalid ones. A
     * misspelled key is treated as the intended one; otherwise {@code brokrs: 5} would also invalidate every fault on
     * broker 5.
     */
    public Entries entries(YamlValue value) {
        if (shorthand.isPresent() && !value.isMap()) {
            return new Entries(value, this, Map.of(shorthand.get(), value));
        }
        Map<String, YamlValue> written = value.map();
        Map<String, YamlValue> entries = new LinkedHashMap<>(written);
        written.forEach((name, entry) -> {
            if (find(name).isEmpty()) {
                entries.remove(name);
                new UnknownKey(name, keys)
                        .intended().stream().findFirst().ifPresent(intended -> entries.putIfAbsent(intended, entry));
            }
        });
        return new Entries(value, this, entries);
    }

    @Override
    public void check(YamlValue value, SyntaxCheck check) {
        Entries entries = entries(value);
        for (String name : value.isMap() ? value.map().keySet() : Set.<String>of()) {
            if (find(name).isEmpty()) {
                String advice = new UnknownKey(name, keys).advice(check.enclosingKeys());
                check.report(value.key(name).error("unknown key '" + name + "'; " + advice));
            }
        }
        for (KeySyntax key : keys) {
            YamlValue entry = entries.byKey().get(key.name());
            if (entry == null) {
                if (key.use() == KeySyntax.Use.REQUIRED) {
                    check.report(value.error("the key '" + key.name() + "' is missing"));
                }
                continue;
            }
            check.within(keys).check(entry, key.syntax());
            key.needs()
                    .filter(other -> !entries.has(other))
                    .ifPresent(other -> check.report(entry.error("requires '" + other + "'")));
        }
        choices.forEach(names -> checkChoice(entries, names, check));
    }

    private static void checkChoice(Entries entries, List<String> names, SyntaxCheck check) {
        List<String> present = names.stream().filter(entries::has).toList();
        if (present.isEmpty()) {
            check.report(entries.owner().error("the key " + Suggestion.quoted(names, "or") + " is missing"));
        } else if (present.size() > 1) {
            check.report(entries.owner()
                    .error(Suggestion.quoted(present, "and") + " cannot be combined; one of them was expected"));
        }
    }

    @Override
    public ObjectNode jsonSchema(JsonSchemaWriter writer) {
        ObjectNode json = writer.any().put("type", "object");
        for (KeySyntax key : keys) {
            if (key.use() == KeySyntax.Use.INTERNAL) {
                // Editors do not propose a key that only a pattern allows.
                json.withObjectProperty("patternProperties")
                        .set("^" + key.name() + "$", key.syntax().jsonSchema(writer));
            } else {
                json.withObjectProperty("properties").set(key.name(), key.jsonSchema(writer));
            }
            if (key.use() == KeySyntax.Use.REQUIRED) {
                json.withArrayProperty("required").add(key.name());
            }
            key.needs()
                    .ifPresent(other -> json.withObjectProperty("dependencies")
                            .putArray(key.name())
                            .add(other));
        }
        json.put("additionalProperties", false);
        for (List<String> names : choices) {
            ArrayNode one = json.withArrayProperty("allOf").addObject().putArray("oneOf");
            names.forEach(name -> one.addObject().putArray("required").add(name));
        }
        return shorthand
                .flatMap(this::find)
                .filter(this::sufficesAlone)
                .map(key -> {
                    ObjectNode either = writer.any();
                    either.putArray("anyOf")
                            .add(key.syntax().jsonSchema(writer))
                            .add(json);
                    return either;
                })
                .orElse(json);
    }

    private boolean sufficesAlone(KeySyntax key) {
        return keys.stream()
                .noneMatch(other ->
                        other.use() == KeySyntax.Use.REQUIRED && !other.name().equals(key.name()));
    }
}
