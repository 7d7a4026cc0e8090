package io.sunder.workloads.application;

import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.histories.history.ApplicationContract.ProcessingGuarantee;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A Kafka application under test, and what is required of its results.
 *
 * @param inputs the input of each topic that the application reads
 * @param id where a result has its id
 * @param orderedPerKey whether the results of one input key must appear in the order of their inputs
 */
public record Application(
        Program program,
        List<Input> inputs,
        Output output,
        ProcessingGuarantee guarantee,
        IdLocation id,
        boolean orderedPerKey,
        Expected expected,
        Compare compare,
        ComparedContent content) {
    public Application {
        inputs = List.copyOf(inputs);
    }

    /**
     * What runs in each instance: a shell command, an image, or an image with another command.
     *
     * @param environment additional variables; their values may refer to others as {@code ${NAME}}
     * @param directory the absolute working directory of all commands, against which input files are also resolved
     */
    public record Program(
            Optional<String> command,
            Optional<String> image,
            Map<String, String> environment,
            Path directory,
            int instances) {
        public Program {
            environment = Map.copyOf(environment);
            if (command.isEmpty() && image.isEmpty()) {
                throw new IllegalArgumentException("an application needs a command or an image");
            }
        }
    }

    /** Where the results arrive. */
    public sealed interface Output {
        /** The results are the committed records of topics. */
        record Topics(List<String> names) implements Output {
            public Topics {
                names = List.copyOf(names);
            }
        }

        /** The results are in another system, and a shell command prints one per line. */
        record Sink(String command) implements Output {}
    }

    /** The source of the expected results. */
    public sealed interface Expected {
        /** Each input record has one result with its id. */
        record OnePerInput() implements Expected {}

        /** The results that the application writes for the same input without faults. */
        record FaultFreeRun() implements Expected {}

        /** The results that a shell command prints, given the committed input as JSON Lines. */
        record Command(String command) implements Expected {}
    }

    /** Returns the topics that the application reads. */
    public List<String> reads() {
        return inputs.stream().map(Input::topic).toList();
    }

    /** Returns the topics that the application writes; none if it is a sink. */
    public List<String> writes() {
        return output instanceof Output.Topics topics ? topics.names() : List.of();
    }

    /** Returns the guarantees for the header of a history. */
    public ApplicationContract contract() {
        return new ApplicationContract(
                reads(),
                writes(),
                guarantee,
                orderedPerKey ? ApplicationContract.Order.PER_KEY : ApplicationContract.Order.NONE,
                compare,
                expected instanceof Expected.OnePerInput
                        ? ApplicationContract.Expected.ONE_PER_INPUT
                        : ApplicationContract.Expected.RECORDED);
    }

    /** Returns all shell commands by the name of their setting. */
    public Map<String, String> commands() {
        Map<String, String> commands = new TreeMap<>();
        program.command().ifPresent(command -> commands.put("command", command));
        if (output instanceof Output.Sink sink) {
            commands.put("results", sink.command());
        }
        if (expected instanceof Expected.Command command) {
            commands.put("expected", command.command());
        }
        return commands;
    }

    /** Returns the input files. */
    public List<Path> files() {
        return inputs.stream()
                .flatMap(input -> input instanceof Input.File file ? Stream.of(file.path()) : Stream.empty())
                .map(program.directory()::resolve)
                .toList();
    }

    /** Returns a copy with each command and the environment replaced, for example to mask secrets. */
    public Application replacing(UnaryOperator<String> command, UnaryOperator<Map<String, String>> environment) {
        return new Application(
                new Program(
                        program.command().map(command),
                        program.image(),
                        environment.apply(program.environment()),
                        program.directory(),
                        program.instances()),
                inputs,
                output instanceof Output.Sink sink ? new Output.Sink(command.apply(sink.command())) : output,
                guarantee,
                id,
                orderedPerKey,
                expected instanceof Expected.Command given
                        ? new Expected.Command(command.apply(given.command()))
                        : expected,
                compare,
                content);
    }
}
