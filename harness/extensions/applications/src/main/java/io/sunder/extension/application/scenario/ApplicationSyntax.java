package io.sunder.extension.application.scenario;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.extension.application.workload.IdLocation;
import io.sunder.extension.application.workload.Input;
import io.sunder.extension.application.workload.JsonPath;
import io.sunder.harness.fault.InstanceSelector;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.DictionarySyntax;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.NamedSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.histories.history.ApplicationContract.ProcessingGuarantee;
import java.util.List;
import java.util.stream.Stream;

/** The keys of the workload {@code application}, which {@link ApplicationParser} reads. */
public final class ApplicationSyntax {
    static final String ONE_PER_INPUT = "one-per-input";
    static final String FAULT_FREE_RUN = "fault-free-run";
    static final String PER_KEY = "per-key";
    static final String IDENTICAL = "identical";

    private static final int MAX_INSTANCES = 20;

    private static final Syntax NOT_BLANK = ScalarSyntax.matching("[\\s\\S]*\\S[\\s\\S]*", "must not be empty");

    private static final Syntax PLACE = ScalarSyntax.matching(
                    IdLocation.REGEX,
                    "is not the place of an id; value, key, header:NAME or a JSON path such as $.order.id was expected")
            .examples("value", "key", "header:id", "$.id");

    static final MappingSyntax ID_PATTERN = MappingSyntax.of(
            key("at", PLACE, "Where the text with the id is.").orElse("value"),
            key("pattern", NOT_BLANK, "A regular expression that finds the id, or whose first group does.")
                    .required());

    private static final Syntax ID = new NamedSyntax("id-location", ChoiceSyntax.mappingOr(ID_PATTERN, PLACE));
    private static final Syntax TOPICS = ChoiceSyntax.oneOrList(TopicSpec.NAME);
    private static final Syntax TYPE = ScalarSyntax.constants(Input.DataType.class, "is not a type");
    private static final Syntax ADDRESS =
            ScalarSyntax.matching("[A-Za-z0-9.-]+:[0-9]{1,5}", "is not an address such as localhost:9092");
    private static final Syntax SHARE = ScalarSyntax.integer(0, 50);

    private static final Syntax ENVIRONMENT = new DictionarySyntax(ScalarSyntax.TEXT, List::of, (name, value) -> {
        if (!name.text().matches("[A-Za-z_][A-Za-z0-9_]*")) {
            throw name.error("'" + name.text() + "' is not the name of an environment variable");
        }
    });

    static final MappingSyntax REQUEST = MappingSyntax.of(
            key(
                            "url",
                            ScalarSyntax.matching("https?://\\S+", "is not an HTTP URL"),
                            "The URL, which may have placeholders and variables.")
                    .required(),
            key("method", ScalarSyntax.keywords(List.of("POST", "PUT"), "is not a method"), "The HTTP method.")
                    .orElse("POST"));

    /** The keys of an input. */
    public static final MappingSyntax INPUT = MappingSyntax.of(
            key("topic", TopicSpec.NAME, "The topic of this input. By default, every topic of 'reads'."),
            key("key", ScalarSyntax.TEXT, "The template of the key; '' for none.")
                    .orElse(Input.Template.DEFAULT.key()),
            key(
                            "value",
                            ScalarSyntax.TEXT,
                            "The template of the value, with {id}, {uuid}, {sequence}, {key} and {random}.")
                    .orElse(Input.Template.DEFAULT.value()),
            key("headers", DictionarySyntax.of(ScalarSyntax.TEXT), "The templates of headers, by name."),
            key("keys", ScalarSyntax.integer(1, 1_000_000), "The number of distinct values of {key}.")
                    .orElse(Input.Template.DEFAULT.keys()),
            key("file", NOT_BLANK, "A file with one record per line, instead of a template."),
            key(
                            "format",
                            ScalarSyntax.constants(Input.Format.class, "is not a format"),
                            "Whether a line is a value, or a JSON object with key, value and headers.")
                    .orElse(Input.Format.VALUES)
                    .needing("file"),
            key(
                    "send",
                    ChoiceSyntax.mappingOr(REQUEST, NOT_BLANK),
                    "Instead of a topic: a command that gets each value, or `{url: URL, method: POST}`."),
            key(
                    "id",
                    ID,
                    "Where a record of the file has its id. With `send`, where the response has the id that the application assigned."),
            key("key-type", TYPE, "How the key is written: as `text`, `int` or `long`.")
                    .orElse(Input.DataType.TEXT),
            key("value-type", TYPE, "How the value is written.").orElse(Input.DataType.TEXT),
            key("encode", NOT_BLANK, "A command that converts the records to bytes."),
            key(
                            "aborted-percent",
                            SHARE,
                            "The share of the records that are in aborted transactions, and must have no result.")
                    .orElse(0),
            key(
                            "repeated-percent",
                            SHARE,
                            "The share of the records that repeat an earlier one, and must have no further result.")
                    .orElse(0));

    static final MappingSyntax EXPECTED_COMMAND = MappingSyntax.of(
            key("command", NOT_BLANK, "Gets the committed input as JSON Lines, and prints the expected results.")
                    .required());

    private static final List<KeySyntax> LAUNCH = List.of(
            key("command", NOT_BLANK, "The shell command. With `image`, it replaces the image's.")
                    .withSynonyms("run", "cmd"),
            key("image", ScalarSyntax.matching("\\S+", "is not the name of an image"), "The image of its container."),
            key("env", ENVIRONMENT, "Environment variables. A value may refer to others, as in `${SUNDER_BOOTSTRAP}`.")
                    .withSynonyms("environment"),
            key("ready", NOT_BLANK, "A command that succeeds once it is ready."));

    static final MappingSyntax PROGRAM = MappingSyntax.of(LAUNCH)
            .and(List.of(key("instances", ScalarSyntax.integer(1, MAX_INSTANCES), "The number of instances.")
                    .orElse(1)
                    .withSynonyms("replicas")));

    static final MappingSyntax SERVICE = MappingSyntax.of(LAUNCH)
            .and(List.of(
                    key(
                            "port",
                            ScalarSyntax.integer(1, 65_535),
                            "The port on which it listens, if that is not `$SUNDER_PORT`."),
                    key("address", ADDRESS, "A fixed address under which the programs look for it.")));

    /** The keys of an output. Those of the workload are the defaults of all outputs. */
    static final List<KeySyntax> REQUIREMENTS = List.of(
            key(
                    "guarantee",
                    ScalarSyntax.constants(ProcessingGuarantee.class, "is not a guarantee"),
                    "`exactly-once` or `at-least-once`. Required."),
            key(
                            "id",
                            ID,
                            "Where a result has its id: `value`, `key`, `header:NAME`, a JSON path into the value, or `{at: PLACE, pattern: REGEX}`.")
                    .orElse("value"),
            key(
                            "order",
                            ScalarSyntax.keywords(List.of("any", PER_KEY), "is not an order"),
                            "With `per-key`, the results of one input key must be in the order of their inputs.")
                    .orElse("any"),
            key(
                            "expected",
                            ChoiceSyntax.mappingOr(
                                    EXPECTED_COMMAND,
                                    ScalarSyntax.keywords(
                                            List.of(ONE_PER_INPUT, FAULT_FREE_RUN), "is not a source of results")),
                            "The expected results: `one-per-input`, `fault-free-run` or `{command: COMMAND}`.")
                    .orElse(ONE_PER_INPUT),
            key(
                            "compare",
                            ScalarSyntax.constants(Compare.class, "is not a choice of results"),
                            "Whether `all` results count, or only the `latest` of each id.")
                    .orElse(Compare.ALL),
            key(
                            "content",
                            ChoiceSyntax.keywordOr(
                                    List.of("value", "none"),
                                    ChoiceSyntax.oneOrList(ScalarSyntax.matching(
                                            JsonPath.REGEX, "is not value, none or a JSON path such as $.total"))),
                            "What is compared with the expected result, and among duplicates: the `value`, `none` of it, or some JSON paths.")
                    .orElse("value"),
            key(
                            "duplicates",
                            ScalarSyntax.keywords(List.of("any", IDENTICAL), "is not a rule for duplicates"),
                            "With `identical`, duplicates that differ in content are a violation.")
                    .orElse("any"),
            key("dead-letters", TOPICS, "The topic or topics that get a rejected input instead of its result."),
            key(
                    "max-dead-letters-percent",
                    ScalarSyntax.integer(0, 100),
                    "The share of the inputs that may become dead letters. Without it, only those may that do so without faults."),
            key("decode", NOT_BLANK, "A command that converts the records of a topic to text."));

    static final MappingSyntax OUTPUT = MappingSyntax.of(
                    key("topic", TOPICS, "The topic with the results. Of several, any may have a result."),
                    key("results", NOT_BLANK, "For a sink: a command that prints one result per line."),
                    key(
                            "name",
                            ScalarSyntax.matching("[A-Za-z0-9._+-]+", "is not a name"),
                            "The name in the verdict. By default, that of the topic."))
            .and(REQUIREMENTS)
            .exactlyOne("topic", "results");

    /** The keys besides the common settings. Those of a program describe the only one. */
    public static final List<KeySyntax> KEYS = Stream.of(
                    PROGRAM.keys(),
                    List.of(
                            key(
                                    "programs",
                                    named(PROGRAM),
                                    "Instead of `command`: several programs by name, each with `command`, `image`, `env`, `ready` and `instances`."),
                            key(
                                    "services",
                                    named(SERVICE),
                                    "Servers by name, such as a database, each with `command`, `image`, `env`, `ready`, `port` and `address`."),
                            key(
                                    "setup",
                                    NOT_BLANK,
                                    "A command that runs after the services have started, and before the programs."),
                            key("bootstrap", ADDRESS, "A fixed address under which the programs look for Kafka."),
                            key(
                                    "directory",
                                    NOT_BLANK,
                                    "The directory of commands and input files. By default, that of the scenario."),
                            key(
                                    "reads",
                                    TOPICS,
                                    "The topic or topics that get the input. Required unless the input has `send`."),
                            key(
                                    "input",
                                    ChoiceSyntax.listOr(new ListSyntax(INPUT, 1), INPUT),
                                    "A template or a file, or a list with one for each topic."),
                            key(
                                    "writes",
                                    TOPICS,
                                    "The topic with the results. Of several, each must have every result."),
                            key(
                                    "results",
                                    NOT_BLANK,
                                    "For a sink, instead of `writes`: a command that prints one result per line."),
                            key(
                                    "outputs",
                                    new ListSyntax(OUTPUT, 1),
                                    "Instead of `writes`: a list of outputs, each with `topic` or `results`, and with its own values of the keys from `guarantee` to `decode`.")),
                    REQUIREMENTS,
                    List.of(
                            key(
                                    "settle",
                                    ScalarSyntax.DURATION,
                                    "For how long results may still arrive after the last input; see [Catching up](#catching-up).")))
            .flatMap(List::stream)
            .toList();

    private ApplicationSyntax() {}

    private static Syntax named(Syntax values) {
        return new DictionarySyntax(values, List::of, (name, value) -> {
            if (!name.text().matches(InstanceSelector.PROGRAM_NAME) || name.is("any")) {
                throw name.error("'" + name.text()
                        + "' is not a name; use lower-case letters, digits and hyphens, and not 'any'");
            }
        });
    }
}
