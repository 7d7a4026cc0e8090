package io.sunder.harness.cluster;

/**
 * Something that a program does outside itself.
 *
 * @param text what it does and where, such as {@code Produce to orders} or {@code a request to db}
 */
public record ProgramEffect(Kind kind, String text) {

    /** What a crash needs to know about an effect. */
    public enum Kind {
        /** A Produce request. */
        PRODUCE,
        /** Another request that the links of an instance can hold, to Kafka or to a service. */
        REQUEST,
        /** An effect that only a simulation observes, such as a write to a file. */
        LOCAL,
        /** A Fetch request, which changes nothing, but separates two batches. */
        FETCH,
        /** Another request that changes nothing on which results depend, such as a heartbeat. */
        HARMLESS
    }

    /** Returns an effect of the kind {@link Kind#LOCAL}. */
    public static ProgramEffect local(String text) {
        return new ProgramEffect(Kind.LOCAL, text);
    }
}
