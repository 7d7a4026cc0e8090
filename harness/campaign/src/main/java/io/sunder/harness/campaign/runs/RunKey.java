package io.sunder.harness.campaign.runs;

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

    /** Returns another key for a result that a campaign's comparison has added. */
    public RunKey asEarlier() {
        return new RunKey(scenario + EARLIER, seed);
    }

    /** Returns the name of the scenario to which a result belongs, given that a comparison has added it. */
    public String comparedScenario() {
        return scenario.equals(HUNT_RERUN) ? HUNT : scenario.replaceFirst("(?:" + EARLIER + ")+$", "");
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
