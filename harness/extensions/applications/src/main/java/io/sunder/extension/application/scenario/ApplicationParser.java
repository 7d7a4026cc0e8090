package io.sunder.extension.application.scenario;

import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.application.workload.ComparedContent;
import io.sunder.extension.application.workload.IdLocation;
import io.sunder.extension.application.workload.Input;
import io.sunder.extension.application.workload.JsonPath;
import io.sunder.extension.application.workload.Output;
import io.sunder.extension.application.workload.Output.Expected;
import io.sunder.harness.broker.Node;
import io.sunder.harness.io.yaml.ParseErrors;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.histories.history.ApplicationContract.ProcessingGuarantee;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.application.Application.Launch;
import io.sunder.workloads.application.Application.Program;
import io.sunder.workloads.application.Application.Service;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Parses the keys of {@link ApplicationSyntax}. */
public final class ApplicationParser {
    private ApplicationParser() {}

    /** Parses the entries of a workload, and rejects those that contradict each other. */
    public static ApplicationSpec parse(Entries workload) {
        List<Program> programs = programs(workload);
        List<String> reads =
                workload.find("reads").map(value -> topics(value, List.of())).orElse(List.of());
        List<Input> inputs = inputs(workload, reads);
        List<Output> outputs = outputs(workload, reads, inputs);
        if (reads.isEmpty() && outputs.size() > 1 && outputs.stream().noneMatch(Output::isOnePerInput)) {
            throw workload.owner()
                    .error(
                            "with 'send', one of several outputs must have 'expected: one-per-input', which shows the inputs that were accepted");
        }
        return new ApplicationSpec(
                directory(workload),
                environment(workload),
                services(workload, programs),
                text(workload, "setup"),
                programs,
                text(workload, "bootstrap"),
                inputs,
                outputs,
                workload.find("settle").map(YamlValue::duration),
                Application.PROBE_TOPIC);
    }

    /** Returns the topics that a workload uses, even if its other keys are invalid. */
    public static List<String> topicsOf(YamlValue workload) {
        return new ParseErrors()
                .read(() -> {
                    boolean sent = values(workload, "input")
                            .anyMatch(input -> values(input, "send").findAny().isPresent());
                    Stream<YamlValue> ofOutputs =
                            values(workload, "outputs").flatMap(output -> values(output, "topic", "dead-letters"));
                    return Stream.concat(
                                    Stream.of(Application.PROBE_TOPIC).filter(any -> sent),
                                    Stream.concat(values(workload, "reads", "writes", "dead-letters"), ofOutputs)
                                            .map(YamlValue::text))
                            .distinct()
                            .toList();
                })
                .orElse(List.of());
    }

    private static Stream<YamlValue> values(YamlValue mapping, String... keys) {
        return Stream.of(keys)
                .flatMap(key -> Stream.ofNullable(mapping.map().get(key)))
                .flatMap(value -> value.oneOrList().stream());
    }

    private static Optional<String> text(Entries entries, String key) {
        return entries.find(key).map(YamlValue::text);
    }

    private static Map<String, String> environment(Entries entries) {
        return entries.find("env").map(YamlValue::strings).orElse(Map.of());
    }

    private static void refuse(Entries entries, String problem, String... keys) {
        Stream.of(keys).filter(entries::has).findFirst().ifPresent(key -> {
            throw entries.required(key).error(problem);
        });
    }

    private static Path directory(Entries workload) {
        try {
            return workload.owner()
                    .directory()
                    .resolve(workload.text("directory", ""))
                    .normalize();
        } catch (InvalidPathException e) {
            throw workload.required("directory").error("is not a path: " + e.getReason());
        }
    }

    private static Launch launch(Entries entries, Map<String, String> environment) {
        if (!entries.has("command") && !entries.has("image")) {
            throw entries.owner().error("the key 'command' or 'image' is missing");
        }
        return new Launch(text(entries, "command"), text(entries, "image"), environment, text(entries, "ready"));
    }

    private static List<Program> programs(Entries workload) {
        if (!workload.has("programs")) {
            return List.of(
                    new Program(Program.DEFAULT_NAME, launch(workload, Map.of()), workload.integer("instances")));
        }
        refuse(
                workload,
                "conflicts with 'programs'; set it for each of them",
                "command",
                "image",
                "ready",
                "instances");
        List<Program> programs = new ArrayList<>();
        workload.required("programs").map().forEach((name, value) -> {
            Entries program = ApplicationSyntax.PROGRAM.entries(value);
            programs.add(new Program(name, launch(program, environment(program)), program.integer("instances")));
        });
        if (programs.isEmpty()) {
            throw workload.required("programs").error("at least one program was expected");
        }
        return programs;
    }

    private static List<Service> services(Entries workload, List<Program> programs) {
        List<Service> services = new ArrayList<>();
        workload.find("services").map(YamlValue::map).orElse(Map.of()).forEach((name, value) -> {
            if (programs.stream().anyMatch(program -> program.name().equals(name))) {
                throw value.error("'" + name + "' is also the name of a program");
            }
            if (services.size() == Node.MAX_APPLICATION_SERVICES) {
                throw value.error("an application may have at most " + Node.MAX_APPLICATION_SERVICES + " services");
            }
            Entries service = ApplicationSyntax.SERVICE.entries(value);
            Optional<Integer> port = service.find("port").map(any -> service.integer("port"));
            services.add(new Service(name, launch(service, environment(service)), port, text(service, "address")));
        });
        return services;
    }

    private static List<String> topics(YamlValue value, List<String> reads) {
        List<String> names = new ArrayList<>();
        for (YamlValue topic : value.oneOrList()) {
            if (names.contains(topic.text())) {
                throw topic.error("the topic '" + topic.text() + "' appears twice");
            }
            if (reads.contains(topic.text())) {
                throw topic.error(
                        "the topic '" + topic.text() + "' is also in 'reads', so every input would be its own result");
            }
            names.add(topic.text());
        }
        return names;
    }

    private static List<Input> inputs(Entries workload, List<String> reads) {
        List<Entries> given = workload.find("input").map(YamlValue::oneOrList).orElse(List.of()).stream()
                .map(ApplicationSyntax.INPUT::entries)
                .toList();
        if (given.stream().anyMatch(input -> input.has("send"))) {
            refuse(workload, "conflicts with 'send'; write further data in 'setup'", "reads");
            if (given.size() > 1) {
                throw workload.required("input").error("an input with 'send' must be the only one");
            }
            return List.of(input(given.get(0), sent(given.get(0))));
        }
        if (reads.isEmpty()) {
            throw workload.owner()
                    .error("the key 'reads' is missing; for input that is not a topic, give the 'input' a 'send'");
        }
        Map<String, Input> byTopic = new HashMap<>();
        for (Entries input : given) {
            for (String topic : input.has("topic") ? List.of(input.text("topic")) : reads) {
                if (!reads.contains(topic)) {
                    throw input.required("topic").notOneOf(reads, "is not a topic of 'reads'");
                }
                if (byTopic.put(topic, input(input, written(topic, input))) != null) {
                    throw input.owner()
                            .error("the topic '" + topic + "' already has an input; give each input its 'topic'");
                }
            }
        }
        return reads.stream()
                .map(topic -> byTopic.getOrDefault(topic, Input.of(topic, Input.Template.DEFAULT)))
                .toList();
    }

    private static Input.Destination written(String topic, Entries input) {
        if (!input.has("file")) {
            refuse(input, "needs 'file' or 'send'", "id");
        }
        return new Input.Topic(
                topic,
                input.constant("key-type", Input.DataType.class),
                input.constant("value-type", Input.DataType.class),
                text(input, "encode"),
                input.integer("aborted-percent"));
    }

    private static Input.Destination sent(Entries input) {
        refuse(
                input,
                "applies to a topic, and conflicts with 'send'",
                "topic",
                "key-type",
                "value-type",
                "encode",
                "aborted-percent");
        YamlValue send = input.required("send");
        if (!send.isMap()) {
            return new Input.Command(send.text());
        }
        Entries request = ApplicationSyntax.REQUEST.entries(send);
        return new Input.Request(request.text("method"), request.text("url"));
    }

    private static Input input(Entries input, Input.Destination destination) {
        Input.Source source;
        if (input.has("file")) {
            refuse(
                    input,
                    "conflicts with 'file'; with 'format: records', each line has its own key and headers",
                    "key",
                    "value",
                    "headers",
                    "keys");
            refuse(input, "conflicts with 'file', whose records must each have an id of their own", "repeated-percent");
            source = new Input.File(input.text("file"), input.constant("format", Input.Format.class));
        } else {
            source = new Input.Template(
                    input.text("key"),
                    input.text("value"),
                    input.find("headers").map(YamlValue::strings).orElse(Map.of()),
                    input.integer("keys"));
        }
        return new Input(
                source, destination, input.find("id").map(ApplicationParser::id), input.integer("repeated-percent"));
    }

    private static IdLocation id(YamlValue value) {
        if (!value.isMap()) {
            return IdLocation.parse(value.text());
        }
        Entries id = ApplicationSyntax.ID_PATTERN.entries(value);
        try {
            return new IdLocation.Matching(
                    IdLocation.parse(id.text("at")),
                    Pattern.compile(id.text("pattern")).pattern());
        } catch (PatternSyntaxException e) {
            throw id.required("pattern").error("is not a regular expression: " + e.getDescription());
        }
    }

    private static List<Output> outputs(Entries workload, List<String> reads, List<Input> inputs) {
        OutputKeys defaults = new OutputKeys(workload, workload, reads, inputs);
        if (workload.has("results")) {
            return List.of(defaults.output(Optional.empty(), new Output.Sink(workload.text("results"))));
        }
        if (workload.has("writes")) {
            return topics(workload.required("writes"), reads).stream()
                    .map(topic -> defaults.output(Optional.empty(), defaults.topics(List.of(topic))))
                    .toList();
        }
        List<Output> outputs = new ArrayList<>();
        for (YamlValue item : workload.find("outputs")
                .orElseThrow(() -> workload.owner().error("the key 'writes', 'results' or 'outputs' is missing"))
                .list()) {
            Entries own = ApplicationSyntax.OUTPUT.entries(item);
            OutputKeys keys = new OutputKeys(own, workload, reads, inputs);
            Output output = keys.output(
                    text(own, "name"),
                    own.has("results")
                            ? new Output.Sink(own.text("results"))
                            : keys.topics(topics(own.required("topic"), reads)));
            if (outputs.stream().anyMatch(other -> other.name().equals(output.name()))) {
                throw item.error("another output is also called '" + output.name() + "'; give each a 'name'");
            }
            outputs.add(output);
        }
        return outputs;
    }

    /** The keys of one output, which default to those of the workload. */
    private record OutputKeys(Entries own, Entries workload, List<String> reads, List<Input> inputs) {
        private Entries with(String key) {
            return own.has(key) || !workload.has(key) ? own : workload;
        }

        private YamlValue get(String key) {
            return with(key).required(key);
        }

        Output.Place topics(List<String> names) {
            return new Output.Topics(names, text(with("decode"), "decode"));
        }

        Output output(Optional<String> name, Output.Place place) {
            List<String> topics = place instanceof Output.Topics given ? given.names() : List.of();
            Output output = new Output(
                    name.orElse(ApplicationContract.Output.defaultName(topics)),
                    place,
                    get("guarantee").constant(ProcessingGuarantee.class),
                    id(get("id")),
                    get("order").is(ApplicationSyntax.PER_KEY),
                    expected(get("expected")),
                    get("compare").constant(Compare.class),
                    content(get("content")),
                    get("duplicates").is(ApplicationSyntax.IDENTICAL),
                    (expected(get("expected")) instanceof Expected.OnePerInput ? with("dead-letters") : own)
                            .find("dead-letters")
                            .map(value -> ApplicationParser.topics(value, reads))
                            .orElse(List.of()),
                    with("max-dead-letters-percent")
                            .find("max-dead-letters-percent")
                            .map(value -> value.integer(0, 100)));
            requireConsistent(output);
            return output;
        }

        private void requireConsistent(Output output) {
            if (output.isOnePerInput() && output.compare() == Compare.LATEST) {
                throw get("compare")
                        .error(
                                "needs expected results; add 'expected: fault-free-run' or 'expected: {command: COMMAND}'");
            }
            if (output.orderedPerKey() && inputs.stream().noneMatch(ApplicationParser::mayHaveKeys)) {
                throw get("order").error("needs input with keys; set 'key', or 'format: records' for a file");
            }
            if (output.orderedPerKey() && output.compare() == Compare.LATEST) {
                throw get("order").error("conflicts with 'compare: latest', which ignores earlier results");
            }
            if (output.expected() instanceof Expected.FaultFreeRun && reads.isEmpty()) {
                throw get("expected")
                        .error("conflicts with 'send', whose outcomes cannot be repeated; use '{command: COMMAND}'");
            }
            if (!output.deadLetters().isEmpty() && !output.isOnePerInput()) {
                throw get("dead-letters")
                        .error("needs 'expected: one-per-input', because a dead letter stands for one result");
            }
            if (!Collections.disjoint(output.deadLetters(), output.topics())) {
                throw get("dead-letters").error("names a topic that also has the results");
            }
        }
    }

    private static boolean mayHaveKeys(Input input) {
        return input.source() instanceof Input.Template template
                ? !template.key().isEmpty()
                : ((Input.File) input.source()).format() == Input.Format.RECORDS;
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
                : new ComparedContent.Paths(value.oneOrList().stream()
                        .map(path -> new JsonPath(path.text()))
                        .toList());
    }
}
