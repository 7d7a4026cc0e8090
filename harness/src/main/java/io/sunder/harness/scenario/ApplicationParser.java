package io.sunder.harness.scenario;

import io.sunder.harness.yaml.ParseErrors;
import io.sunder.harness.yaml.YamlMapping;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.histories.history.ApplicationContract.ProcessingGuarantee;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.application.Application.Expected;
import io.sunder.workloads.application.Application.Output;
import io.sunder.workloads.application.Application.Program;
import io.sunder.workloads.application.ComparedContent;
import io.sunder.workloads.application.IdLocation;
import io.sunder.workloads.application.Input;
import io.sunder.workloads.application.JsonPath;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Parses and writes the keys of {@link ApplicationSyntax}. */
final class ApplicationParser {
    private ApplicationParser() {}

    /** Parses the entries of a workload, and rejects those that contradict each other. */
    static Application parse(Entries workload) {
        List<String> reads = topics(workload.required("reads"), List.of());
        Application application = new Application(
                program(workload),
                inputs(workload, reads),
                output(workload, reads),
                workload.constant("guarantee", ProcessingGuarantee.class),
                IdLocation.parse(workload.text("id")),
                workload.required("order").is(ApplicationSyntax.PER_KEY),
                expected(workload.required("expected")),
                workload.constant("compare", Compare.class),
                content(workload.required("content")));
        requireConsistent(application, workload);
        return application;
    }

    /** Returns the topics that a workload reads and writes, even if its other keys are invalid. */
    static List<String> topicsOf(YamlValue workload) {
        return new ParseErrors()
                .read(() -> Stream.of("reads", "writes")
                        .flatMap(key -> Stream.ofNullable(workload.map().get(key)))
                        .flatMap(value -> items(value).stream())
                        .map(YamlValue::text)
                        .distinct()
                        .toList())
                .orElse(List.of());
    }

    private static void requireConsistent(Application application, Entries workload) {
        if (application.expected() instanceof Expected.OnePerInput) {
            String advice = "needs expected results; add 'expected: fault-free-run' or 'expected: {command: COMMAND}'";
            if (application.compare() == Compare.LATEST) {
                throw workload.required("compare").error(advice);
            }
            if (application.content() instanceof ComparedContent.Paths) {
                throw workload.required("content").error(advice);
            }
        }
        if (application.orderedPerKey() && application.inputs().stream().noneMatch(ApplicationParser::mayHaveKeys)) {
            throw workload.required("order").error("needs input with keys; set 'key', or 'format: records' for a file");
        }
        if (application.orderedPerKey() && application.compare() == Compare.LATEST) {
            throw workload.required("order").error("conflicts with 'compare: latest', which ignores earlier results");
        }
    }

    private static boolean mayHaveKeys(Input input) {
        return input instanceof Input.Template template
                ? !template.key().isEmpty()
                : ((Input.File) input).format() == Input.Format.RECORDS;
    }

    private static Program program(Entries workload) {
        if (!workload.has("command") && !workload.has("image")) {
            throw workload.owner().error("the key 'command' or 'image' is missing");
        }
        try {
            return new Program(
                    workload.find("command").map(YamlValue::text),
                    workload.find("image").map(YamlValue::text),
                    workload.find("env").map(YamlValue::strings).orElse(Map.of()),
                    workload.owner()
                            .directory()
                            .resolve(workload.text("directory", ""))
                            .normalize(),
                    workload.integer("instances"));
        } catch (InvalidPathException e) {
            throw workload.required("directory").error("is not a path: " + e.getReason());
        }
    }

    private static Output output(Entries workload, List<String> reads) {
        return workload.find("results")
                .<Output>map(command -> new Output.Sink(command.text()))
                .orElseGet(() -> new Output.Topics(topics(
                        workload.find("writes")
                                .orElseThrow(() -> workload.owner().error("the key 'writes' or 'results' is missing")),
                        reads)));
    }

    private static List<String> topics(YamlValue value, List<String> reads) {
        List<String> names = new ArrayList<>();
        for (YamlValue topic : items(value)) {
            if (names.contains(topic.text())) {
                throw topic.error("the topic '" + topic.text() + "' appears twice");
            }
            if (reads.contains(topic.text())) {
                throw topic.error(
                        "the topic '" + topic.text() + "' is also in 'reads'; only Sunder may write the input");
            }
            names.add(topic.text());
        }
        return names;
    }

    private static List<YamlValue> items(YamlValue value) {
        return value.isList() ? value.list() : List.of(value);
    }

    private static List<Input> inputs(Entries workload, List<String> reads) {
        Map<String, Input> byTopic = new HashMap<>();
        for (YamlValue item :
                workload.find("input").map(ApplicationParser::items).orElse(List.of())) {
            Entries input = ApplicationSyntax.INPUT.entries(item);
            for (String topic : input.has("topic") ? List.of(input.text("topic")) : reads) {
                if (!reads.contains(topic)) {
                    throw input.required("topic").notOneOf(reads, "is not a topic of 'reads'");
                }
                if (byTopic.put(topic, input(topic, input)) != null) {
                    throw item.error("the topic '" + topic + "' already has an input; give each input its 'topic'");
                }
            }
        }
        return reads.stream()
                .map(topic -> byTopic.getOrDefault(topic, Input.Template.defaultOf(topic)))
                .toList();
    }

    private static Input input(String topic, Entries input) {
        if (!input.has("file")) {
            return new Input.Template(
                    topic,
                    input.text("key"),
                    input.text("value"),
                    input.find("headers").map(YamlValue::strings).orElse(Map.of()),
                    input.integer("keys"));
        }
        Stream.of("key", "value", "headers", "keys")
                .filter(input::has)
                .findFirst()
                .ifPresent(key -> {
                    throw input.required(key)
                            .error(
                                    "conflicts with 'file'; with 'format: records', each line has its own key and headers");
                });
        return new Input.File(
                topic,
                input.text("file"),
                input.constant("format", Input.Format.class),
                input.find("id").map(id -> IdLocation.parse(id.text())));
    }

    private static Expected expected(YamlValue value) {
        if (value.isMap()) {
            return new Expected.Command(
                    ApplicationSyntax.EXPECTED_COMMAND.entries(value).text("command"));
        }
        return value.is(ApplicationSyntax.FAULT_FREE_RUN) ? new Expected.FaultFreeRun() : new Expected.OnePerInput();
    }

    private static ComparedContent content(YamlValue value) {
        if (value.is("value")) {
            return new ComparedContent.Value();
        }
        return value.is("none")
                ? new ComparedContent.None()
                : new ComparedContent.Paths(items(value).stream()
                        .map(path -> new JsonPath(path.text()))
                        .toList());
    }

    /** Returns the entries that {@link #parse} reads back as an equal application, from a file in any directory. */
    static Map<String, Object> entries(Application application) {
        Program program = application.program();
        return YamlMapping.of(
                "command", program.command(),
                "image", program.image(),
                "env", YamlMapping.unless(Map.of(), new TreeMap<>(program.environment())),
                "directory", program.directory().toString(),
                "instances", program.instances(),
                "reads", application.reads(),
                "writes", YamlMapping.unless(List.of(), application.writes()),
                "results", Optional.ofNullable(application.commands().get("results")),
                "guarantee", application.guarantee(),
                "input",
                        application.inputs().stream()
                                .map(ApplicationParser::entries)
                                .toList(),
                "id", application.id().text(),
                "order", Optional.of(ApplicationSyntax.PER_KEY).filter(any -> application.orderedPerKey()),
                "expected", written(application.expected()),
                "compare", YamlMapping.unless(Compare.ALL, application.compare()),
                "content", written(application.content()));
    }

    private static Map<String, Object> entries(Input input) {
        if (input instanceof Input.File file) {
            return YamlMapping.of(
                    "topic", file.topic(),
                    "file", file.path(),
                    "format", file.format(),
                    "id", file.id().map(IdLocation::text));
        }
        Input.Template template = (Input.Template) input;
        return YamlMapping.of(
                "topic", template.topic(),
                "key", template.key(),
                "value", template.value(),
                "headers", YamlMapping.unless(Map.of(), new TreeMap<>(template.headers())),
                "keys", template.keys());
    }

    private static Object written(Expected expected) {
        if (expected instanceof Expected.Command command) {
            return YamlMapping.of("command", command.command());
        }
        return expected instanceof Expected.FaultFreeRun
                ? ApplicationSyntax.FAULT_FREE_RUN
                : ApplicationSyntax.ONE_PER_INPUT;
    }

    private static Optional<Object> written(ComparedContent content) {
        if (content instanceof ComparedContent.Paths parts) {
            return Optional.of(parts.paths().stream().map(JsonPath::text).toList());
        }
        return content instanceof ComparedContent.None ? Optional.of("none") : Optional.empty();
    }
}
