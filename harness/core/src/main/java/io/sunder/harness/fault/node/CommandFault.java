package io.sunder.harness.fault.node;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/**
 * Runs the user's shell commands, for faults that Sunder cannot inject itself. The witness is a command that fails
 * before the injection, succeeds after it, and fails again after the heal.
 *
 * @param node the brokers that are passed to the commands; if empty, any broker may be affected
 * @param effects the effects that the checkers take into account
 */
public record CommandFault(String command, String heal, String witness, Optional<Selector> node, List<Effect> effects)
        implements Fault {
    private static final List<Effect> EFFECTS = List.of(
            Effect.SHUTDOWN,
            Effect.CRASH,
            Effect.PAUSE,
            Effect.CONTROLLER_PARTITION,
            Effect.DATA_LOSS,
            Effect.CORRUPTION);

    /** By default, a command may restart or isolate a broker. Neither permits the loss of fully replicated records. */
    private static final List<Effect> DEFAULT_EFFECTS = List.of(Effect.SHUTDOWN, Effect.CONTROLLER_PARTITION);

    /** The keys that accompany the command. In the short form, {@code run: COMMAND}, they are in the entry itself. */
    public static final List<KeySyntax> KEYS = List.of(
            key("heal", ScalarSyntax.TEXT, "The shell command that ends the fault.")
                    .required(),
            key("witness", ScalarSyntax.TEXT, "A shell command that succeeds only while the fault is active.")
                    .required(),
            key("node", NameSyntax.NODES, "The brokers that are passed to the commands."),
            key(
                    "effects",
                    new ListSyntax(ScalarSyntax.oneOf(CommandFault::effectNames, CommandFault::effect), 0),
                    "What the command does to the brokers. The default is shutdown and controller-partition."));

    /** The kind, whose value is the long form. */
    public static final FaultKind KIND = FaultKind.of(
                    "run",
                    "runs your own commands: command, heal, witness, node, effects",
                    "{command: ./stop-broker, heal: ./start-broker, witness: ./is-down, node: 2}",
                    MappingSyntax.of(key("command", ScalarSyntax.TEXT, "The shell command that injects the fault.")
                                    .required())
                            .and(KEYS),
                    (entries, names) -> read(entries.text("command"), entries, names))
            .worded("a command of the scenario runs", "the fault of the command ends")
            .withSynonyms("command", "exec", "shell", "script")
            .excludedFromRandom("the commands must be specified");

    /** Parses the {@link #KEYS} that accompany a command. */
    public static Fault read(String command, Entries entries, ClusterNames names) {
        return new CommandFault(
                command,
                entries.text("heal"),
                entries.text("witness"),
                entries.find("node").map(names::nodes),
                entries.find("effects")
                        .map(all ->
                                all.list().stream().map(CommandFault::effect).toList())
                        .orElse(DEFAULT_EFFECTS));
    }

    private static List<String> effectNames() {
        return EFFECTS.stream().map(YamlValue::keyword).toList();
    }

    private static Effect effect(YamlValue name) {
        int index = effectNames().indexOf(name.text());
        if (index < 0) {
            throw name.notOneOf(effectNames(), "is not an effect on a broker");
        }
        return EFFECTS.get(index);
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of(
                "command", command,
                "heal", heal,
                "witness", witness,
                "node", node.map(Selector::yaml),
                "effects", effects.stream().map(YamlValue::keyword).toList());
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new CommandFault(command, heal, witness, node.map(replacement), effects);
    }

    @Override
    public Fault withoutSecrets() {
        return new CommandFault(
                SecretSettings.maskedText(command),
                SecretSettings.maskedText(heal),
                SecretSettings.maskedText(witness),
                node,
                effects);
    }

    @Override
    public Declaration declaration() {
        PossibleEffects possible = new PossibleEffects(CommandInjection.withExit(effects), List.of());
        return new Declaration(
                List.of(new Requirement.Has(Capability.HOST_PROCESSES)),
                node.map(nodes -> possible.with(new PossibleEffects.Unreachable(nodes)))
                        .orElse(possible),
                List.of(
                        new Privilege(Privilege.Kind.COMMAND, "", command),
                        new Privilege(Privilege.Kind.COMMAND, "witness", witness),
                        new Privilege(Privilege.Kind.COMMAND, "heal", heal)));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        if (!context.roles().brokers().containsAll(node.map(Selector::ids).orElse(List.of()))) {
            throw new FaultException(
                    "commands can target only brokers, and " + node.orElseThrow() + " is not a broker");
        }
        return Optional.of(new CommandInjection(context, this));
    }

    private record CommandResult(int status, String lastLine) {}

    private static final class CommandInjection extends NodeInjection {
        private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(5);
        private static final Duration WITNESS_TIMEOUT = Duration.ofSeconds(30);

        private final CommandFault fault;
        private boolean active;
        private boolean healRan;
        private Optional<String> proof = Optional.empty();

        CommandInjection(FaultContext context, CommandFault fault) {
            super(
                    context,
                    fault.node.orElseGet(() -> Selector.of(context.roles().brokers())),
                    withExit(fault.effects));
            this.fault = fault;
        }

        /** A command that terminates a node, or changes its files, does so without Sunder's help. */
        private static List<Effect> withExit(List<Effect> declared) {
            boolean mayExit = Stream.of(Effect.SHUTDOWN, Effect.CRASH, Effect.DATA_LOSS, Effect.CORRUPTION)
                    .anyMatch(declared::contains);
            return mayExit
                    ? Stream.concat(declared.stream(), Stream.of(Effect.EXIT)).toList()
                    : declared;
        }

        @Override
        public void start() {
            if (run(fault.witness, WITNESS_TIMEOUT).status == 0) {
                throw new FaultException("the witness command '" + fault.witness
                        + "' already succeeds before the injection, so it cannot show an effect");
            }
            active = true;
            require(fault.command);
        }

        @Override
        public Optional<String> witness() {
            if (active && proof.isEmpty()) {
                proof = Optional.of(run(fault.witness, WITNESS_TIMEOUT))
                        .filter(result -> result.status == 0)
                        .map(result -> "'" + fault.witness + "' failed before the injection and succeeded after it"
                                + result.lastLine);
            }
            return proof;
        }

        @Override
        public void heal() {
            // A heal that was only slow to take effect is not repeated, since it need not be idempotent.
            if (active && (!healRan || isWitnessed())) {
                require(fault.heal);
                healRan = true;
                if (!healCheck.awaitEnd(this::isWitnessed)) {
                    throw new FaultException("it is still active: the witness '" + fault.witness
                            + "' succeeds after the heal '" + fault.heal + "'; undo '" + fault.command + "' manually");
                }
            }
            active = false;
        }

        private boolean isWitnessed() {
            return run(fault.witness, WITNESS_TIMEOUT).status == 0;
        }

        private void require(String command) {
            CommandResult result = run(command, COMMAND_TIMEOUT);
            if (result.status != 0) {
                throw new FaultException("'" + command + "' exited with status " + result.status + result.lastLine);
            }
        }

        /** Uses a file for the output: a broker that the heal starts would inherit a pipe, and fail when it closes. */
        private CommandResult run(String command, Duration timeout) {
            Optional<File> output = outputFile();
            try {
                // Ctrl-C must not interrupt a heal.
                ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", "trap '' INT; " + command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.map(Redirect::to).orElse(Redirect.DISCARD));
                fault.node.ifPresent(selector -> exportBrokers(selector.ids(), shell.environment()));
                int status = await(shell.start(), command, timeout);
                return new CommandResult(
                        status, output.flatMap(CommandInjection::lastLine).orElse(""));
            } catch (IOException e) {
                throw new FaultException("'" + command + "' cannot be run: " + IoReason.of(e));
            } finally {
                output.ifPresent(FileUtils::deleteQuietly);
            }
        }

        /** Returns empty if the temporary directory is full or gone. A heal must run even then. */
        private static Optional<File> outputFile() {
            try {
                return Optional.of(
                        Files.createTempFile("sunder-command", ".log").toFile());
            } catch (IOException e) {
                return Optional.empty();
            }
        }

        private static Optional<String> lastLine(File output) {
            try {
                return new String(Files.readAllBytes(output.toPath()), StandardCharsets.UTF_8)
                        .strip()
                        .lines()
                        .reduce((before, last) -> last)
                        .map(line -> ": " + line.substring(0, Math.min(200, line.length())));
            } catch (IOException e) {
                return Optional.empty();
            }
        }

        private void exportBrokers(List<Integer> brokers, Map<String, String> environment) {
            environment.put(
                    "SUNDER_BROKER_ID",
                    brokers.stream()
                            .map(id -> cluster.nativeIds().get(id - 1).toString())
                            .collect(Collectors.joining(" ")));
            environment.put(
                    "SUNDER_BROKER_HOST",
                    brokers.stream()
                            .map(id -> cluster.directAddress(id).getHostString())
                            .collect(Collectors.joining(" ")));
        }

        /** Ignores interrupts: if injection overlapped with healing, the fault would stay active. */
        private static int await(Process shell, String command, Duration timeout) throws IOException {
            shell.getOutputStream().close();
            if (shell.onExit()
                    .completeOnTimeout(shell, timeout.toSeconds(), TimeUnit.SECONDS)
                    .join()
                    .isAlive()) {
                shell.descendants().forEach(ProcessHandle::destroyForcibly);
                shell.destroyForcibly();
                throw new FaultException(
                        "'" + command + "' did not exit within " + timeout.toSeconds() + " s, and was killed");
            }
            return shell.exitValue();
        }
    }
}
