package io.sunder.harness.runtime.process;

import java.util.List;

/** Prepares programs of the user, which get the environment that the launcher was started with. */
public final class UserProgram {
    /** The system property in which the launcher lists the variables that it has set for the harness alone. */
    private static final String ADDED_VARIABLES = "sunder.added-variables";

    private UserProgram() {}

    /** Returns a builder for a command. */
    public static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        List.of(System.getProperty(ADDED_VARIABLES, "").split(",", -1)).forEach(builder.environment()::remove);
        return builder;
    }
}
