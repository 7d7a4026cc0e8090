package io.sunder.harness.scenario;

import static io.sunder.harness.yaml.KeySyntax.key;

import io.sunder.harness.yaml.ChoiceSyntax;
import io.sunder.harness.yaml.DictionarySyntax;
import io.sunder.harness.yaml.KeySyntax;
import io.sunder.harness.yaml.ListSyntax;
import io.sunder.harness.yaml.MappingSyntax;
import io.sunder.harness.yaml.NamedSyntax;
import io.sunder.harness.yaml.ScalarSyntax;
import io.sunder.harness.yaml.Syntax;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.histories.history.ApplicationContract.ProcessingGuarantee;
import io.sunder.workloads.application.IdLocation;
import io.sunder.workloads.application.Input;
import io.sunder.workloads.application.JsonPath;
import java.util.List;

/** The keys of the workload {@code application}, which {@link ApplicationParser} reads. */
public final class ApplicationSyntax {
    static final String ONE_PER_INPUT = "one-per-input";
    static final String FAULT_FREE_RUN = "fault-free-run";
    static final String PER_KEY = "per-key";

    private static final int MAX_INSTANCES = 20;

    private static final Syntax NOT_BLANK = ScalarSyntax.matching("[\\s\\S]*\\S[\\s\\S]*", "must not be empty");

    private static final Syntax ID = new NamedSyntax(
            "id-location",
            ScalarSyntax.matching(
                            IdLocation.REGEX,
                            "is not the place of an id; value, key, header:NAME or a JSON path such as $.order.id was"
                                    + " expected")
                    .examples("value", "key", "header:id", "$.id"));

    private static final Syntax ENVIRONMENT = new DictionarySyntax(ScalarSyntax.TEXT, List::of, (name, value) -> {
        if (!name.text().matches("[A-Za-z_][A-Za-z0-9_]*")) {
            throw name.error("'" + name.text() + "' is not the name of an environment variable");
        }
    });

    static final MappingSyntax INPUT = MappingSyntax.of(
            key("topic", TopicSpec.NAME, "The topic of this input. By default, every topic of 'reads'."),
            key("key", ScalarSyntax.TEXT, "The template of the key; '' for none.")
                    .orElse(Input.Template.DEFAULT_KEY),
            key("value", ScalarSyntax.TEXT, "The template of the value, with {id}, {sequence}, {key} and {random}.")
                    .orElse(Input.Template.DEFAULT_VALUE),
            key("headers", DictionarySyntax.of(ScalarSyntax.TEXT), "The templates of headers, by name."),
            key("keys", ScalarSyntax.integer(1, 1_000_000), "The number of distinct values of {key}.")
                    .orElse(Input.Template.DEFAULT_KEYS),
            key("file", NOT_BLANK, "A file with one record per line, instead of a template."),
            key(
                            "format",
                            ScalarSyntax.constants(Input.Format.class, "is not a format"),
                            "Whether a line is a value, or a JSON object with key, value and headers.")
                    .orElse(Input.Format.VALUES)
                    .needing("file"),
            key("id", ID, "Where a record of the file has its id, if not in the same place as a result.")
                    .needing("file"));

    static final MappingSyntax EXPECTED_COMMAND = MappingSyntax.of(
            key("command", NOT_BLANK, "Gets the committed input as JSON Lines, and prints the expected results.")
                    .required());

    /** The keys besides the common settings. */
    public static final List<KeySyntax> KEYS = List.of(
            key("command", NOT_BLANK, "The shell command of an instance. With `image`, it replaces the image's.")
                    .withSynonyms("run", "cmd"),
            key("image", ScalarSyntax.matching("\\S+", "is not the name of an image"), "The image of an instance."),
            key("env", ENVIRONMENT, "Environment variables. A value may refer to others, as in `${SUNDER_BOOTSTRAP}`.")
                    .withSynonyms("environment"),
            key("directory", NOT_BLANK, "The directory of commands and input files. By default, that of the scenario."),
            key("instances", ScalarSyntax.integer(1, MAX_INSTANCES), "The number of instances.")
                    .orElse(1)
                    .withSynonyms("replicas"),
            key("reads", ChoiceSyntax.oneOrList(TopicSpec.NAME), "The topic or topics that get the input.")
                    .required(),
            key("writes", ChoiceSyntax.oneOrList(TopicSpec.NAME), "The topic or topics with the results."),
            key("results", NOT_BLANK, "For a sink, instead of `writes`: a command that prints one result per line."),
            key(
                            "guarantee",
                            ScalarSyntax.constants(ProcessingGuarantee.class, "is not a guarantee"),
                            "`exactly-once` or `at-least-once`.")
                    .required(),
            key(
                    "input",
                    ChoiceSyntax.listOr(new ListSyntax(INPUT, 1), INPUT),
                    "A template or a file, or a list with one for each topic."),
            key("id", ID, "Where a result has its id: `value`, `key`, `header:NAME` or a JSON path into the value.")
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
                            "What must equal the expected result: the `value`, `none` of it, or some JSON paths.")
                    .orElse("value"));

    private ApplicationSyntax() {}
}
