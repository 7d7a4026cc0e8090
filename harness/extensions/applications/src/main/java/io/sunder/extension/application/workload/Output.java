package io.sunder.extension.application.workload;

import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.histories.history.ApplicationContract.ProcessingGuarantee;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * One place at which results arrive, and what is required of them.
 *
 * @param id where a result has its id
 * @param orderedPerKey whether the results of one input key must appear in the order of their inputs
 * @param identicalDuplicates whether the copies of a result must have the same content
 * @param deadLetters the topics to which the application writes an input that it rejects, instead of a result
 * @param maxDeadLettersPercent see {@link ApplicationContract.Output}
 */
public record Output(
        String name,
        Place place,
        ProcessingGuarantee guarantee,
        IdLocation id,
        boolean orderedPerKey,
        Expected expected,
        Compare compare,
        ComparedContent content,
        boolean identicalDuplicates,
        List<String> deadLetters,
        Optional<Integer> maxDeadLettersPercent) {
    public Output {
        deadLetters = List.copyOf(deadLetters);
    }

    /** Where the results are. */
    public sealed interface Place {}

    /**
     * The results are the committed records of topics, of which any may have a result.
     *
     * @param decode a shell command that converts the records to text; see {@link RecordCodec}
     */
    public record Topics(List<String> names, Optional<String> decode) implements Place {
        public Topics {
            names = List.copyOf(names);
        }
    }

    /** The results are in another system, and a shell command prints one per line. */
    public record Sink(String command) implements Place {}

    /** The source of the expected results. */
    public sealed interface Expected {
        /** Each input has one result with its id. */
        record OnePerInput() implements Expected {}

        /** The results that the application writes for the same input without faults. */
        record FaultFreeRun() implements Expected {}

        /** The results that a shell command prints, given the committed input as JSON Lines. */
        record Command(String command) implements Expected {}
    }

    /** Returns the topics with the results; none for a sink. */
    public List<String> topics() {
        return place instanceof Topics topics ? topics.names : List.of();
    }

    /** Returns whether each input has one result with its id. */
    public boolean isOnePerInput() {
        return expected instanceof Expected.OnePerInput;
    }

    ApplicationContract.Output contract() {
        return new ApplicationContract.Output(
                name,
                topics(),
                guarantee,
                orderedPerKey ? ApplicationContract.Order.PER_KEY : ApplicationContract.Order.NONE,
                compare,
                isOnePerInput() ? ApplicationContract.Expected.ONE_PER_INPUT : ApplicationContract.Expected.RECORDED,
                identicalDuplicates,
                maxDeadLettersPercent);
    }

    Output replacing(BiFunction<String, String, String> command) {
        return new Output(
                name,
                place instanceof Topics topics
                        ? new Topics(topics.names, topics.decode.map(text -> command.apply("decode", text)))
                        : new Sink(command.apply("results", ((Sink) place).command)),
                guarantee,
                id,
                orderedPerKey,
                expected instanceof Expected.Command given
                        ? new Expected.Command(command.apply("expected", given.command()))
                        : expected,
                compare,
                content,
                identicalDuplicates,
                deadLetters,
                maxDeadLettersPercent);
    }
}
