package io.sunder.harness.campaign.runs;

/**
 * Identifies the scenario of a run, so that a later job can build it again. That job gets only this name and these
 * numbers, because a saved scenario could contain commands.
 *
 * @param work the name of the scenario and what else distinguishes it, apart from the code of the build under test
 * @param workSeed the seed from which a hunt has drawn the episode; 0 for a campaign
 * @param number the number of the episode, or the seed from which a campaign has drawn the random faults
 * @param seed the seed of the run. It differs from the number in a rerun
 */
public record Origin(String work, long workSeed, long number, long seed) {
    /** Returns the origin of a rerun with another seed. */
    public Origin withSeed(long other) {
        return new Origin(work, workSeed, number, other);
    }
}
