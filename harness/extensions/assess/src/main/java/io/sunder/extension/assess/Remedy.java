package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A change of a configuration that may prevent a {@link Harm}. It becomes advice only once a run has shown that it
 * works.
 *
 * @param text describes the change, in a form that can follow the word "with"
 * @param setting the name under which the user's files have the present value; empty if there is none
 * @param steps what makes the change on a running cluster, if editing the files and restarting would not
 */
record Remedy(String text, String setting, List<String> steps, UnaryOperator<Configuration> change) {

    /** Returns a text such as {@code acks=all (producer.properties:4)}. */
    String describe(Configuration original) {
        return text
                + Optional.ofNullable(original.origins().get(setting))
                        .map(origin -> " (" + origin + ")")
                        .orElse("");
    }
}
