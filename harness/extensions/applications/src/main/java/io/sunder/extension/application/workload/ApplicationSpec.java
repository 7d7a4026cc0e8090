package io.sunder.extension.application.workload;

import io.sunder.histories.history.ApplicationContract;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.workload.WorkloadSettings;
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
public record ApplicationSpec(
        Path directory,
        Map<String, String> environment,
        List<Service> services,
        Optional<String> setup,
        List<Program> programs,
        Optional<String> bootstrap,
        List<Input> inputs,
        List<Output> outputs,
        Optional<Duration> settle,
        String probeTopic)
        implements Application {
    public ApplicationSpec {
        environment = Map.copyOf(environment);
        services = List.copyOf(services);
        programs = List.copyOf(programs);
        inputs = List.copyOf(inputs);
        outputs = List.copyOf(outputs);
    }

    /** Returns the application of a workload, if it has one. */
    public static Optional<ApplicationSpec> of(WorkloadSettings workload) {
        return workload.application().map(ApplicationSpec.class::cast);
    }

    @Override
    public List<Program> instances() {
        return programs.stream()
                .flatMap(program -> Collections.nCopies(program.instances(), program).stream())
                .toList();
    }

    @Override
    public List<String> reads() {
        return inputs.stream()
                .flatMap(input -> input.topic().stream())
                .map(Input.Topic::name)
                .toList();
    }

    @Override
    public List<String> workloadTopics() {
        return reads().isEmpty() ? List.of(probeTopic) : reads();
    }

    @Override
    public ApplicationSpec withProbeTopic(String name) {
        return new ApplicationSpec(
                directory, environment, services, setup, programs, bootstrap, inputs, outputs, settle, name);
    }

    @Override
    public List<String> writes() {
        return outputs.stream()
                .flatMap(output -> Stream.concat(output.topics().stream(), output.deadLetters().stream()))
                .distinct()
                .toList();
    }

    @Override
    public ApplicationContract contract() {
        return new ApplicationContract(
                reads(), outputs.stream().map(Output::contract).toList());
    }

    @Override
    public Map<String, String> commands() {
        Map<String, String> commands = new TreeMap<>();
        BiFunction<String, String, String> collect = (setting, command) -> {
            commands.put(setting, command);
            return command;
        };
        var _ = replacing(collect, UnaryOperator.identity());
        return commands;
    }

    @Override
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

    /** An aborted input is no send, nor is input that goes elsewhere, and a file may end early. */
    @Override
    public int sentPercent() {
        return inputs.stream()
                .mapToInt(input -> input.source() instanceof Input.Template
                        ? input.topic()
                                .map(topic -> 100 - topic.abortedPercent())
                                .orElse(0)
                        : 0)
                .min()
                .orElse(100);
    }

    @Override
    public boolean isSentByCommand() {
        return inputs.stream().anyMatch(input -> input.destination() instanceof Input.Command);
    }

    @Override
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
    public ApplicationSpec replacing(
            BiFunction<String, String, String> command, UnaryOperator<Map<String, String>> variables) {
        BiFunction<String, Launch, Launch> launch = (owner, given) -> new Launch(
                given.command().map(text -> command.apply("command" + owner, text)),
                given.image(),
                variables.apply(given.environment()),
                given.ready().map(text -> command.apply("ready" + owner, text)));
        return new ApplicationSpec(
                directory,
                variables.apply(environment),
                services.stream()
                        .map(one -> new Service(
                                one.name(), launch.apply(" of " + one.name(), one.launch()), one.port(), one.address()))
                        .toList(),
                setup.map(text -> command.apply("setup", text)),
                programs.stream()
                        .map(one -> new Program(
                                one.name(), launch.apply(owner(programs, one.name()), one.launch()), one.instances()))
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
