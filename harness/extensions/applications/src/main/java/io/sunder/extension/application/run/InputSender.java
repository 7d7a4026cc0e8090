package io.sunder.extension.application.run;

import io.sunder.extension.application.deployment.InputDelivery;
import io.sunder.extension.application.deployment.InputDelivery.Receipt;
import io.sunder.extension.application.event.ApplicationEvent.InputRepeated;
import io.sunder.extension.application.event.ApplicationEvent.InputSent;
import io.sunder.extension.application.event.ApplicationEvent.SendState;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.extension.application.workload.InputRecords.Numbered;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/**
 * Sends the input of an application that does not read it from a topic, one at a time, and records each outcome.
 * Thread-safe.
 */
final class InputSender implements AutoCloseable {
    /** Limits the history while the application is down. */
    private static final Duration FAILURE_BACKOFF = Duration.ofMillis(100);

    private final RunningApplication running;
    private final HistoryRecorder history;
    private final InputDelivery delivery;
    private final SendPace pace;
    private final BooleanSupplier withoutFaults;
    private final Thread thread = new Thread(this::sendAll, "sunder-input");
    private final Queue<Sent> sent = new ConcurrentLinkedQueue<>();
    private final Queue<Long> withoutResponse = new ConcurrentLinkedQueue<>();
    private volatile String lastProblem = "the first has no response yet";
    private volatile Optional<String> fatal = Optional.empty();
    private volatile boolean ending;
    private volatile boolean closed;

    private record Sent(Numbered input, SendState state) {}

    InputSender(RunningApplication running, HistoryRecorder history, BooleanSupplier withoutFaults) {
        WorkloadSettings workload = running.run().scenario().workload();
        this.pace = new SendPace(workload.hasWrittenRate() ? workload.get(Workload.RATE) : 0);
        this.withoutFaults = withoutFaults;
        this.running = running;
        this.history = history;
        this.delivery = new InputDelivery(running.environment(), running.input());
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** Returns the number of inputs whose sends have ended. */
    long sent() {
        return sent.size();
    }

    private void sendAll() {
        int rate = running.run().scenario().workload().get(Workload.RATE);
        boolean accepted = true;
        try {
            for (Optional<Numbered> next = running.input().next(1);
                    next.isPresent() && !closed && fatal.isEmpty();
                    next = running.input().next(next.get().number() + 1)) {
                boolean last = ending;
                Duration began = running.now();
                Duration due = began.plus(
                        rate == 0 ? Duration.ZERO : Duration.ofSeconds(1).dividedBy(rate));
                accepted = send(next.get());
                if (accepted && withoutFaults.getAsBoolean()) {
                    pace.add(running.now().minus(began));
                }
                if (accepted && last) {
                    return;
                }
                running.run()
                        .clock()
                        .sleep(Math.max(due.minus(running.now()).toNanos(), accepted ? 0 : FAILURE_BACKOFF.toNanos()));
            }
            if (!accepted && !closed && fatal.isEmpty()) {
                fatal = Optional.of(
                        "the input file ended before the application acknowledged input again: " + lastProblem);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            fatal = Optional.of("the input cannot be sent: " + e.getMessage());
        }
    }

    private boolean send(Numbered record) throws InterruptedException {
        if (record.original() != record.number()) {
            history.record(new InputRepeated(record.number(), record.original()));
        }
        history.record(new InputSent(
                record.number(), SendState.INVOKED, record.content().key(), Optional.empty()));
        Receipt receipt = delivery.send(record, () -> closed);
        history.record(new InputSent(
                record.number(),
                receipt.state(),
                Optional.empty(),
                receipt.problem().lines().findFirst()));
        sent.add(new Sent(record, receipt.state()));
        if (receipt.state() != SendState.ACKNOWLEDGED) {
            lastProblem = receipt.problem();
            fatal = Optional.of(receipt.problem()).filter(any -> receipt.misconfigured());
            if (receipt.state() == SendState.UNKNOWN && record.input().id().isPresent()) {
                withoutResponse.add(record.number());
            }
            return false;
        }
        record.input()
                .id()
                .ifPresent(place -> place.find(receipt.response())
                        .ifPresentOrElse(
                                id -> running.input().assign(id, record.number()),
                                () -> fatal = Optional.of("the response to input " + record.number()
                                        + " has no id at the input's 'id: " + place.text() + "': "
                                        + ApplicationResult.shortForm(
                                                receipt.response().value().orElse("")))));

        return true;
    }

    /**
     * Returns in their order the acknowledged inputs, and those with an unknown outcome whose number is among some ids.
     */
    List<Numbered> accepted(Set<String> withResult) {
        return sent.stream()
                .filter(one -> one.state == SendState.ACKNOWLEDGED
                        || (one.state == SendState.UNKNOWN && withResult.contains(Long.toString(one.input.original()))))
                .map(Sent::input)
                .toList();
    }

    /** Returns why no more input can be sent, although the application has not shown that it has recovered. */
    Optional<String> fatal() {
        return fatal;
    }

    /** Says that a written rate was not offered, if it was not. */
    Optional<String> shortfall() {
        return pace.shortfall();
    }

    /** Returns why the last input that was not acknowledged was not. */
    String lastProblem() {
        return lastProblem;
    }

    /** Ends the input with the next one that is acknowledged, which shows that the application has recovered. */
    void end() {
        ending = true;
    }

    boolean isFinished() {
        return !thread.isAlive();
    }

    /**
     * Takes an id that no response had for that of an input whose response was lost. Each of those may have been given
     * one id. While inputs are being sent, a response may still bring it.
     */
    Optional<Long> adopt(String id) {
        Optional<Long> number = isFinished() ? Optional.ofNullable(withoutResponse.poll()) : Optional.empty();
        number.ifPresent(found -> running.input().assign(id, found));
        return number.map(running.input()::originalOf);
    }

    /** Stops sending, and waits until the outcome of the last input is recorded. */
    @Override
    public void close() {
        closed = true;
        try {
            thread.join(Duration.ofMinutes(1).toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
