package io.sunder.harness.campaign.triage;

import java.time.Duration;

/** The next run that the comparison of one finding with a reference needs. */
public interface ComparisonRun {
    /** Returns how soon it is needed. */
    Urgency urgency();

    /** Returns the time that the comparison will take at least; zero once it has begun. Triage waits for that much. */
    Duration estimatedCost();

    /** Makes the run, and appends the answers that it changes to the journal. */
    void execute() throws InterruptedException;
}
