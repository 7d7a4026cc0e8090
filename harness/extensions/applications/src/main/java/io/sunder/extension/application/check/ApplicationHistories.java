package io.sunder.extension.application.check;

import io.sunder.extension.application.event.ApplicationEvent;
import io.sunder.extension.application.event.ApplicationEvent.ResultSet;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.histories.check.finding.ApplicationChecker;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.HistoryHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The service with which {@code sunder-histories} reads, checks and explains the history of an application. */
public final class ApplicationHistories implements ApplicationChecker {
    /** The most changes of instances, and the most results, in the timeline of a record. */
    private static final int MAX_ENTRIES = 12;

    @Override
    public Class<ApplicationEvent> eventType() {
        return ApplicationEvent.class;
    }

    @Override
    public void check(RunEvidence run, Report report) {
        ApplicationCheck.check(run, contract(run.history()), report);
    }

    @Override
    public List<Recorded<String>> explain(HistoryIndex history, Set<String> ids, long fromNanos) {
        ApplicationTimeline timeline = new ApplicationTimeline(history);
        long workEnded = timeline.catchUp().map(Recorded::event).orElse(Long.MAX_VALUE);
        List<Recorded<String>> entries = new ArrayList<>();
        timeline.changes().stream()
                .filter(change -> change.timeNanos() >= fromNanos && change.event() < workEnded)
                .limit(MAX_ENTRIES)
                .forEach(change -> entries.add(described(change, ApplicationEvent::describe)));
        timeline.catchUp().ifPresent(end -> entries.add(described(end, ApplicationEvent::describe)));
        IntStream.range(0, contract(history).outputs().size())
                .mapToObj(output -> timeline.results(ResultSet.ACTUAL, output).orElse(List.of()))
                .flatMap(List::stream)
                .filter(result -> result.value().id().filter(ids::contains).isPresent())
                .limit(MAX_ENTRIES)
                .forEach(result -> entries.add(described(result, ApplicationHistories::place)));
        return entries;
    }

    private static String place(ApplicationResult result) {
        return "a result with its id is "
                + result.position().map(position -> "at " + position.describe()).orElse("in the sink");
    }

    private static <T> Recorded<String> described(Recorded<T> recorded, Function<? super T, String> text) {
        return new Recorded<>(text.apply(recorded.value()), recorded.event(), recorded.timeNanos());
    }

    private static ApplicationContract contract(HistoryIndex history) {
        return history.header().flatMap(HistoryHeader::application).orElseThrow();
    }
}
