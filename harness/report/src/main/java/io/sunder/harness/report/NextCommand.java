package io.sunder.harness.report;

/**
 * A command that the terminal or the HTML report suggests, of the form {@code sunder VERB RUN REST}.
 *
 * @param why the purpose of the command
 * @param rest the options, each after a space
 */
public record NextCommand(String why, String verb, String rest) {
    /** The first command for a run with a violation or an outage. */
    public static final NextCommand EXPLAIN = new NextCommand("what happened, step by step", "explain", "");

    /** The command that prints what the summary omits. */
    public static final NextCommand DETAILS = new NextCommand("all details", "check", " --verbose");

    /** Returns the arguments of {@code sunder}, given the name of the run as a shell word. */
    public String arguments(String run) {
        return verb + " " + run + rest;
    }
}
