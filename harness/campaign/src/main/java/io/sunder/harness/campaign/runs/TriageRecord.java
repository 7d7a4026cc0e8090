package io.sunder.harness.campaign.runs;

import io.sunder.harness.diagnosis.ViolationGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One thing that triage has learned about a run. {@link RunSummary#findings} combines the records of a run. */
public sealed interface TriageRecord {

    /** How far triage has come with shrinking and confirming a run. */
    enum Stage {
        FOUND,
        /** It was simulated, and has yet to be tried on real nodes. */
        SHRUNK,
        FINISHED
    }

    /** The run belongs to a campaign or hunt, which can build its scenario again. */
    record Enqueued(Origin origin) implements TriageRecord {}

    /** The job has not planned the run, so its gaps do not count: only its violations do. */
    record Unplanned() implements TriageRecord {}

    /** The violations form these groups, which have the tickets of a baseline. */
    record Classified(List<ViolationGroup> groups) implements TriageRecord {}

    /** The run's simulation took this many steps, by which an identical run on the reference is recognized. */
    record Simulated(long steps) implements TriageRecord {}

    /**
     * Some groups of violations were compared with a reference.
     *
     * @param answers they replace earlier answers for the same groups; the keys have no ticket
     * @param seconds the duration of the runs that were made since the last such record
     */
    record Compared(Map<ViolationGroup, FindingAttribution> answers, double seconds) implements TriageRecord {}

    /**
     * The run's outage was compared with a reference.
     *
     * @param gap why that comparison keeps the run from passing; it replaces that of an earlier such record
     */
    record OutageCompared(Optional<String> gap) implements TriageRecord {}

    /** The run was shrunk or confirmed, which took some seconds. */
    record FollowedUp(Stage reached, double seconds) implements TriageRecord {}

    /** A sentence for the user, which comes before the details of the run. */
    record Remark(String text) implements TriageRecord {}
}
