package io.sunder.workloads.client;

import org.apache.kafka.common.KafkaException;

/** An operation of a client program failed. Its effect is unknown unless this is a {@link Refused}. */
public class ProgramException extends KafkaException {
    private static final long serialVersionUID = 1L;

    ProgramException(String message) {
        super(message);
    }

    /** The program reports that the operation definitely had and will have no effect. */
    static final class Refused extends ProgramException {
        private static final long serialVersionUID = 1L;

        Refused(String message) {
            super(message);
        }
    }

    /** The program has exited, or reports that its client is unusable. */
    static final class Fatal extends ProgramException {
        private static final long serialVersionUID = 1L;

        Fatal(String message) {
            super(message);
        }
    }
}
