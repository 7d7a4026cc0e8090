package io.sunder.harness.campaign.triage;

import java.time.Duration;

/** The next run that the comparison of one finding with a reference needs. */
public interface ComparisonRun {
    /** Returns how soon it is needed. */
    Urgency urgency();

    /** Returns the time that triage should have saved before it starts this comparison; zero once that has begun. */
    Duration savingsNeeded();

    /** Makes the run, and appends the answers that it changes to the journal. */
    void execute() throws InterruptedException;
}
