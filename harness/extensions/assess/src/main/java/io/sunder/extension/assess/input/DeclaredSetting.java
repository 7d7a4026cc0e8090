package io.sunder.extension.assess.input;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.YamlValue;

/**
 * A value from one of the user's files.
 *
 * @param origin its place, such as {@code server.properties:12}
 */
record DeclaredSetting(String value, String origin) {

    DeclaredSetting {
        value = value.strip();
    }

    static DeclaredSetting of(YamlValue value) {
        return new DeclaredSetting(value.text(), value.location());
    }

    /** Returns an empty value at the place of another, which need not be a scalar. */
    static DeclaredSetting at(YamlValue value) {
        return new DeclaredSetting("", value.location());
    }

    DeclaredSetting withValue(String other) {
        return new DeclaredSetting(other, origin);
    }

    /** Throws a {@link ScenarioException} if the value still refers to a variable. */
    DeclaredSetting resolved(String name) {
        if (value.contains("${") || value.contains("{{")) {
            throw error(name + " depends on a variable that has no value; write the value into the file or, for"
                    + " Compose, assess the output of 'docker compose config'");
        }
        return this;
    }

    /** Returns the value as a number, or throws a {@link ScenarioException}. */
    int count(String name) {
        if (!resolved(name).value.matches("\\d{1,6}")) {
            throw error(name + " is '" + value + "', but a whole number was expected");
        }
        return Integer.parseInt(value);
    }

    ScenarioException error(String problem) {
        return new ScenarioException(origin, problem);
    }
}
