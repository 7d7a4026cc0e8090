package io.sunder.harness.fault.nemesis;

import io.sunder.harness.fault.EventSelector;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.link.trace.EventFeed;
import io.sunder.harness.proxy.frame.FrameHandling;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.trace.ProtocolEvent;
import io.sunder.histories.trace.ProtocolEvent.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watches an {@link EventCondition}. The trace's feed counts the events, and wakes the fault's thread. If the event is
 * a message that is still at its link, the link keeps it until this watch is closed.
 */
final class EventWatch implements Watch, EventFeed.Subscriber {
    /** The condition. Its node names are replaced by ids before the subscription begins. */
    private volatile EventCondition condition;

    private final RunState run;
    /** The watch of an {@code after} that is no event. An earlier event is counted here, so that none is missed. */
    private final Optional<Watch> start;

    private final CompletableFuture<FrameHandling> closed = new CompletableFuture<>();
    private Optional<EventFeed.Subscription> subscription = Optional.empty();
    private boolean awaitsNames;

    // The feed's lock guards the counts.
    private int earlierEvents;
    private int events;
    private int arrivals;

    private volatile @Nullable Duration countsFrom;
    private volatile @Nullable ProtocolEvent event;
    private volatile boolean timedOut;

    private EventWatch(EventCondition condition, RunState run) {
        this.condition = condition;
        this.run = run;
        this.start = condition
                .after()
                .filter(after -> condition.earlierEvent().isEmpty())
                .map(after -> after.condition().watch(run));
        this.countsFrom = condition.after().isEmpty() ? run.clock().now() : null;
    }

    static EventWatch start(EventCondition condition, RunState run) {
        EventWatch watch = new EventWatch(condition, run);
        if (watch.start.isEmpty()) {
            watch.subscribe();
        }
        return watch;
    }

    private void subscribe() {
        Optional<EventCondition> bound = condition.withIds(run);
        awaitsNames = bound.isEmpty();
        if (bound.isPresent()) {
            condition = bound.get();
            subscription = Optional.of(run.progress().subscribe(this));
        }
    }

    @Override
    public Optional<String> poll() {
        if (countsFrom == null && start.flatMap(Watch::poll).isPresent()) {
            startCounting();
            subscribe();
        } else if (awaitsNames) {
            subscribe();
        }
        Duration from = countsFrom;
        timedOut = event == null
                && from != null
                && condition
                        .maxWait()
                        .filter(wait -> run.clock().now().compareTo(from.plus(wait)) >= 0)
                        .isPresent();
        if (timedOut) {
            return Optional.of("a wait of "
                    + DurationText.format(condition.maxWait().orElseThrow()) + " without the event "
                    + condition.filter());
        }
        return Optional.ofNullable(event).map(ProtocolEvent::describe);
    }

    private void startCounting() {
        countsFrom = run.clock().now().plus(condition.after().orElseThrow().delay());
    }

    @Override
    public boolean hasFired() {
        return event != null
                || (countsFrom == null && start.filter(Watch::hasFired).isPresent());
    }

    @Override
    public void recorded(List<ProtocolEvent> entry) {
        Optional<EventCondition> earlier = condition.earlierEvent().filter(one -> countsFrom == null);
        if (earlier.isEmpty()) {
            match(entry).filter(found -> ++events == condition.nth()).ifPresent(this::fire);
        } else if (earlier.get().filter().firstIn(entry).isPresent()
                && ++earlierEvents == earlier.get().nth()) {
            startCounting();
        }
    }

    @Override
    public boolean awaits(String api, boolean request) {
        return isCounting() && condition.filter().canMatch(api, request);
    }

    @Override
    public Optional<CompletableFuture<FrameHandling>> arrived(List<ProtocolEvent> message) {
        Optional<ProtocolEvent> found = match(message).filter(one -> countArrival() == condition.nth());
        found.ifPresent(this::fire);
        return found.map(one -> closed);
    }

    /** Returns the occurrence of an arriving message. Earlier ones may have arrived without being recorded yet. */
    private int countArrival() {
        arrivals = Math.max(arrivals, events) + 1;
        return arrivals;
    }

    private Optional<ProtocolEvent> match(List<ProtocolEvent> entry) {
        return condition.filter().firstIn(entry).filter(found -> isCounting());
    }

    private boolean isCounting() {
        Duration from = countsFrom;
        return event == null && !timedOut && from != null && run.clock().now().compareTo(from) >= 0;
    }

    private void fire(ProtocolEvent found) {
        event = found;
        run.clock().signal();
    }

    @Override
    public Fault aim(Fault fault, Supplier<RandomGenerator> random) {
        if (EventSelector.rolesIn(fault.selectors()).isEmpty()) {
            return fault;
        }
        long draw = random.get().nextInt(Integer.MAX_VALUE);
        return fault.mapSelectors(selector -> selector.mapEventRoles(role -> Selector.of(List.of(node(role, draw)))));
    }

    /**
     * Without an event, a random broker is its sender and leader, and the next one its receiver and broker. An instance
     * in the filter keeps its role.
     */
    private int node(Role role, long draw) {
        ProtocolEvent found = event;
        if (timedOut || found == null) {
            List<Integer> brokers = run.roles().brokers();
            int index = (int) ((draw + (role == Role.SENDER || role == Role.LEADER ? 0 : 1)) % brokers.size());
            return condition.filter().instance(role).orElse(brokers.get(index));
        }
        return Optional.ofNullable(found.nodes().get(role))
                .orElseThrow(() ->
                        new FaultException("no node is " + new EventSelector(role) + " in the " + found.describe()));
    }

    /** A waiting message of an instance that was killed meanwhile is not delivered, so the kill precedes it. */
    private boolean hasLostInstance() {
        return Stream.ofNullable(event)
                .flatMap(found -> found.nodes().values().stream())
                .anyMatch(id ->
                        InstanceNames.isInstance(id) && !run.roles().instances().contains(id));
    }

    @Override
    public void close() {
        closed.complete(hasLostInstance() ? FrameHandling.DROPPED : FrameHandling.FORWARDED);
        subscription.ifPresent(EventFeed.Subscription::cancel);
        subscription = Optional.empty();
    }
}
