package io.sunder.harness.campaign;

/**
 * Says how to build a scenario again. A saved scenario could contain commands, so a later job gets only these numbers.
 *
 * @param work the name of the scenario and what else distinguishes it, apart from the code of the build under test
 * @param workSeed the seed of a hunt; 0 for a campaign
 * @param seed the seed of the run
 */
public record Origin(String work, long workSeed, long seed) {}
