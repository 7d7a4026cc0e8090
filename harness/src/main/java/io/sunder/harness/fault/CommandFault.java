package io.sunder.harness.fault;

import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Shell commands of the user's, for what Sunder can't do itself. Its witness: a command that failed before the strike succeeds.
 *
 * @param node whom the commands are told of; without it any broker may be affected
 * @param does what the checks may excuse for it
 */
public record CommandFault(String command, String heal, String witness, Optional<Selector> node, List<Effect> does)
        implements Fault {
    static final FaultKind KIND = FaultKind.of(
                    "run",
                    "runs your own commands: command, heal, witness, node, does",
                    "{command: ./stop-broker, heal: ./start-broker, witness: ./is-down, node: 2}",
                    CommandFault::read)
            .notAtRandom("only its author knows the commands");

    /** Those that stand beside {@code run: COMMAND} in the short form. */
    public static final Set<String> KEYS = Set.of("heal", "witness", "node", "does");

    private static final List<Effect> EFFECTS =
            List.of(Effect.SHUTS_DOWN, Effect.ENDS, Effect.STILLS, Effect.DEAFENS, Effect.TAKES, Effect.DAMAGES);

    /** A command may have restarted a broker or cut it off. Neither excuses the loss of what all replicas had. */
    private static final List<Effect> UNTOLD = List.of(Effect.SHUTS_DOWN, Effect.DEAFENS);

    private static Fault read(YamlValue value, ClusterNames names) {
        boolean isShort = value.map().containsKey("run");
        Entries entries =
                isShort ? new Entries(value, value.map()) : value.entries("command", "heal", "witness", "node", "does");
        return new CommandFault(
                entries.required(isShort ? "run" : "command").text(),
                entries.required("heal").text(),
                entries.required("witness").text(),
                entries.find("node").map(names::nodes),
                entries.find("does")
                        .map(all -> all.list().stream()
                                .map(word -> word.oneOf(EFFECTS, "is nothing that is done to a broker"))
                                .toList())
                        .orElse(UNTOLD));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("command", command);
        value.put("heal", heal);
        value.put("witness", witness);
        node.ifPresent(whom -> value.put("node", whom.yaml()));
        value.put("does", does.stream().map(YamlValue::word).toList());
        return value;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new CommandFault(command, heal, witness, node.map(replacement), does);
    }

    @Override
    public Optional<Selector> takesAway() {
        return node;
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        if (!context.roles().brokers().containsAll(node.map(Selector::ids).orElse(List.of()))) {
            throw new FaultException("commands are told of brokers only, and " + node.orElseThrow() + " is none");
        }
        return Optional.of(new Commanding(context, this));
    }

    private record CommandEnd(int status, String lastLine) {}

    private static final class Commanding extends NodeInjection {
        private static final Duration LIMIT = Duration.ofMinutes(5);
        private static final Duration WITNESS_LIMIT = Duration.ofSeconds(30);

        private final CommandFault fault;
        private boolean on;
        private Optional<String> proof = Optional.empty();

        Commanding(FaultContext context, CommandFault fault) {
            super(
                    context,
                    fault.node.orElseGet(() -> Selector.of(context.roles().brokers())));
            this.fault = fault;
        }

        @Override
        public FaultEffects does() {
            return fault.does.stream().map(effect -> effect.on(affected)).reduce(FaultEffects.NONE, FaultEffects::and);
        }

        @Override
        public void begin() {
            if (run(fault.witness, WITNESS_LIMIT).status == 0) {
                throw new FaultException(
                        "its witness '" + fault.witness + "' succeeds without it, and so would prove nothing");
            }
            on = true;
            require(fault.command);
        }

        @Override
        public Optional<String> witness() {
            if (on && proof.isEmpty()) {
                proof = Optional.of(run(fault.witness, WITNESS_LIMIT))
                        .filter(end -> end.status == 0)
                        .map(end -> "'" + fault.witness + "' failed before, and succeeded then" + end.lastLine);
            }
            return proof;
        }

        @Override
        public void heal() {
            if (on) {
                require(fault.heal);
                on = false;
            }
        }

        private void require(String command) {
            CommandEnd end = run(command, LIMIT);
            if (end.status != 0) {
                throw new FaultException("'" + command + "' ended with status " + end.status + end.lastLine);
            }
        }

        /** Its output goes to a file: a broker that a heal starts would keep a pipe open, and break when it is closed. */
        private CommandEnd run(String command, Duration limit) {
            try {
                Path output = Files.createTempFile("sunder-command", ".log");
                try {
                    // Ctrl-C must not end a heal.
                    ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", "trap '' INT; " + command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile());
                    fault.node.ifPresent(whom -> tell(whom.ids(), shell.environment()));
                    int status = await(shell.start(), command, limit);
                    return new CommandEnd(
                            status,
                            new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                                    .strip()
                                    .lines()
                                    .reduce((before, last) -> last)
                                    .map(line -> ": " + line.substring(0, Math.min(200, line.length())))
                                    .orElse(""));
                } finally {
                    Files.delete(output);
                }
            } catch (IOException e) {
                throw new FaultException("'" + command + "' can't be run: " + IoReason.of(e));
            }
        }

        private void tell(List<Integer> brokers, Map<String, String> environment) {
            environment.put(
                    "SUNDER_BROKER_ID",
                    brokers.stream()
                            .map(id -> cluster.ownIds().get(id - 1).toString())
                            .collect(Collectors.joining(" ")));
            environment.put(
                    "SUNDER_BROKER_HOST",
                    brokers.stream()
                            .map(id -> cluster.directAddress(id).getHostString())
                            .collect(Collectors.joining(" ")));
        }

        /** Deaf to interrupts: a strike that went on beside its heal would leave the cluster struck. */
        private static int await(Process shell, String command, Duration limit) throws IOException {
            shell.getOutputStream().close();
            if (shell.onExit()
                    .completeOnTimeout(shell, limit.toSeconds(), TimeUnit.SECONDS)
                    .join()
                    .isAlive()) {
                shell.descendants().forEach(ProcessHandle::destroyForcibly);
                shell.destroyForcibly();
                throw new FaultException(
                        "'" + command + "' did not end within " + limit.toSeconds() + " s, and was killed");
            }
            return shell.exitValue();
        }
    }
}
