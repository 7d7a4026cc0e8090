package io.sunder.harness.broker;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Target.RecoveryCriterion;
import io.sunder.harness.broker.Target.Replication;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.DictionarySyntax;
import io.sunder.harness.io.yaml.JsonSchemaWriter;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys of a target file. {@link TargetFile} reads them, and editors get them as a JSON Schema. */
public final class TargetFileSyntax {
    /** Faults that need no knowledge of the program, or that the cluster itself rejects if they are unsupported. */
    static final List<String> DEFAULT_FAULTS = List.of(
            "links",
            "kill",
            "stop",
            "pause",
            "wipe",
            "disk-full",
            "rolling-restart",
            "elect",
            "reassign",
            "add-partitions",
            "delete-records",
            "recreate-topic",
            "config",
            "throttle-replication");

    private static final List<String> LOG_FORMAT_FAULTS = List.of("lose-unflushed", "corrupt");
    private static final Pattern PLACEHOLDER_NAME = Pattern.compile(
            "(?!(id|number|host|address|dir|data|here|brokers|cluster|properties|env|property)$)[a-z][a-z0-9_]*");
    private static final Pattern FILE_NAME = Pattern.compile("(?!(data|hosts|server\\.log)$)\\.?\\w[\\w.-]*");

    static final MappingSyntax IMAGE = MappingSyntax.withShorthand(
            key("name", ScalarSyntax.TEXT, "The name of the image.").required(),
            key("program", ScalarSyntax.TEXT, "The path of the program in the image, if it differs."));

    static final MappingSyntax READY = MappingSyntax.of(
                    key("http", ScalarSyntax.TEXT, "A URL that responds with a 2xx status."),
                    key("log", ScalarSyntax.TEXT, "A text that the node prints."))
            .exactlyOne("http", "log");

    static final MappingSyntax FIRST_ID =
            MappingSyntax.of(key("from", ScalarSyntax.integer(0, 1_000_000), "The id of broker 1.")
                    .required());

    /** The keys that describe how to start a node of any role. */
    private static final MappingSyntax PROGRAM = MappingSyntax.of(
            key("command", new ListSyntax(ScalarSyntax.TEXT, 1), "The program and its arguments, with placeholders.")
                    .required()
                    .withSynonyms("cmd", "args", "entrypoint"),
            key(
                    "files",
                    named(ScalarSyntax.TEXT, FILE_NAME, "a plain name other than data, hosts and server.log"),
                    "File contents by file name, written to the node's directory."),
            key("env", DictionarySyntax.of(ScalarSyntax.TEXT), "Environment variables.")
                    .withSynonyms("environment"),
            key("image", IMAGE, "The image for --runtime docker. The command replaces its entrypoint."),
            key(
                            "ready",
                            ChoiceSyntax.mappingOr(
                                    READY,
                                    ScalarSyntax.keywords(List.of("kafka"), "is not {http: URL} or {log: TEXT}")),
                            "A readiness condition in addition to a Metadata response.")
                    .withSynonyms("healthcheck"));

    static final MappingSyntax CONTROLLER =
            PROGRAM.and(List.of(ports(Node.Role.CONTROLLER, "peer", "own").required()));

    static final MappingSyntax SERVICE = PROGRAM.and(List.of(
            ports(Node.Role.SERVICE, "peer", "own"),
            key("port", ScalarSyntax.integer(1, 65_535), "The fixed number of the only port.")));

    static final MappingSyntax FILE = MappingSyntax.of(
                    key("name", ScalarSyntax.TEXT, "The broker's name.").required(),
                    ports(Node.Role.BROKER, "client", "direct", "peer", "own").required())
            .and(PROGRAM.keys())
            .and(List.of(
                    key(
                                    "ids",
                                    ChoiceSyntax.mappingOr(
                                            FIRST_ID,
                                            ScalarSyntax.keywords(List.of("discovered"), "is not {from: ID}")),
                                    "The ids that the brokers have in the cluster.")
                            .orElse("discovered"),
                    key(
                                    "recovered-when",
                                    ScalarSyntax.constants(RecoveryCriterion.class, "is not a recovery criterion"),
                                    "When a partition counts as recovered.")
                            .orElse(RecoveryCriterion.SERVES),
                    key(
                                    "replication",
                                    ScalarSyntax.constants(Replication.class, "is not a kind of replication"),
                                    "Whether followers connect to the leader, as in Kafka, or the leader to them.")
                            .orElse(Replication.PULL),
                    key(
                            "faults",
                            new ListSyntax(supportedFault(), 0),
                            "The supported faults. The default is all that do not need Kafka's on-disk format."),
                    key("diskless", ScalarSyntax.BOOLEAN, "Whether a service stores the records."),
                    key("max-brokers", ScalarSyntax.integer(1, 99), "The maximum number of brokers.")
                            .orElse(99),
                    key("one-process", ScalarSyntax.BOOLEAN, "Whether all brokers run in one process."),
                    key("controller", CONTROLLER, "How to start separate controller nodes."),
                    key("services", placeholders(SERVICE), "Services that the brokers depend on, by name.")));

    private TargetFileSyntax() {}

    /** Returns the text of the JSON Schema of target files. */
    public static String jsonSchema() {
        return JsonSchemaWriter.text("Sunder target file", FILE);
    }

    private static Syntax supportedFault() {
        return ScalarSyntax.keywords(
                Stream.concat(DEFAULT_FAULTS.stream(), LOG_FORMAT_FAULTS.stream())
                        .toList(),
                "is not a fault that a target file supports");
    }

    private static KeySyntax ports(Node.Role role, String... kinds) {
        Syntax kind = ScalarSyntax.keywords(List.of(kinds), "is not a port kind of a " + role.label());
        return key(
                "ports", placeholders(kind), "The names of the ports, each with its kind. Sunder chooses the numbers.");
    }

    /** Returns the syntax of a mapping whose keys become placeholders. */
    private static Syntax placeholders(Syntax values) {
        return named(
                values,
                PLACEHOLDER_NAME,
                "a name of lower-case letters, digits and '_' that is not already a placeholder");
    }

    private static Syntax named(Syntax values, Pattern names, String expected) {
        return new DictionarySyntax(values, List::of, (name, value) -> {
            if (!names.matcher(name.text()).matches()) {
                throw name.error(expected + " was expected");
            }
        });
    }
}
