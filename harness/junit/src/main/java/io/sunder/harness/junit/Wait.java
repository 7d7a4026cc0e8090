package io.sunder.harness.junit;

import io.sunder.harness.io.yaml.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** One wait of a test. It remembers what it has seen, and logs that once it has become long. Not thread-safe. */
final class Wait {
    private static final Duration FIRST_REPORT = Duration.ofSeconds(5);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_SIGHTINGS = 6;

    /** A state, and the time since the start of the wait at which it was first seen. */
    private record Sighting(Duration since, String state) {}

    private final String goal;
    private final Consumer<String> log;
    private final LongSupplier nanos;
    private final long startNanos;
    private final List<Sighting> sightings = new ArrayList<>();
    private int omitted;
    private Duration nextReport = FIRST_REPORT;

    /** Starts a wait. The goal completes the words "waiting for". */
    Wait(String goal, Consumer<String> log, LongSupplier nanos) {
        this.goal = goal;
        this.log = log;
        this.nanos = nanos;
        this.startNanos = nanos.getAsLong();
    }

    /** Notes the current state, and whether it is the goal. The first state and the latest changes are kept. */
    void see(String state, boolean reached) {
        Duration elapsed = Duration.ofNanos(nanos.getAsLong() - startNanos);
        if (sightings.isEmpty() || !last().equals(state)) {
            sightings.add(new Sighting(elapsed, state));
        }
        if (sightings.size() > MAX_SIGHTINGS) {
            sightings.remove(1);
            omitted++;
        }
        if (reached && elapsed.compareTo(FIRST_REPORT) >= 0) {
            log.accept("waited " + elapsed.toSeconds() + "s for " + goal + ": " + state);
        } else if (elapsed.compareTo(nextReport) >= 0) {
            log.accept("still waiting after " + elapsed.toSeconds() + "s for " + goal + ": " + state);
            nextReport = elapsed.plus(REPORT_INTERVAL);
        }
    }

    private String last() {
        return sightings.getLast().state();
    }

    /** Returns the lines that describe a timeout: the goal and the last state, and then the states in their order. */
    List<String> timedOut(Duration timeout) {
        List<String> lines = new ArrayList<>();
        lines.add("gave up after " + DurationText.format(timeout) + " of waiting for " + goal + ": " + last());
        if (sightings.size() == 1) {
            lines.add("that did not change during the wait");
            return lines;
        }
        sightings.forEach(seen -> lines.add("  from " + seen.since().toSeconds() + "s: " + seen.state()));
        if (omitted > 0) {
            lines.add(2, "  (" + omitted + " more)");
        }
        return lines;
    }
}
