package io.sunder.harness.decision;

import io.sunder.harness.io.console.Console.Colour;
import io.sunder.harness.io.yaml.YamlValue;

/** The result of a {@link Criterion} or of a whole job, in ascending severity. It determines the exit code. */
public enum Result {
    /** All that was asked for was tested, and held. */
    PASSED,
    /** It would pass if the reference turned out to have some of its findings too. */
    PENDING,
    /** Something that was asked for was not tested, or has too little evidence. */
    UNKNOWN,
    /** The harness itself failed. This says nothing about the system under test. */
    ERROR,
    /** There is a new finding or a pending loss, or an expected finding is absent. */
    FAILED;

    /** Returns the name in files and messages, such as {@code passed}. */
    public String json() {
        return YamlValue.keyword(this);
    }

    /** Returns the colour in a terminal. A pass is amber if it is {@linkplain Decision#damaged damaged}. */
    public Colour colour(boolean damaged) {
        return switch (this) {
            case PASSED -> damaged ? Colour.YELLOW : Colour.GREEN;
            case PENDING, UNKNOWN, ERROR -> Colour.YELLOW;
            case FAILED -> Colour.RED;
        };
    }
}
