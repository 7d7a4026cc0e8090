package io.sunder.harness.runtime.process;

import java.util.List;
import java.util.Optional;

/** Prepares programs of the user, which get the environment that the launcher was started with. */
public final class UserProgram {
    /** The system property in which the launcher names a variable that it has set for the harness alone. */
    private static final String ADDED_VARIABLE = "sunder.added-variable";

    private UserProgram() {}

    /** Returns a builder for a command. */
    public static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        Optional.ofNullable(System.getProperty(ADDED_VARIABLE)).ifPresent(builder.environment()::remove);
        return builder;
    }
}
