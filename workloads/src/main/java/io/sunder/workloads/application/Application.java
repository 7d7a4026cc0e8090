package io.sunder.workloads.application;

import io.sunder.histories.history.ApplicationContract;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A Kafka application under test: numbered inputs go in, and results are listed.
 *
 * @param directory the absolute working directory of all commands, against which input files are also resolved
 * @param environment variables for all commands; their values may refer to Sunder's as {@code ${NAME}}
 * @param services what the programs depend on, in the order of their starts
 * @param setup a shell command that prepares the services
 * @param programs in the order of their starts; their instances are numbered from 1 in that order
 * @param bootstrap a fixed {@code host:port} under which the programs look for Kafka
 * @param inputs one for each topic that the application reads, or one that is sent to it
 * @param settle for how long results may still arrive after the last input; empty for the default
 */
public record Application(
        Path directory,
        Map<String, String> environment,
        List<Service> services,
        Optional<String> setup,
        List<Program> programs,
        Optional<String> bootstrap,
        List<Input> inputs,
        List<Output> outputs,
        Optional<Duration> settle,
        String probeTopic) {
    /** The topic with which Sunder checks the cluster itself, if the input does not go to a topic. */
    public static final String PROBE_TOPIC = "sunder-probe";

    public Application {
        environment = Map.copyOf(environment);
        services = List.copyOf(services);
        programs = List.copyOf(programs);
        inputs = List.copyOf(inputs);
        outputs = List.copyOf(outputs);
    }

    /**
     * What runs in a program or a service: a shell command, an image, or an image with another command.
     *
     * @param environment variables in addition to the application's
     * @param ready a shell command that succeeds once it is ready
     */
    public record Launch(
            Optional<String> command, Optional<String> image, Map<String, String> environment, Optional<String> ready) {
        public Launch {
            environment = Map.copyOf(environment);
            if (command.isEmpty() && image.isEmpty()) {
                throw new IllegalArgumentException("a program needs a command or an image");
            }
        }
    }

    /** A part of the application, whose instances faults can kill. */
    public record Program(String name, Launch launch, int instances) {
        /** The name of the only program of an application that names none. */
        public static final String DEFAULT_NAME = "application";
    }

    /**
     * A server that the programs use, such as a database. It runs for the entire run, behind a link of each instance.
     *
     * @param port the port on which it listens, if it cannot take the one that Sunder chooses
     * @param address a fixed {@code host:port} under which the programs look for it
     */
    public record Service(String name, Launch launch, Optional<Integer> port, Optional<String> address) {}

    /** Returns the program of each instance, in the order of the instances' numbers. */
    public List<Program> instances() {
        return programs.stream()
                .flatMap(program -> Collections.nCopies(program.instances, program).stream())
                .toList();
    }

    /** Returns the topics that get the input; none if it is sent. */
    public List<String> reads() {
        return inputs.stream()
                .flatMap(input -> input.topic().stream())
                .map(Input.Topic::name)
                .toList();
    }

    /** Returns the topics that Sunder itself writes and reads. */
    public List<String> workloadTopics() {
        return reads().isEmpty() ? List.of(probeTopic) : reads();
    }

    /** Returns a copy in which the {@link #PROBE_TOPIC} has another name in the cluster. */
    public Application withProbeTopic(String name) {
        return new Application(
                directory, environment, services, setup, programs, bootstrap, inputs, outputs, settle, name);
    }

    /** Returns the topics with results or dead letters. */
    public List<String> writes() {
        return outputs.stream()
                .flatMap(output -> Stream.concat(output.topics().stream(), output.deadLetters().stream()))
                .distinct()
                .toList();
    }

    /** Returns the guarantees for the header of a history. */
    public ApplicationContract contract() {
        return new ApplicationContract(
                reads(), outputs.stream().map(Output::contract).toList());
    }

    /** Returns all shell commands and URLs, by a description of their setting. */
    public Map<String, String> commands() {
        Map<String, String> commands = new TreeMap<>();
        BiFunction<String, String, String> collect = (setting, command) -> {
            commands.put(setting, command);
            return command;
        };
        var _ = replacing(collect, UnaryOperator.identity());
        return commands;
    }

    /** Returns how each service and each program is started. */
    public List<Launch> launches() {
        return Stream.concat(
                        services.stream().map(Service::launch),
                        programs.stream().map(Program::launch))
                .toList();
    }

    /** Returns the variables of the application, and then those of each service and program. */
    public List<Map<String, String>> environments() {
        return Stream.concat(Stream.of(environment), launches().stream().map(Launch::environment))
                .toList();
    }

    /** Returns the input files. */
    public List<Path> files() {
        return inputs.stream()
                .flatMap(input -> input.source() instanceof Input.File file ? Stream.of(file.path()) : Stream.empty())
                .map(directory::resolve)
                .toList();
    }

    /**
     * Returns a copy with other commands and variables, for example to mask secrets.
     *
     * @param command gets the description of a setting, and its command or URL
     * @param variables gets each environment, and the headers of HTTP requests
     */
    public Application replacing(
            BiFunction<String, String, String> command, UnaryOperator<Map<String, String>> variables) {
        BiFunction<String, Launch, Launch> launch = (owner, given) -> new Launch(
                given.command.map(text -> command.apply("command" + owner, text)),
                given.image,
                variables.apply(given.environment),
                given.ready.map(text -> command.apply("ready" + owner, text)));
        return new Application(
                directory,
                variables.apply(environment),
                services.stream()
                        .map(one -> new Service(
                                one.name, launch.apply(" of " + one.name, one.launch), one.port, one.address))
                        .toList(),
                setup.map(text -> command.apply("setup", text)),
                programs.stream()
                        .map(one -> new Program(
                                one.name, launch.apply(owner(programs, one.name), one.launch), one.instances))
                        .toList(),
                bootstrap,
                inputs.stream().map(one -> one.replacing(command, variables)).toList(),
                outputs.stream()
                        .map(one -> one.replacing(
                                (setting, text) -> command.apply(setting + owner(outputs, one.name()), text)))
                        .toList(),
                settle,
                probeTopic);
    }

    private static String owner(List<?> all, String name) {
        return all.size() == 1 ? "" : " of " + name;
    }
}
