package io.sunder.harness.cli.setup;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.harness.extension.Extension;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioSyntax;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder init}: writes a commented scenario, and beside it the JSON Schema that it refers to. */
@Command(
        name = "init",
        description = {
            "Writes a commented scenario to start from.",
            "Beside it, it writes a JSON Schema with which editors complete and validate the scenario, also offline.",
            ""
        },
        footer = {
            "",
            "Exit code: 2 if the scenario lacks a part of the files of --from that can lose data. It is written, but",
            "does not run until you have resolved the list at its top.",
            "",
            "Examples:",
            "  sunder init scenarios/leader-killed.yaml",
            "  sunder init billing.yaml --application",
            "  sunder init mine.yaml --from compose.yaml producer.properties"
        })
public final class InitCommand implements Callable<Integer> {
    private static final String TEMPLATE = """
            # Check this file with 'sunder run --dry-run FILE', and run it with 'sunder run FILE'.
            name: '%s'
            about: A follower stops receiving records, and then its leader is killed.

            # The system under test: kafka, kafka:VERSION, target-broker (built in) or a target file.
            target: kafka
            brokers: 3

            # Sunder shortens Kafka's timeouts, so that faults take effect within seconds.
            # 'kafka' keeps Kafka's own; the faults must then be longer.
            defaults: sunder

            # Broker settings.
            properties:
              num.replica.fetchers: 1

            topics:
              - name: orders
                partitions: 2
                replication-factor: 3
                config: {min.insync.replicas: 2}

            # The clients. 'sunder list workloads' shows the other workloads, such as txn and group.
            # The workload 'application' tests your own Kafka application.
            workload:
              name: log
              rate: 200
              producer: {acks: all}

            # A lost write, or a consumer that goes back, fails the run, even if the settings allow it. To require more:
            # require: [no-duplicates, order]

            # Each name stands for the broker that has its role when the name is first used.
            nodes:
              old: leader(orders-0)
              slow: follower(orders-0)

            # The steps, in order. 'sunder list faults' shows all kinds of fault. One without 'for' lasts until a step
            # heals it. After the last step, everything is healed and the workload ends.
            faults:
              - wait: {acked: 200}
              # A follower connects to its leader, so the records travel in the responses.
              - blackhole: {from: slow, to: old, direction: response}
              - wait: {out-of-isr: slow}
              - kill: old
              - wait: 4s
              - heal: all
              - wait: 5s

            # To add random faults, which are drawn from the seed, until the time limit:
            # time-limit: 1m30s
            # nemesis: {kinds: [kill, pause, link], interval: 5s}
            """;

    private static final String APPLICATION_TEMPLATE = """
            # Find its unsafe crash points with 'sunder crash-points FILE --trust'. 'sunder run FILE' injects the faults below.
            name: '%s'
            about: Every order becomes an invoice, wherever the application crashes.
            brokers: 1
            workload:
              name: application
              # Your program, unchanged. It finds Kafka in $KAFKA_BOOTSTRAP_SERVERS.
              command: java -jar target/billing.jar
              # Sunder writes numbered records to this topic.
              reads: orders
              input: {key: "user-{key}", value: '{"id": {id}, "amount": {random}}'}
              rate: 20
              # It then looks for each number in the results. For a database, 'results' is a command that lists them.
              writes: invoices
              id: $.order
              # With exactly-once, a duplicate is a violation too.
              guarantee: at-least-once
            time-limit: 1m
            after-last-heal: 2s
            min-acknowledged: 20
            faults:
              - {at: 2s, kill: instance(1), restart-after: 1s}
            """;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The new file (default: ${DEFAULT-VALUE}).")
    private Path file = Path.of("my-scenario.yaml");

    @Option(
            names = "--from",
            arity = "1..*",
            paramLabel = "FILE",
            description =
                    "Take the cluster, topics and clients from these files, as 'sunder assess' does, and kill a leader.")
    private List<Path> configuration = new ArrayList<>();

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            description = "With --from, the release, such as kafka:4.1.1, instead of the one in the files.")
    private Optional<String> target = Optional.empty();

    @Option(names = "--application", description = "Write a scenario that tests your own Kafka application.")
    private boolean application;

    /**
     * The YAML of a new scenario.
     *
     * @param untested the parts of the user's files that it lacks; if there are any, it must be edited before it runs
     */
    public record Draft(String text, List<String> untested) {}

    /** The extension that reads the configuration of a cluster. */
    public interface Importer extends Extension {
        /**
         * Returns a scenario in which a leader crashes, or throws a {@link ScenarioException} if the files
         * are unusable.
         *
         * @param target the release, instead of the one in the files
         */
        Draft scenario(String name, List<Path> files, Optional<String> target);
    }

    @Override
    public Integer call() {
        if (application && !configuration.isEmpty()) {
            throw new UsageException("--application cannot be combined with --from");
        }
        if (target.isPresent() && configuration.isEmpty()) {
            throw new UsageException("--target needs --from; otherwise, edit 'target' in the new file");
        }
        if (!file.toString().matches(".*\\.ya?ml")) {
            throw new UsageException("the name of a file that ends in .yaml was expected, not '" + file + "'");
        }
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new UsageException(file + " already exists; name a new file");
        }
        SchemasCommand.requireOwn(file.resolveSibling(SchemasCommand.SCENARIO));
        if (application) {
            BundledExtensions.require(Term.OPTION, "--application");
        }
        String template = application ? APPLICATION_TEMPLATE : TEMPLATE;
        Draft draft = configuration.isEmpty()
                ? new Draft(template.formatted(name()), List.of())
                : Extensions.required(Importer.class, Term.OPTION, "--from").scenario(name(), configuration, target);
        try {
            Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        } catch (IOException e) {
            throw new UsageException("cannot create the directory of " + file + ": " + IoReason.of(e));
        }
        String modeline = SchemasCommand.MODELINE + SchemasCommand.SCENARIO + "\n";
        SchemasCommand.write(file, modeline + draft.text());
        SchemasCommand.write(file.resolveSibling(SchemasCommand.SCENARIO), ScenarioSyntax.jsonSchema());
        if (!draft.untested().isEmpty()) {
            draft.untested().forEach(item -> System.out.println("untested: " + item));
            System.out.println("next: resolve the list at the top of " + file + ", which does not run until then");
            return ExitCode.UNKNOWN;
        }
        System.out.println(
                application
                        ? "next: set its command and topics, then "
                                + NextCommands.command("crash-points " + NextCommands.word(file) + " --trust")
                        : "next: " + NextCommands.command("run " + NextCommands.word(file)));
        return ExitCode.VALID;
    }

    /** Returns the name of the file if a scenario may have it. */
    private String name() {
        String name = String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "");
        return ScenarioFile.isValidName(name) ? name : "my-scenario";
    }
}
