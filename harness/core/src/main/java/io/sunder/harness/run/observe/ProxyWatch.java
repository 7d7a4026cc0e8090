package io.sunder.harness.run.observe;

import io.sunder.harness.error.RunException;
import io.sunder.harness.link.LinkException;
import io.sunder.harness.link.LinkMesh;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import java.time.Duration;
import java.util.Optional;

/**
 * Ends a run if a link engine or the real Toxiproxy dies. The cluster then looks unavailable, which is not its fault,
 * so the history ends at once.
 */
public final class ProxyWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final LinkMesh mesh;
    private final RunJournal journal;
    private Optional<RunException> failure = Optional.empty();
    private long aliveNanos;
    private boolean over;

    /** A part of a run. */
    public interface Watched {
        void execute() throws InterruptedException;
    }

    public ProxyWatch(LinkMesh mesh, RunJournal journal) {
        this.mesh = mesh;
        this.journal = journal;
    }

    /** Executes a part of the run. If a proxy has died, throws a {@link RunException} in place of any consequence. */
    public void during(Observer observer, Watched part) throws InterruptedException {
        if (!mesh.hasExternalProxies()) {
            part.execute();
            return;
        }
        observer.repeat(INTERVAL, this::poll);
        try {
            part.execute();
        } catch (RuntimeException e) {
            end();
            throw e;
        }
        end();
    }

    private synchronized void end() {
        poll();
        over = true;
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** Asks twice, because a request also times out if the harness is suspended. */
    private synchronized void poll() {
        if (over) {
            return;
        }
        long askedNanos = journal.nanos();
        failure = problem().flatMap(first -> problem()).map(ProxyWatch::death);
        if (failure.isEmpty()) {
            aliveNanos = askedNanos;
        } else {
            over = true;
            journal.recorder()
                    .record(new HarnessPause(aliveNanos, journal.nanos(), "a proxy of the links did not respond"));
            journal.abort(failure.get());
        }
    }

    private static RunException death(LinkException cause) {
        return new RunException("a proxy of the links has died: " + cause.getMessage(), cause);
    }

    private Optional<LinkException> problem() {
        try {
            mesh.requireAlive();
            return Optional.empty();
        } catch (LinkException e) {
            return Optional.of(e);
        }
    }
}
