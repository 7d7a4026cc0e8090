package io.sunder.harness.error;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Releases or restores several things, so that one failure does not leave the others behind. */
public final class BestEffort {
    private BestEffort() {}

    /**
     * Applies an action to every item, even if some fail.
     *
     * @throws RuntimeException the first failure, with the later ones suppressed
     */
    public static <T> void forEach(Collection<T> items, Consumer<T> action) {
        List<RuntimeException> failures = new ArrayList<>();
        for (T one : List.copyOf(items)) {
            try {
                action.accept(one);
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            RuntimeException first = failures.get(0);
            failures.stream().skip(1).filter(other -> !other.equals(first)).forEach(first::addSuppressed);
            throw first;
        }
    }
}
