package io.sunder.harness.io.yaml;

import io.sunder.harness.error.ScenarioException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** One pass over a YAML value that finds every violation of its {@link Syntax}. */
public final class SyntaxCheck {
    private final Consumer<ScenarioException> errors;
    private final Map<String, Consumer<YamlValue>> resolvers;
    private final List<KeySyntax> enclosingKeys;

    SyntaxCheck(
            Consumer<ScenarioException> errors,
            Map<String, Consumer<YamlValue>> resolvers,
            List<KeySyntax> enclosingKeys) {
        this.errors = errors;
        this.resolvers = resolvers;
        this.enclosingKeys = enclosingKeys;
    }

    /** Checks a value, and reports its errors. */
    public void check(YamlValue value, Syntax syntax) {
        try {
            syntax.check(value, this);
        } catch (ScenarioException e) {
            report(e);
        }
    }

    /** Reports an error. The check continues. */
    public void report(ScenarioException error) {
        errors.accept(error);
    }

    /** Returns the check for the values of a mapping with these keys. */
    SyntaxCheck within(List<KeySyntax> keys) {
        return new SyntaxCheck(errors, resolvers, keys);
    }

    /** Returns the keys of the mapping that contains the current value. */
    List<KeySyntax> enclosingKeys() {
        return enclosingKeys;
    }

    /**
     * Returns the function that looks up a value of a {@link NamedSyntax}, such as a node, and throws if it is unknown.
     */
    Optional<Consumer<YamlValue>> resolver(String name) {
        return Optional.ofNullable(resolvers.get(name));
    }
}
