package io.sunder.workloads.adapter;

import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.ProgramException;
import io.sunder.workloads.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out whether a client program lacks a request. The protocol has no code for that, but it requires an error for
 * an unknown request. A program lacks a request if it responds to it exactly as to one that does not exist.
 */
final class UnknownRequests {
    /** A request that no program implements. */
    static final String EXAMPLE = "dance";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final List<String> command;
    private final Path logs;
    private final Clock clock;

    UnknownRequests(List<String> command, Path logs, Clock clock) {
        this.command = command;
        this.logs = logs;
        this.clock = clock;
    }

    /** Starts the program with a producer and a consumer, so that neither request fails for the lack of a client. */
    boolean includes(String request, String bootstrapServers, String topic) {
        try (ProgramClients programs =
                new ProgramClients(command, logs, List.of(), ProgramClients.GRACE_PERIOD, problem -> {}, clock)) {
            ClientProgram program = programs.start("has-" + request);
            programs.producer(program, ClientDefaults.producer(bootstrapServers, "probe", Map.of(), Optional.empty()));
            programs.consumer(program, ClientDefaults.consumer(bootstrapServers, "probe", Map.of(), Optional.empty()));
            Optional<String> unknown = error(program, EXAMPLE, topic);
            Optional<String> actual = error(program, request, topic);
            return unknown.isPresent() && unknown.equals(actual) && !program.isTerminated();
        } catch (ProgramException e) {
            return false;
        }
    }

    /** Returns the error of a request, without the request's name and without numbers such as its id. */
    private static Optional<String> error(ClientProgram program, String request, String topic) {
        try {
            program.call(request, Map.of("topics", List.of(topic), "offsets", Map.of()), TIMEOUT);
            return Optional.empty();
        } catch (ProgramException e) {
            return Optional.of(
                    String.valueOf(e.getMessage()).replace(request, EXAMPLE).replaceAll("\\d+", ""));
        }
    }
}
