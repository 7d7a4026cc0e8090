package io.sunder.histories.verdict;

import io.sunder.histories.history.WorkloadWitness;

/** How often a run has exercised what its workload is about. */
public record WitnessCount(WorkloadWitness witness, long count) {
    /** Returns a text such as {@code 1,204 reads served by followers}. */
    public String describe() {
        return Plurals.counted(count, witness.noun()) + " " + witness.participle();
    }
}
