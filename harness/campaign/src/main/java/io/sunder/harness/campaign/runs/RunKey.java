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

    @Override
    public String toString() {
        return scenario.equals(HUNT) ? "episode " + seed : scenario + " seed " + seed;
    }
}
