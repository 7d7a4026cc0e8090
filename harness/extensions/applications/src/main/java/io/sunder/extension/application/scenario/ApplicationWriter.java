package io.sunder.extension.application.scenario;

import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.application.workload.ComparedContent;
import io.sunder.extension.application.workload.IdLocation;
import io.sunder.extension.application.workload.Input;
import io.sunder.extension.application.workload.JsonPath;
import io.sunder.extension.application.workload.Output;
import io.sunder.extension.application.workload.Output.Expected;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.workloads.application.Application.Launch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes an application as the entries that {@link ApplicationParser} reads back, from a file in any directory. */
public final class ApplicationWriter {
    private ApplicationWriter() {}

    public static Map<String, Object> entries(ApplicationSpec application) {
        Map<String, Object> services = new LinkedHashMap<>();
        application
                .services()
                .forEach(service -> services.put(
                        service.name(),
                        entries(service.launch(), "port", service.port(), "address", service.address())));
        Map<String, Object> programs = new LinkedHashMap<>();
        application
                .programs()
                .forEach(program ->
                        programs.put(program.name(), entries(program.launch(), "instances", program.instances())));
        return YamlMapping.of(
                "directory", application.directory().toString(),
                "env", sorted(application.environment()),
                "services", YamlMapping.unless(Map.of(), services),
                "setup", application.setup(),
                "programs", programs,
                "bootstrap", application.bootstrap(),
                "reads", YamlMapping.unless(List.of(), application.reads()),
                "input",
                        application.inputs().stream()
                                .map(ApplicationWriter::entries)
                                .toList(),
                "outputs",
                        application.outputs().stream()
                                .map(ApplicationWriter::entries)
                                .toList(),
                "settle", application.settle().map(DurationText::format));
    }

    private static Optional<Map<String, String>> sorted(Map<String, String> values) {
        return YamlMapping.unless(Map.of(), new TreeMap<>(values));
    }

    private static Map<String, Object> entries(Launch launch, Object... more) {
        Map<String, Object> entries = YamlMapping.of(
                "command",
                launch.command(),
                "image",
                launch.image(),
                "env",
                sorted(launch.environment()),
                "ready",
                launch.ready());
        entries.putAll(YamlMapping.of(more));
        return entries;
    }

    private static Map<String, Object> entries(Input input) {
        Map<String, Object> entries = entries(input.destination());
        if (input.source() instanceof Input.File file) {
            entries.putAll(YamlMapping.of("file", file.path(), "format", file.format()));
        } else if (input.source() instanceof Input.Template template) {
            entries.putAll(YamlMapping.of(
                    "key",
                    template.key(),
                    "value",
                    template.value(),
                    "headers",
                    sorted(template.headers()),
                    "keys",
                    template.keys()));
        }
        entries.putAll(YamlMapping.of(
                "id",
                input.id().map(ApplicationWriter::written),
                "repeated-percent",
                YamlMapping.unless(0, input.repeatedPercent())));
        return entries;
    }

    private static Map<String, Object> entries(Input.Destination destination) {
        if (destination instanceof Input.Topic topic) {
            return YamlMapping.of(
                    "topic", topic.name(),
                    "key-type", YamlMapping.unless(Input.DataType.TEXT, topic.keyType()),
                    "value-type", YamlMapping.unless(Input.DataType.TEXT, topic.valueType()),
                    "encode", topic.encode(),
                    "aborted-percent", YamlMapping.unless(0, topic.abortedPercent()));
        }
        return YamlMapping.of(
                "send",
                destination instanceof Input.Request request
                        ? YamlMapping.of("url", request.url(), "method", request.method())
                        : ((Input.Command) destination).command());
    }

    private static Map<String, Object> entries(Output output) {
        Map<String, Object> entries = output.place() instanceof Output.Topics topics
                ? YamlMapping.of("topic", topics.names(), "decode", topics.decode())
                : YamlMapping.of("results", ((Output.Sink) output.place()).command());
        entries.putAll(YamlMapping.of(
                "name",
                YamlMapping.unless(ApplicationContract.Output.defaultName(output.topics()), output.name()),
                "guarantee",
                output.guarantee(),
                "id",
                written(output.id()),
                "order",
                Optional.of(ApplicationSyntax.PER_KEY).filter(any -> output.orderedPerKey()),
                "expected",
                written(output.expected()),
                "compare",
                YamlMapping.unless(Compare.ALL, output.compare()),
                "content",
                written(output.content()),
                "duplicates",
                Optional.of(ApplicationSyntax.IDENTICAL).filter(any -> output.identicalDuplicates()),
                "dead-letters",
                YamlMapping.unless(List.of(), output.deadLetters()),
                "max-dead-letters-percent",
                output.maxDeadLettersPercent()));
        return entries;
    }

    private static Object written(IdLocation id) {
        return id instanceof IdLocation.Matching part
                ? YamlMapping.of("at", part.within().text(), "pattern", part.regex())
                : id.text();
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
