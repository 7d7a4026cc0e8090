package io.sunder.harness.application;

import io.sunder.harness.cluster.ClientAccess;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How the instances of an application are started.
 *
 * @param command a command for {@code /bin/sh}; with an image, it replaces the image's own
 * @param image the image of each instance's container; empty for local processes
 * @param environment additional variables, whose values may refer to Sunder's, as in {@code ${SUNDER_BOOTSTRAP}}
 * @param workingDirectory the working directory of local processes
 */
public record InstanceSpec(
        Optional<String> command,
        Optional<String> image,
        Map<String, String> environment,
        int count,
        Path workingDirectory) {
    public InstanceSpec {
        if (command.isEmpty() && image.isEmpty()) {
            throw new IllegalArgumentException("an application needs a command or an image");
        }
        if (count < 1) {
            throw new IllegalArgumentException("an application needs at least one instance, not " + count);
        }
        environment = Map.copyOf(environment);
    }

    /** Returns the variables of one instance. The user's variables take precedence. */
    Map<String, String> environmentOf(int number, ClientAccess access, Path data) {
        Map<String, String> provided = new HashMap<>(access.environment());
        provided.put("SUNDER_INSTANCE", Integer.toString(number));
        provided.put("SUNDER_DATA", data.toString());
        Map<String, String> all = new HashMap<>(provided);
        environment.forEach((name, value) -> all.put(name, expand(value, provided)));
        return all;
    }

    private static String expand(String text, Map<String, String> variables) {
        String expanded = text;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            expanded = expanded.replace("${" + variable.getKey() + "}", variable.getValue());
        }
        return expanded;
    }
}
