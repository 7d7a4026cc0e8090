package io.sunder.histories.history;

import java.util.Locale;

/**
 * The type of an event. {@link #FAIL} means that the operation certainly had no effect. {@link #INFO} means that it may
 * have taken effect, or may still do so.
 */
public enum EventType {
    INVOKE,
    OK,
    FAIL,
    INFO;

    private final String json = name().toLowerCase(Locale.ROOT);

    /** Returns the name used in history files: {@code invoke}, {@code ok}, {@code fail} or {@code info}. */
    public String json() {
        return json;
    }
}
