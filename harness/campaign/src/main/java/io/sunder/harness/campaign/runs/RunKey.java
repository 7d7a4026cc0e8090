package io.sunder.harness.campaign.runs;

import org.apache.commons.lang3.StringUtils;

/**
 * Identifies a run in a {@link ResultFile}.
 *
 * @param scenario the name of the scenario
 * @param seed the seed of the run; in a hunt, the number of the episode
 */
public record RunKey(String scenario, long seed) {
    /** The scenario name of a hunt's episodes. */
    public static final String HUNT = "hunt";

    /** The scenario name of the results that a hunt's comparison with a reference has added. */
    public static final String HUNT_RERUN = "hunt-rerun";

    /** The suffix for the scenario name of a result that a campaign's comparison adds, if its key is already in use. */
    private static final String EARLIER = "-earlier";

    /** Separates the scenario from a number in the key of a run of shrinking or confirming. No name has a space. */
    private static final String TRIAGE = " in triage ";

    /** Returns the key for the n-th run of shrinking or confirming that has shown another violation than this run. */
    public RunKey inTriage(long n) {
        return new RunKey(testedScenario() + TRIAGE + n, seed);
    }

    /** Returns whether this is a key of {@link #inTriage}. */
    public boolean isInTriage() {
        return scenario.contains(TRIAGE);
    }

    /** Returns the name that the run's scenario has in its history, and in a baseline. */
    public String testedScenario() {
        return scenario.equals(HUNT_RERUN) ? HUNT : StringUtils.substringBefore(scenario, TRIAGE);
    }

    /** Returns another key for a result that a campaign's comparison has added. */
    public RunKey asEarlier() {
        return new RunKey(scenario + EARLIER, seed);
    }

    /** Returns the name of the scenario to which a result belongs, given that triage has added it. */
    public String comparedScenario() {
        return testedScenario().replaceFirst("(?:" + EARLIER + ")+$", "");
    }

    @Override
    public String toString() {
        return switch (scenario) {
            case HUNT -> "episode " + seed;
            case HUNT_RERUN -> "rerun " + seed;
            default -> scenario + " seed " + seed;
        };
    }
}
