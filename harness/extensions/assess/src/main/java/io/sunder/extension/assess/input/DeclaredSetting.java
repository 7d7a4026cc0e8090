package io.sunder.extension.assess.input;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.YamlValue;
import java.util.Optional;

/**
 * A value from one of the user's files.
 *
 * @param origin its place, such as {@code server.properties:12}
 * @param template the text that is written there, if variables that may be secrets were interpolated into it
 */
record DeclaredSetting(String value, String origin, Optional<String> template) {

    DeclaredSetting {
        value = value.strip();
    }

    DeclaredSetting(String value, String origin) {
        this(value, origin, Optional.empty());
    }

    static DeclaredSetting of(YamlValue value) {
        return new DeclaredSetting(value.text(), value.location());
    }

    /** Returns an empty value at the place of another, which need not be a scalar. */
    static DeclaredSetting at(YamlValue value) {
        return new DeclaredSetting("", value.location());
    }

    DeclaredSetting withValue(String other) {
        return new DeclaredSetting(other, origin, template);
    }

    /** Returns this text after variables that may be secrets were interpolated. */
    DeclaredSetting expandedTo(String text) {
        return new DeclaredSetting(text, origin, template.or(() -> Optional.of(value)));
    }

    /** Returns whether the value may be a secret, so that it must be neither printed nor saved. */
    boolean isFromVariable() {
        return template.filter(written -> !written.contains(value)).isPresent();
    }

    boolean isUnresolved() {
        return value.contains("${") || value.contains("{{");
    }

    /** Throws a {@link ScenarioException} if the value still refers to a variable. */
    DeclaredSetting resolved(String name) {
        if (isUnresolved()) {
            throw error(name + " depends on a variable that has no value; write the value into the file or, for"
                    + " Compose, assess the output of 'docker compose config'");
        }
        return this;
    }

    /** Returns the value as a number, or throws a {@link ScenarioException}. */
    int number(String name, int max) {
        if (!resolved(name).value.matches("\\d{1,10}") || Long.parseLong(value) > max) {
            throw error(name + " must be a whole number of at most " + max);
        }
        return Integer.parseInt(value);
    }

    int count(String name) {
        return number(name, DeclaredCluster.MAX_REPLICAS);
    }

    ScenarioException error(String problem) {
        return new ScenarioException(origin, problem);
    }
}
