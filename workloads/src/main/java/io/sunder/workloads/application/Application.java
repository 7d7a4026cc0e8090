package io.sunder.workloads.application;

import io.sunder.histories.history.ApplicationContract;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A Kafka application under test, as far as the scenario, the faults and a simulation depend on it. */
public interface Application {
    /** The topic with which Sunder checks the cluster itself, if the input does not go to a topic. */
    String PROBE_TOPIC = "sunder-probe";

    /**
     * What runs in a program or a service: a shell command, an image, or an image with another command.
     *
     * @param environment variables in addition to the application's
     * @param ready a shell command that succeeds once it is ready
     */
    record Launch(
            Optional<String> command, Optional<String> image, Map<String, String> environment, Optional<String> ready) {
        public Launch {
            environment = Map.copyOf(environment);
            if (command.isEmpty() && image.isEmpty()) {
                throw new IllegalArgumentException("a program needs a command or an image");
            }
        }
    }

    /** A part of the application, whose instances faults can kill. */
    record Program(String name, Launch launch, int instances) {
        /** The name of the only program of an application that names none. */
        public static final String DEFAULT_NAME = "application";
    }

    /**
     * A server that the programs use, such as a database. It runs for the entire run, behind a link of each instance.
     *
     * @param port the port on which it listens, if it cannot take the one that Sunder chooses
     * @param address a fixed {@code host:port} under which the programs look for it
     */
    record Service(String name, Launch launch, Optional<Integer> port, Optional<String> address) {}

    /** Returns the absolute working directory of all commands. */
    Path directory();

    /** Returns the variables for all commands. */
    Map<String, String> environment();

    /** Returns what the programs depend on, in the order of their starts. */
    List<Service> services();

    /** Returns the program of each instance, in the order of the instances' numbers. */
    List<Program> instances();

    /** Returns the topics that get the input; none if it is sent. */
    List<String> reads();

    /** Returns the topics with results or dead letters. */
    List<String> writes();

    /** Returns the topics that Sunder itself writes and reads. */
    List<String> workloadTopics();

    /** Returns a copy in which the {@link #PROBE_TOPIC} has another name in the cluster. */
    Application withProbeTopic(String name);

    /** Returns the guarantees for the header of a history. */
    ApplicationContract contract();

    /** Returns the share of the input's rate that the history certainly shows as sends, from 0 to 100. */
    int sentPercent();

    /** Returns whether a shell command sends the input. */
    boolean isSentByCommand();

    /** Returns all shell commands and URLs, by a description of their setting. */
    Map<String, String> commands();

    /** Returns how each service and each program is started. */
    List<Launch> launches();

    /** Returns the input files. */
    List<Path> files();
}
