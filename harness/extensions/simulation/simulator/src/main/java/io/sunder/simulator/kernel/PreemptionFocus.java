package io.sunder.simulator.kernel;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Additional {@link Preemption} of some threads in some classes. A race often needs one thread to fall far behind while
 * all others go on, and holds of that length everywhere would only stop the process.
 */
public final class PreemptionFocus {
    private final Preemption.Intensity intensity;
    private final Predicate<Thread> threads;
    private final Predicate<String> classes;
    private final Preemption.Listener listener;
    private final Map<SimulatedThread, Boolean> byThread = new HashMap<>();
    private final Map<Integer, Boolean> bySite = new HashMap<>();

    /**
     * Creates a focus. Each predicate is tested once for a thread or a site, and must not reach a site itself.
     *
     * @param classes tests the binary name of the class that contains a site
     * @param listener receives the holds of this focus only
     */
    public PreemptionFocus(
            Preemption.Intensity intensity,
            Predicate<Thread> threads,
            Predicate<String> classes,
            Preemption.Listener listener) {
        this.intensity = intensity;
        this.threads = threads;
        this.classes = classes;
        this.listener = listener;
    }

    Preemption.Intensity intensity() {
        return intensity;
    }

    Preemption.Listener listener() {
        return listener;
    }

    /** Returns whether the focus includes the current thread, and the site that it has reached. */
    boolean includes(SimulatedThread thread, int site) {
        return byThread.computeIfAbsent(thread, _ -> threads.test(thread.thread()))
                && bySite.computeIfAbsent(site, _ -> classes.test(classOfCurrentSite()));
    }

    private static String classOfCurrentSite() {
        return Stream.of(new Throwable().getStackTrace())
                .map(StackTraceElement::getClassName)
                .dropWhile(name -> !name.equals(Preemption.class.getName()))
                .dropWhile(Preemption.class.getName()::equals)
                .findFirst()
                .orElse("");
    }
}
