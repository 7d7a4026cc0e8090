package io.sunder.histories.verdict;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.ApplicationContract.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The work of an application under test.
 *
 * @param inputs the number of inputs that the application must process
 * @param outputs the counts of each output of the contract, in its order
 * @param restarts the number of starts after the first of each instance
 * @param exits the times that an instance exited by itself, in order
 * @param uncommitted the partitions whose last records it has processed without committing their offsets
 * @param timeoutMs for how long missing results were awaited, if a loss rests on that
 */
public record ApplicationSummary(
        ApplicationContract contract,
        long inputs,
        List<OutputCounts> outputs,
        long instances,
        long restarts,
        List<Exit> exits,
        List<String> uncommitted,
        OptionalLong timeoutMs) {
    /** The place of a finding that has neither an input nor an output partition. */
    public static final String NO_PARTITION = "results";

    /** The place of an input that was sent by a command or over HTTP. Its offset is its number. */
    public static final String SENT = "input";

    public ApplicationSummary {
        outputs = List.copyOf(outputs);
        exits = List.copyOf(exits);
        uncommitted = List.copyOf(uncommitted);
    }

    /**
     * What arrived at one output.
     *
     * @param results the number of actual results; empty if they could not be read
     * @param deadLetters the number of inputs in its dead-letter topics
     */
    public record OutputCounts(Output output, OptionalLong results, long deadLetters) {
        /** Returns a text such as {@code 310 results in invoices and 23 dead letters}. */
        public String describe() {
            if (results.isEmpty()) {
                return output.name() + " not read";
            }
            boolean unnamed = output.name().equals(Output.defaultName(List.of()));
            return counted(results.getAsLong(), "result")
                    + (unnamed ? " stored" : " in " + output.name())
                    + (deadLetters == 0 ? "" : " and " + counted(deadLetters, "dead letter"));
        }
    }

    /**
     * An exit of an instance that Sunder did not cause.
     *
     * @param log the last lines of its log
     * @param summary a sentence with the instance, the status and the last line
     */
    public record Exit(int instance, int status, List<String> log, String summary) {
        public Exit {
            log = List.copyOf(log);
        }
    }

    /** Returns the number of results of all outputs; empty if any could not be read. */
    public OptionalLong results() {
        return outputs.stream().allMatch(counts -> counts.results.isPresent())
                ? OptionalLong.of(outputs.stream()
                        .mapToLong(counts -> counts.results.getAsLong())
                        .sum())
                : OptionalLong.empty();
    }

    /** Returns the guarantees of the outputs, such as {@code exactly-once}. */
    public String guarantee() {
        return contract.outputs().stream()
                .map(output -> output.guarantee().json())
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    /** Returns the clause about results in the first line of a valid verdict. */
    public String headline() {
        long rejected =
                outputs.stream().mapToLong(OutputCounts::deadLetters).max().orElse(0);
        return "no result is missing" + (rejected == 0 ? "" : ", apart from " + counted(rejected, "dead letter"));
    }

    /** Returns a text such as {@code exactly-once application, 2 instances (1 restart): 500 inputs in orders, ...}. */
    public String describe() {
        return guarantee() + " application, " + counted(instances, "instance")
                + (restarts == 0 ? "" : " (" + counted(restarts, "restart") + ")") + ": "
                + counted(inputs, "input")
                + (contract.hasSentInput() ? " accepted" : " in " + String.join(" and ", contract.reads())) + ", "
                + outputs.stream().map(OutputCounts::describe).collect(Collectors.joining(", "));
    }

    /**
     * Returns what the user should know besides the verdict: a timeout that it rests on, the exits of each instance,
     * and uncommitted input.
     */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        timeoutMs.ifPresent(
                ms -> notes.add("raise 'settle' if a result can take more than " + Extent.seconds(ms * 1_000_000)));
        exits.stream()
                .collect(Collectors.groupingBy(Exit::instance, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(same -> notes.add((same.size() == 1 ? "" : counted(same.size(), "exit") + "; the last time, ")
                        + same.get(same.size() - 1).summary()));
        if (!uncommitted.isEmpty()) {
            notes.add(
                    "the committed offsets of " + String.join(", ", uncommitted)
                            + " are behind the results, so a restart would process records again; commit the last offset plus one");
        }
        return notes;
    }
}
