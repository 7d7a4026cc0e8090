package io.sunder.histories.history.event;

/** An event about the application under test. Its types are those of the {@link ApplicationFormat}. */
public non-sealed interface ApplicationObservation extends ObserverEvent {
    /** The {@code f} of the events. */
    String F = "application";

    @Override
    default String f() {
        return F;
    }

    /** Returns a description for a timeline. */
    String describe();

    /** Returns whether such events are too many to list in a timeline. */
    boolean isFrequent();

    /** A change in the state of an instance, which reports show beside those of the nodes. */
    interface OfInstance extends ApplicationObservation {
        /** Returns the number of the instance, from 1. */
        int instance();

        InstanceState state();
    }

    /** A step in the life cycle of an instance. */
    enum InstanceState {
        /** Recorded before the launch. */
        STARTED("started"),
        /** Recorded after the process has ended, as are {@link #STOPPED} and {@link #EXITED}. */
        KILLED("was killed"),
        STOPPED("was stopped"),
        PAUSED("was paused"),
        RESUMED("was resumed"),
        /** The process ended although Sunder did not terminate it. */
        EXITED("exited");

        private final String verb;

        InstanceState(String verb) {
            this.verb = verb;
        }

        /** Returns the predicate of a sentence about the instance, such as {@code was killed}. */
        public String verb() {
            return verb;
        }

        /** Returns whether the instance's process no longer exists. */
        public boolean isTerminal() {
            return this == KILLED || this == STOPPED || this == EXITED;
        }
    }
}
