package io.sunder.harness.scenario;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.Security;
import io.sunder.harness.broker.TargetFile;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.nemesis.ScheduleReader;
import io.sunder.harness.fault.random.NemesisSpec;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.DictionarySyntax;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.JsonSchemaWriter;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.FollowerLimit;
import io.sunder.histories.history.Percentile;
import java.util.List;
import java.util.stream.Stream;

/** The keys of a scenario file. {@link ScenarioFile} reads them, and editors get them as a JSON Schema. */
public final class ScenarioSyntax {
    static final int MAX_BROKERS = 99;
    static final int MAX_CONTROLLERS = 9;
    static final String NAME_REGEX = "[A-Za-z0-9][A-Za-z0-9._-]{0,99}";

    private static final Syntax NAME = ScalarSyntax.matching(
            NAME_REGEX, "is not a valid directory name; letters, digits, '.', '_' and '-' were expected");

    static final MappingSyntax EXISTING_CLUSTER = MappingSyntax.of(
            key("bootstrap", ScalarSyntax.TEXT, "The bootstrap servers of an existing cluster.")
                    .required(),
            key("client", DictionarySyntax.of(ScalarSyntax.TEXT), "The client properties for TLS and SASL."));

    private static final Syntax TARGET = ChoiceSyntax.mappingOr(
            EXISTING_CLUSTER,
            ScalarSyntax.matching(".+", YamlValue::text)
                    .examples(Stream.concat(
                                    Stream.of("kafka", "kafka:" + ApacheKafka.DEFAULT_VERSION, BuiltInBroker.NAME),
                                    TargetFile.BUNDLED.stream())
                            .toArray(String[]::new)));

    private static final Syntax IMAGE =
            ScalarSyntax.matching("\\S+", "is not the name of an image, such as apache/kafka:4.4.0");

    private static final Syntax IMAGES = MappingSyntax.of(
            key("kafka", IMAGE, "The image of Apache Kafka."),
            key("target-broker", IMAGE, "The image of the built-in broker."),
            key("toxiproxy", IMAGE, "The image of Toxiproxy."));

    private static final Syntax NODE_NAMES = ChoiceSyntax.mappingOr(
            DictionarySyntax.of(NameSyntax.NODES),
            alwaysInvalid(
                    "names such as {slow: follower(orders-0)} were expected; the number of brokers is 'brokers'"));

    static final MappingSyntax SECURITY = MappingSyntax.of(
            key(
                            "tls",
                            ScalarSyntax.constants(Security.Tls.class, "is not a choice of listeners"),
                            "The connections that use TLS: those of clients, or also those between brokers.")
                    .orElse(Security.Tls.NONE)
                    .withSynonyms("ssl"),
            key(
                            "sasl",
                            ScalarSyntax.constants(Security.Sasl.class, "is not a SASL mechanism"),
                            "The mechanism with which clients and brokers authenticate.")
                    .orElse(Security.Sasl.NONE)
                    .withSynonyms("mechanism"));

    static final MappingSyntax LATENCIES = MappingSyntax.of(Stream.of(Percentile.values())
            .map(percentile -> key(
                    percentile.json(),
                    ScalarSyntax.DURATION,
                    "The latency that " + percentile.percent() + " % of the sends must meet."))
            .toList());

    static final KeySyntax MATRIX = key(
                    "matrix",
                    DictionarySyntax.of(new ListSyntax(Syntax.ANY, 1)),
                    "Values by name, as in {latency: [5ms, 40ms]}. Each combination is a scenario, in which matrix(NAME) stands for a value.")
            .withSynonyms("vary", "parameters");

    static final KeySyntax FROM = key(
            FromFiles.KEY,
            ChoiceSyntax.oneOrList(ScalarSyntax.matching("[^\\x00]+", "is not the name of a file")),
            "Your files of configuration, which give the cluster, the topics and the settings of the clients.");

    static final MappingSyntax FILE = MappingSyntax.of(
            key(
                    "name",
                    NAME,
                    "The scenario's name, and that of the directory that holds its runs. By default, the file's name."),
            key("about", ScalarSyntax.TEXT, "A description.").withSynonyms("description"),
            MATRIX,
            FROM,
            key("target", TARGET, "The system under test: kafka:VERSION, kafka-home:DIR, a target file, and others.")
                    .orElse("kafka")
                    .withSynonyms("version", "kafka", "kafka-version"),
            key("brokers", ScalarSyntax.integer(1, MAX_BROKERS), "The number of brokers. Their ids start at 1.")
                    .orElse(3),
            key(
                            "controllers",
                            ScalarSyntax.integer(1, MAX_CONTROLLERS),
                            "The number of controllers. Their ids start at 101.")
                    .orElse(1),
            key(
                    "racks",
                    new ListSyntax(ScalarSyntax.matching(".*\\S.*", "is not the name of a rack"), 1),
                    "Racks, assigned to the brokers round-robin. Consumers can then read from followers."),
            key(
                            "defaults",
                            ScalarSyntax.constants(Defaults.class, "is not a set of defaults"),
                            "The settings of brokers and clients: Sunder's short timeouts, or Kafka's defaults.")
                    .orElse(Defaults.SUNDER),
            key("properties", KafkaSettings.NODE, "Node properties. NAME@2 applies only to node 2.")
                    .withSynonyms("config", "settings", "broker-config"),
            key(
                    "features",
                    DictionarySyntax.of(ScalarSyntax.integer(0, Short.MAX_VALUE)),
                    "Feature levels of Kafka, as in {transaction.version: 1}."),
            key("security", SECURITY, "TLS and SASL, with a generated certificate and passwords.")
                    .withSynonyms("tls", "ssl", "sasl"),
            key("jvm", NodeJvm.SYNTAX, "The heap, the options and further jars of the nodes' JVMs.")
                    .withSynonyms("heap", "jvm-options"),
            key("images", IMAGES, "The images for --runtime docker."),
            key(
                    "topics",
                    new ListSyntax(TopicSpec.SYNTAX, 1),
                    "The topics. The default is orders, with 2 partitions, 3 replicas and min.insync.replicas 2, unless 'properties' give other defaults."),
            key("workload", WorkloadParser.SYNTAX, "The clients, and what they do.")
                    .withSynonyms("load", "clients"),
            key("nodes", NODE_NAMES, "Names for the nodes of faults and waits, as in {slow: follower(orders-0)}.")
                    .withSynonyms("roles", "names"),
            key("faults", ScheduleReader.SYNTAX, "The faults to inject, and the waits and heals between them.")
                    .withSynonyms("schedule", "steps", "toxics"),
            key("nemesis", NemesisSpec.SYNTAX, "Random faults, in addition to 'faults'."),
            key(
                            "time-limit",
                            ScalarSyntax.DURATION,
                            "How long clients and faults run. By default, a scenario with steps ends with them.")
                    .orElse(DurationText.format(Scenario.Limits.DEFAULT_TIME))
                    .withSynonyms("duration", "time", "timeout", "length"),
            key("after-last-heal", ScalarSyntax.DURATION, "Ends the workload this long after the last heal."),
            key(
                    "recovery-limit",
                    ScalarSyntax.DURATION,
                    "How long recovery may make no progress. The default is 60s, or 6m with 'defaults: kafka'."),
            key(
                            "min-acknowledged",
                            ScalarSyntax.integer(1, Integer.MAX_VALUE),
                            "With fewer acknowledged sends, the verdict is unknown.")
                    .orElse(100),
            key("unavailable-limit", ScalarSyntax.DURATION, "Longer gaps between acknowledgements are reported.")
                    .orElse("1s"),
            key(
                    "max-unavailable",
                    ScalarSyntax.DURATION,
                    "A longer gap between acknowledgements, or a longer read delay, fails the run."),
            key(
                    "max-send-latency",
                    LATENCIES,
                    "Higher percentiles of the latency of sends fail the run, as in {p99: 500ms}."),
            key(
                    FollowerLimit.LAG.key(),
                    FollowerLimitsSyntax.LIMIT,
                    "A follower that lacks a record for longer fails the run. One duration, or by node, as in {all: 1s, slow: 10s}."),
            key(
                    FollowerLimit.OUT_OF_ISR.key(),
                    FollowerLimitsSyntax.LIMIT,
                    "A follower that is outside an ISR for longer in total fails the run; with 0s, none may leave. Also by node."),
            key(
                    FollowerLimit.CATCH_UP.key(),
                    FollowerLimitsSyntax.LIMIT,
                    "A follower that needs longer after a heal to catch up and be in the ISR fails the run. Also by node."),
            key(
                    "trace-limit-mb",
                    ScalarSyntax.integer(0, Integer.MAX_VALUE),
                    "The maximum size of the protocol trace; by default, only the free disk limits it. With 0, no trace is recorded."),
            key(
                            "allow-missing-evidence",
                            ScalarSyntax.BOOLEAN,
                            "Whether the run can be valid although evidence is missing, as when the trace ends early.")
                    .orElse(false),
            key(
                            UncheckedSettings.KEY,
                            new ListSyntax(
                                    ScalarSyntax.matching(
                                            "[^*@]+[*]?|[*]", "is not the name of a setting, or a prefix and *"),
                                    0),
                            "Settings of nodes, topics and clients that need not have an effect, such as those of a plug-in: [NAME, PREFIX.*].")
                    .withSynonyms("plugin-settings", "plug-in-settings"),
            key("seed", ScalarSyntax.integer(Long.MIN_VALUE, Long.MAX_VALUE), "The seed for all random choices.")
                    .orElse(1),
            key(
                    "require",
                    RequirementsSyntax.REQUIRE,
                    "Guarantees that must hold whatever the settings allow, as in [no-duplicates]. By default no record may be lost, and no consumer may go back; 'contract' removes that default."),
            key("contract", RequirementsSyntax.CONTRACT, "Settings that the checks assume, as in {acks: all}."),
            key("expect", ExpectedVerdict.SYNTAX, "The verdict with which a run passes.")
                    .orElse("valid"),
            key(ReproducedBug.KEY, ReproducedBug.SYNTAX, "The bug that the scenario shows with its target and seed."),
            rejected(
                    "resolve-before-running",
                    "lists what 'sunder init' could not take over; resolve each item, and delete the list"),
            option("runtime"),
            option("toxiproxy"),
            option("ready-timeout"),
            TakenFrom.KEY,
            // These occur only in a run's schedule.yaml.
            KeySyntax.internal("run", DictionarySyntax.of(ScalarSyntax.TEXT)),
            KeySyntax.internal(RecordedSchedule.STEPS, Syntax.ANY),
            KeySyntax.internal(RecordedSchedule.BOUND_NODES, Syntax.ANY),
            KeySyntax.internal("not-injected", Syntax.ANY));

    private ScenarioSyntax() {}

    /** Returns the text of the JSON Schema of scenario files. */
    public static String jsonSchema() {
        return JsonSchemaWriter.text("Sunder scenario", FILE);
    }

    /** Refuses a document with a matrix, where one scenario is needed. */
    static void requireNoMatrix(YamlValue root) {
        if (root.at(List.of(MATRIX.name())).isPresent()) {
            throw root.key(MATRIX.name())
                    .error("makes several scenarios, but one is needed here. To save a cell, give each name one value:"
                            + " sunder run " + root.source() + " --vary NAME=VALUE --print > cell.yaml");
        }
    }

    /** Returns a key that is always an error, because the setting of this name is an option of the command line. */
    private static KeySyntax option(String name) {
        return rejected(name, "is not part of a scenario; give it on the command line, as --" + name);
    }

    private static KeySyntax rejected(String name, String problem) {
        return KeySyntax.internal(name, alwaysInvalid(problem));
    }

    private static Syntax alwaysInvalid(String problem) {
        return new ScalarSyntax(
                value -> {
                    throw value.error(problem);
                },
                schema -> schema.putObject("not"));
    }
}
