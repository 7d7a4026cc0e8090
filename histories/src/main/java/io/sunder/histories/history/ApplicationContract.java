package io.sunder.histories.history;

import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The guarantees of an application under test, as declared in the header field {@code application}.
 *
 * @param reads the input topics; empty if the input is sent by a command or over HTTP
 * @param outputs the places of the results, each of which is checked by itself
 */
public record ApplicationContract(List<String> reads, List<Output> outputs) {

    /** How often the application may produce each result. */
    public enum ProcessingGuarantee {
        EXACTLY_ONCE,
        AT_LEAST_ONCE;

        /** Returns the name used in histories and scenarios. */
        public String json() {
            return ContractJson.jsonName(this);
        }
    }

    /** The required order of the results. */
    public enum Order {
        NONE,
        /** The results of one input key appear in the order of their inputs. */
        PER_KEY
    }

    /** The results that are compared with the expected ones. */
    public enum Compare {
        ALL,
        /** Only the last result of each id counts, as for an aggregate. */
        LATEST
    }

    /** The source of the expected results. */
    public enum Expected {
        /** Each committed input has one result with its id. */
        ONE_PER_INPUT,
        /** The history lists the expected results. */
        RECORDED
    }

    /**
     * One place of results, and what is required of them.
     *
     * @param writes the topics, of which any may have a result; empty for a sink, which stores its results outside
     *     Kafka
     * @param identicalDuplicates whether the copies of a result must have the same content
     * @param maxDeadLettersPercent the share of the inputs that may become dead letters for any reason; if empty, only
     *     those may that do so without faults
     */
    public record Output(
            String name,
            List<String> writes,
            ProcessingGuarantee guarantee,
            Order order,
            Compare compare,
            Expected expected,
            boolean identicalDuplicates,
            Optional<Integer> maxDeadLettersPercent) {
        public Output {
            writes = List.copyOf(writes);
        }

        /** Returns the name of an output for which none is given. */
        public static String defaultName(List<String> writes) {
            return writes.isEmpty() ? "results" : String.join("+", writes);
        }

        /** Returns whether the results are stored outside Kafka. */
        public boolean isSink() {
            return writes.isEmpty();
        }

        /** Returns whether a partition belongs to one of the topics. */
        public boolean contains(String partition) {
            return writes.contains(HeaderTopic.nameOf(partition));
        }

        private ObjectNode addTo(ObjectNode node) {
            writes.forEach(node.putArray("writes")::add);
            node.put("guarantee", ContractJson.jsonName(guarantee))
                    .put("order", ContractJson.jsonName(order))
                    .put("compare", ContractJson.jsonName(compare))
                    .put("expected", ContractJson.jsonName(expected));
            if (!name.equals(defaultName(writes))) {
                node.put("name", name);
            }
            maxDeadLettersPercent.ifPresent(percent -> node.put("max-dead-letters-percent", percent));
            return identicalDuplicates ? node.put("identical-duplicates", true) : node;
        }

        private static Output ofJson(JsonNode node) {
            List<String> writes = StrictJson.list(node, "writes", String.class);
            return new Output(
                    StrictJson.field(node, "name", String.class).orElse(defaultName(writes)),
                    writes,
                    StrictJson.field(node, "guarantee", ProcessingGuarantee.class)
                            .orElse(ProcessingGuarantee.EXACTLY_ONCE),
                    StrictJson.field(node, "order", Order.class).orElse(Order.NONE),
                    StrictJson.field(node, "compare", Compare.class).orElse(Compare.ALL),
                    StrictJson.field(node, "expected", Expected.class).orElse(Expected.ONE_PER_INPUT),
                    StrictJson.field(node, "identical-duplicates", Boolean.class)
                            .orElse(false),
                    StrictJson.field(node, "max-dead-letters-percent", Integer.class));
        }
    }

    public ApplicationContract {
        reads = List.copyOf(reads);
        outputs = List.copyOf(outputs);
        if (outputs.isEmpty()) {
            throw new IllegalArgumentException("the header's application.outputs must not be empty");
        }
    }

    /** Returns whether the input is sent by a command or over HTTP, and so is not in a topic. */
    public boolean hasSentInput() {
        return reads.isEmpty();
    }

    /** Returns whether a partition, such as {@code orders-0}, belongs to an input topic. */
    public boolean isInput(String partition) {
        return reads.contains(HeaderTopic.nameOf(partition));
    }

    /** Returns whether a partition belongs to a topic of any output. */
    public boolean isOutput(String partition) {
        return outputs.stream().anyMatch(output -> output.contains(partition));
    }

    /** Returns a name that distinguishes the application from others: its input topics, or else its outputs. */
    public String name() {
        return String.join(
                ",", hasSentInput() ? outputs.stream().map(Output::name).toList() : reads);
    }

    /** The fields of a single output are those of the application itself. */
    ObjectNode toJson() {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        reads.forEach(node.putArray("reads")::add);
        outputs.forEach(output -> output.addTo(
                outputs.size() == 1 ? node : node.withArrayProperty("outputs").addObject()));
        return node;
    }

    static ApplicationContract ofJson(ObjectNode node) {
        if (!node.path("reads").isArray()) {
            throw new IllegalArgumentException("the header's application.reads must be a list of topics");
        }
        Stream<ObjectNode> outputs =
                node.has("outputs") ? StrictJson.list(node, "outputs", ObjectNode.class).stream() : Stream.of(node);
        return new ApplicationContract(
                StrictJson.list(node, "reads", String.class),
                outputs.map(Output::ofJson).toList());
    }
}
