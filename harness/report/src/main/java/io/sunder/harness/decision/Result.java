package io.sunder.harness.decision;

import io.sunder.harness.io.yaml.YamlValue;

/** The result of an {@link Item} or of a whole job, in ascending severity. It determines the exit code. */
public enum Result {
    /** All that was asked for was tested, and held. */
    PASSED,
    /** It would pass if the reference turned out to have some of its findings too. */
    PENDING,
    /** Something that was asked for was not tested, or has too little evidence. */
    UNKNOWN,
    /** The harness itself failed. This says nothing about the system under test. */
    ERROR,
    /** There is a new finding, or an expected one is absent. */
    FAILED;

    /** Returns the name in files and messages, such as {@code passed}. */
    public String json() {
        return YamlValue.keyword(this);
    }
}
