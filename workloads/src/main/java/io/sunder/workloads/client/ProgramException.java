package io.sunder.workloads.client;

import org.apache.kafka.common.KafkaException;

/** An operation of a client program did not succeed. Nobody knows whether it had an effect, unless it is {@link Refused}. */
public class ProgramException extends KafkaException {
    private static final long serialVersionUID = 1L;

    ProgramException(String message) {
        super(message);
    }

    /** The program is sure that the operation had no effect, and will have none. */
    static final class Refused extends ProgramException {
        private static final long serialVersionUID = 1L;

        Refused(String message) {
            super(message);
        }
    }

    /** The program is gone, or says that its client can't go on. */
    static final class Fatal extends ProgramException {
        private static final long serialVersionUID = 1L;

        Fatal(String message) {
            super(message);
        }
    }
}
