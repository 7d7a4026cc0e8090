package io.sunder.harness.fault.nemesis;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A protocol event has occurred for the n-th time. A message counts once, however many of its partitions match.
 *
 * @param nth the occurrence, from 1
 * @param after what must happen before occurrences are counted
 * @param maxWait the time from then until the condition holds even without the event
 */
public record EventCondition(EventFilter filter, int nth, Optional<After> after, Optional<Duration> maxWait)
        implements Condition {
    private static final KeySyntax NTH = key("nth", ScalarSyntax.integer(1, Integer.MAX_VALUE), "The occurrence.")
            .orElse(1);

    /** The syntax of an event that another event waits for. */
    private static final MappingSyntax EARLIER = MappingSyntax.withShorthand(EventFilter.KEYS.toArray(KeySyntax[]::new))
            .and(List.of(NTH));

    private static final MappingSyntax AFTER = WhenSyntax.with(EARLIER);

    static final MappingSyntax SYNTAX = EARLIER.and(List.of(
            key("after", AFTER, "Counts events only after this condition, which is written like 'when'."),
            key("max-wait", ScalarSyntax.DURATION, "Injects the fault without the event after this long a wait.")));

    /**
     * The start of the wait for an event.
     *
     * @param delay the time between the condition and the start
     */
    public record After(Condition condition, Duration delay) {}

    static EventCondition read(YamlValue value, ClusterNames names) {
        Entries entries = SYNTAX.entries(value);
        return new EventCondition(
                EventFilter.read(entries, names),
                entries.integer("nth"),
                entries.find("after")
                        .map(AFTER::entries)
                        .map(when -> new After(WhenSyntax.read(when, names), when.duration("delay"))),
                entries.find("max-wait").map(YamlValue::duration));
    }

    /** Returns the {@code after} of an event as it is written, if it has one. */
    static Optional<Entries> writtenAfter(YamlValue event) {
        return SYNTAX.entries(event).find("after").map(AFTER::entries);
    }

    /** Returns the filters of this event and of the one that it follows. */
    public List<EventFilter> filters() {
        return Stream.concat(Stream.of(this), earlierEvent().stream())
                .map(EventCondition::filter)
                .toList();
    }

    Optional<EventCondition> earlierEvent() {
        return after.map(After::condition)
                .filter(EventCondition.class::isInstance)
                .map(EventCondition.class::cast);
    }

    @Override
    public Stream<Selector> selectors() {
        return Stream.concat(
                filter.names().values().stream(),
                after.stream().flatMap(start -> start.condition().selectors()));
    }

    @Override
    public Optional<String> awaitedFault() {
        return after.flatMap(start -> start.condition().awaitedFault());
    }

    @Override
    public Map<String, Object> yaml() {
        Map<String, Object> entries = filter.yaml();
        entries.putAll(YamlMapping.of(
                "nth", YamlMapping.unless(1, nth),
                "after", after.map(start -> WhenSyntax.yaml(start.condition(), start.delay())),
                "max-wait", maxWait));
        return YamlMapping.of("event", entries.size() == 1 ? filter.kind().keyword() : entries);
    }

    @Override
    public Watch watch(RunState run) {
        return EventWatch.start(this, run);
    }

    /** Returns false for a message, because a watch that starts early would hold the message at its link. */
    @Override
    public boolean isChange() {
        return after.isEmpty() && maxWait.isEmpty() && !filter.kind().isMessage();
    }

    /** Returns a copy with ids in place of names, or empty while a name cannot be bound. */
    Optional<EventCondition> withIds(RunState run) {
        Optional<EventCondition> earlier = earlierEvent().flatMap(event -> event.withIds(run));
        if (earlier.isEmpty() && earlierEvent().isPresent()) {
            return Optional.empty();
        }
        Optional<After> start = earlier.map(
                        event -> new After(event, after.orElseThrow().delay()))
                .or(() -> after);
        return filter.withIds(run.roles()).map(bound -> new EventCondition(bound, nth, start, maxWait));
    }

    @Override
    public String toString() {
        return (nth == 1 ? "" : "occurrence " + nth + " of ") + "the event " + filter
                + after.map(start -> " after " + start.condition()).orElse("");
    }
}
