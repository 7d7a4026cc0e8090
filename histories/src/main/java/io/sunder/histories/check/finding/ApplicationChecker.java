package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.history.event.ApplicationFormat;
import java.util.List;
import java.util.Set;

/** The checker of a history whose header has an {@code application}. The extension of that feature provides it. */
public interface ApplicationChecker extends ApplicationFormat, Checker<RunEvidence> {
    /**
     * Returns sentences for the timeline of an input record: what the application did, and where its results are.
     *
     * @param ids the values of the record as text
     * @param fromNanos the time at which the timeline begins
     */
    List<Recorded<String>> explain(HistoryIndex history, Set<String> ids, long fromNanos);

    /** Returns the provider of the {@link ApplicationFormat}. Readers have refused the history if there is none. */
    static ApplicationChecker installed() {
        return (ApplicationChecker) ApplicationFormat.required();
    }
}
