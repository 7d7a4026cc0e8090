package io.sunder.extension.application.check;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The inputs that an application has rejected, by their ids. An application that rejects whatever a fault makes fail
 * has lost those results, although it has kept their inputs.
 *
 * @param excused those that need no result
 * @param objection why the others do need one; it follows "is a dead letter"
 */
record DeadLetters(Set<Optional<String>> all, Set<Optional<String>> excused, String objection) {

    /** Excuses the inputs that a run without faults has rejected too. */
    static DeadLetters comparedWith(Set<Optional<String>> all, Set<Optional<String>> withoutFaults) {
        return new DeadLetters(
                all, withoutFaults, "only because of a fault; set 'max-dead-letters-percent' to accept some");
    }

    /** Excuses the first dead letters of an ordered set, up to a share of the inputs. */
    static DeadLetters limitedTo(Set<Optional<String>> all, int percent, long inputs) {
        return new DeadLetters(
                all,
                all.stream().limit(inputs * percent / 100).collect(Collectors.toSet()),
                "beyond the limit: " + all.size() + " of " + inputs + " inputs are, and " + percent + " % may be");
    }

    /** Returns whether an input is a dead letter, but must not be one. */
    boolean objectTo(Optional<String> id) {
        return all.contains(id) && !excused.contains(id);
    }

    boolean excuse(Optional<String> id) {
        return all.contains(id) && excused.contains(id);
    }
}
