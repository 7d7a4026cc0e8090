import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Five real controllers lose an acknowledged metadata change, because one of them computes majorities from a stale voter set. See
 * docs/kraft-voters-lost.md. The argument is the number of uncommitted records that the first leader appends; 0 is the control.
 */
public class LostMetadata {
    record Controller(int id, int port, Uuid directory) {
        String address() {
            return "127.0.0.1:" + port;
        }
    }

    static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    static final String SETTING = "log.retention.ms";
    static final Map<Integer, Process> PROCESSES = new TreeMap<>();

    public static void main(String[] args) throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> PROCESSES.values().forEach(Process::destroyForcibly)));
        List<Controller> all = start(Files.createTempDirectory("controllers"));
        retry(all, admin -> set(admin, "1000"));
        int leader = awaitQuorum(all, info -> info.observers().size() == 2).leaderId();
        List<Controller> rest = new ArrayList<>(all);
        Controller stale = rest.remove(leader - 101);

        signal("STOP", rest);
        Thread.sleep(700); // let pending fetch requests complete
        writeUncommitted(stale, Integer.parseInt(args[0]));
        signal("STOP", List.of(stale));
        signal("CONT", rest);
        for (Controller voter : all.subList(3, 5)) {
            var endpoint = Set.of(new RaftVoterEndpoint("CONTROLLER", "127.0.0.1", voter.port()));
            retry(
                    rest,
                    admin -> admin.addRaftVoter(voter.id(), voter.directory(), endpoint)
                            .all());
        }
        signal("CONT", List.of(stale));
        printQuorum(
                all,
                awaitQuorum(
                        rest,
                        info -> info.voters().stream()
                                .allMatch(voter -> voter.logEndOffset() >= info.highWatermark())));

        List<Controller> minority = List.of(stale, rest.get(0));
        List<Controller> majority = rest.subList(1, 4);
        signal("STOP", majority);
        try {
            retry(minority, admin -> set(admin, "2000"));
            System.out.println(ids(minority) + " acknowledge " + SETTING + "=2000");
            printQuorum(minority, awaitQuorum(minority, any -> true));
        } catch (IllegalStateException e) {
            System.out.println(ids(minority) + " did not respond");
        }

        signal("STOP", minority);
        signal("CONT", majority);
        printQuorum(majority, awaitQuorum(majority, any -> true));
        signal("CONT", minority);
        Thread.sleep(10_000);
        var read = retry(
                majority, admin -> admin.describeConfigs(List.of(ALL_BROKERS)).all());
        System.out.println("final value: " + SETTING + "="
                + read.get(ALL_BROKERS).get(SETTING).value());
        PROCESSES.forEach((id, process) -> System.out.print(process.isAlive() ? "" : id + " exited unexpectedly\n"));
        System.exit(0);
    }

    /** Starts three voters and two observers. */
    static List<Controller> start(Path directory) throws IOException {
        System.out.println("logs: " + directory);
        List<Controller> all = new ArrayList<>();
        for (int id = 101; id <= 105; id++) {
            try (ServerSocket free = new ServerSocket(0)) {
                all.add(new Controller(id, free.getLocalPort(), Uuid.randomUuid()));
            }
        }
        String voters = all.stream()
                .limit(3)
                .map(node -> node.id() + "@" + node.address() + ":" + node.directory())
                .collect(Collectors.joining(","));
        String cluster = Uuid.randomUuid().toString();
        for (Controller node : all) {
            Path data = directory.resolve("data-" + node.id());
            Path settings = Files.writeString(directory.resolve(node.id() + ".properties"), """
                    process.roles=controller
                    node.id=%d
                    listeners=CONTROLLER://%s
                    controller.listener.names=CONTROLLER
                    controller.quorum.bootstrap.servers=%s
                    log.dirs=%s
                    controller.quorum.fetch.timeout.ms=5000
                    """.formatted(
                            node.id(), node.address(), addresses(all.subList(0, 3)), data));
            String role = node.id() <= 103 ? "--initial-controllers=" + voters : "--no-initial-controllers";
            StorageTool.execute(
                    new String[] {"format", "--config", settings.toString(), "--cluster-id=" + cluster, role},
                    new PrintStream(OutputStream.nullOutputStream()));
            Path meta = data.resolve("meta.properties");
            Files.writeString(
                    meta, Files.readString(meta).replaceFirst("directory.id=.*", "directory.id=" + node.directory()));
            PROCESSES.put(
                    node.id(),
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-Xmx256m",
                                    "-XX:TieredStopAtLevel=1",
                                    "-XX:+UseSerialGC",
                                    "-Dlog4j2.level=INFO",
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    "kafka.Kafka",
                                    settings.toString())
                            .redirectErrorStream(true)
                            .redirectOutput(directory.resolve(node.id() + ".log").toFile())
                            .start());
        }
        return all;
    }

    /** Alters the configs of {@code records} groups, and waits until the leader has appended the changes. */
    static void writeUncommitted(Controller leader, int records) throws InterruptedException {
        var change =
                new AlterConfigOp(new ConfigEntry("consumer.session.timeout.ms", "50000"), AlterConfigOp.OpType.SET);
        Admin writer = admin(List.of(leader));
        writer.incrementalAlterConfigs(IntStream.range(0, records)
                .boxed()
                .collect(Collectors.toMap(
                        group -> new ConfigResource(ConfigResource.Type.GROUP, "group" + group),
                        group -> List.of(change))));
        awaitQuorum(
                List.of(leader),
                info -> info.voters().stream()
                        .anyMatch(voter -> voter.logEndOffset() >= info.highWatermark() + records));
        writer.close(Duration.ZERO);
    }

    static Future<Void> set(Admin admin, String value) {
        var change = new AlterConfigOp(new ConfigEntry(SETTING, value), AlterConfigOp.OpType.SET);
        return admin.incrementalAlterConfigs(Map.of(ALL_BROKERS, List.of(change)))
                .all();
    }

    static QuorumInfo awaitQuorum(List<Controller> controllers, Predicate<QuorumInfo> condition) throws InterruptedException {
        return retry(
                controllers,
                admin -> admin.describeMetadataQuorum()
                        .quorumInfo()
                        .thenApply(info -> Optional.of(info).filter(condition).orElseThrow()));
    }

    /** Retries a request to the given controllers until it succeeds, for at most 40 s. */
    static <T> T retry(List<Controller> controllers, Function<Admin, Future<T>> request) throws InterruptedException {
        long deadline = System.nanoTime() + Duration.ofSeconds(40).toNanos();
        while (true) {
            try (Admin admin = admin(controllers)) {
                return request.apply(admin).get();
            } catch (ExecutionException e) {
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException(e);
                }
                Thread.sleep(200);
            }
        }
    }

    static Admin admin(List<Controller> controllers) {
        return Admin.create(Map.of(
                "bootstrap.controllers", addresses(controllers), "request.timeout.ms", 4000, "default.api.timeout.ms", 4000));
    }

    static void signal(String name, List<Controller> to) throws IOException, InterruptedException {
        String pids =
                to.stream().map(node -> " " + PROCESSES.get(node.id()).pid()).collect(Collectors.joining());
        new ProcessBuilder("sh", "-c", "kill -" + name + pids).start().waitFor();
    }

    static String addresses(List<Controller> of) {
        return of.stream().map(Controller::address).collect(Collectors.joining(","));
    }

    static List<Integer> ids(List<Controller> of) {
        return of.stream().map(Controller::id).sorted().toList();
    }

    static void printQuorum(List<Controller> running, QuorumInfo info) {
        System.out.println(ids(running) + " running: leader " + info.leaderId() + ", epoch " + info.leaderEpoch()
                + ", voters "
                + info.voters().stream()
                        .map(QuorumInfo.ReplicaState::replicaId)
                        .sorted()
                        .toList());
    }
}
