package io.sunder.testkit.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.Invocation;
import io.sunder.harness.cli.Main;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.run.directory.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Points each command that writes at files of the user. */
@Tag("ci")
class WritingCommandsTest {
    /** An argument that names what is written, and a command line that must be refused. {@code ~} is the directory. */
    private static final String REFUSED = """
            import --output        | import ~a.log ~b.log -o ~a.log
            import --output        | import -o ~a.log ~b.log
            import --output        | import --acknowledged ~values.txt --read-back ~b.txt -o ~values.txt
            import --output        | import ~h.jsonl -o ~link.jsonl
            import --output        | import ~a.log -o ~run/history.jsonl.zst
            export --output        | export ~h.jsonl -o ~h.jsonl
            export --output        | export ~h.jsonl -o ~h.trace.jsonl
            export --output        | export ~run --trace -o ~run/history.jsonl.zst
            export --output        | export ~h.jsonl -o ~run/verdict.json
            explain slice --output | explain slice ~h.jsonl --anomaly lost-write -o ~link.jsonl
            explain slice --output | explain slice ~one --anomaly lost-write -o ~one/h.jsonl
            report --output        | report ~h.zip -o ~h.zip
            report --output        | report ~h.jsonl -o ~h.trace.jsonl
            report --output        | report ~h.jsonl ~server.txt -o ~server.txt
            report --output        | report ~server.txt -o ~server.txt
            report --output        | report -o ~server.txt ~h.jsonl
            report --output        | report ~h.jsonl
            report --output        | report open ~h.jsonl
            init FILE              | init ~scenario.yaml
            init FILE              | init ~new.yaml
            setup schemas DIR      | setup schemas ~
            baseline add --file    | baseline add ~h.jsonl --ticket A-1 --file ~scenario.yaml
            run --folder           | run vacuous --target target-broker --seeds 1 --budget 0s --folder ~
            run --folder           | run vacuous --target target-broker --seeds 1 --budget 0s --fresh --folder ~
            hunt --folder          | hunt --target target-broker --runtime process --budget 0s --folder ~
            shrink --folder        | shrink ~run --runtime process --budget 0s --folder ~
            shrink --folder        | shrink ~run --runtime process --budget 0s --fresh --folder ~run
            merge --folder         | merge ~shard --folder ~
            merge --folder         | merge ~shard --folder ~shard
            assess --folder        | assess ~server.properties --runtime process --folder ~
            bench history FILE     | bench history ~h.jsonl
            selftest save --folder | selftest save --folder ~
            selftest recheck --table | selftest recheck --accept --folder ~none --table ~values.txt
            """;

    /** These only add entries with new or generated names. {@code --store} has its own test. */
    private static final Set<String> ADDING =
            Set.of("--store", "--scratch", "selftest --folder", "bench hunt --folder");

    private static final Set<String> READ = Set.of(
            "--acknowledged",
            "--read-back",
            "--partial-read-back",
            "--compare",
            "--kafka-home",
            "bench compare CHECKOUT",
            "import FILE",
            "merge DIR",
            "init --from",
            "run --from",
            "crash-points --from",
            "up --from",
            "run --failed-in",
            "assess FILE",
            "assess --failure",
            "setup images --toxiproxy",
            "selftest recheck --folder");

    @TempDir
    Path directory;

    @BeforeEach
    void writeTheFilesOfAUser() throws IOException {
        String history = Files.readString(Path.of("../../histories/examples/lost-write.jsonl"));
        String log = "{\"timestamp\":1,\"name\":\"producer_send_success\",\"key\":null,\"value\":\"0\",\"offset\":0,"
                + "\"topic\":\"t\",\"partition\":0}\n";
        for (String name : List.of(
                "values.txt",
                "b.txt",
                "h.trace.jsonl",
                "h.jsonl.html",
                "scenario.yaml",
                "junit.xml",
                "latest",
                "sunder-scenario.schema.json",
                "scenarios/leader-crash.yaml",
                "runs/a/20270101T000000.000Z/sunder.log",
                "run/sunder.log")) {
            write(name, "mine\n");
        }
        write("a.log", log);
        write("b.log", log);
        write("h.jsonl", history);
        write("one/h.jsonl", history);
        write("server.txt", "[2027-01-01 00:00:00,000] INFO [Partition t-0 broker=1] Shrinking ISR from 1,2 to 1.\n");
        write("server.properties", "process.roles=broker,controller\nnode.id=1\n");
        write("run/scenario.yaml", "name: a\ntarget: target-broker\n");
        write("run/schedule.yaml", "name: a\ntarget: target-broker\nrun: {}\n");
        Files.createSymbolicLink(directory.resolve("link.jsonl"), Path.of("h.jsonl"));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(directory.resolve("h.zip")))) {
            zip.putNextEntry(new ZipEntry("h.jsonl"));
            Files.copy(directory.resolve("h.jsonl"), zip);
        }
        Invocation.of(directory, "export ~h.jsonl -o ~stored.jsonl.zst").expect(ExitCode.VALID);
        Files.move(directory.resolve("stored.jsonl.zst"), directory.resolve("run/history.jsonl.zst"));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    static Stream<String> refused() {
        return REFUSED.lines().map(line -> line.split("\\|", 2)[1].strip());
    }

    @ParameterizedTest
    @MethodSource("refused")
    void isRefusedAndChangesNothing(String command) throws IOException {
        if (command.startsWith("merge")) {
            Invocation.of(directory, "run vacuous --target target-broker --seeds 1 --budget 0s --folder ~shard")
                    .expect(ExitCode.UNKNOWN);
        }
        Map<Path, String> before = contents();

        Invocation invocation = Invocation.of(directory, command);

        invocation.expect(ExitCode.USAGE, directory.toString());
        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void aStoreKeepsWhatTheUserHasCalledLatest() throws IOException {
        Files.createSymbolicLink(Files.createDirectory(directory.resolve("a")).resolve("latest"), Path.of("gone"));
        Map<Path, String> before = contents();

        RunDirectory.create(directory, "a", Instant.now()).delete();

        assertThat(contents()).isEqualTo(before);
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                contents.put(
                        path,
                        Files.isSymbolicLink(path)
                                ? Files.readSymbolicLink(path).toString()
                                : Files.isDirectory(path) ? "" : HexFormat.of().formatHex(Files.readAllBytes(path)));
            }
        }
        return contents;
    }

    @Test
    void everyPathArgumentIsListed() {
        List<String> tested =
                REFUSED.lines().map(line -> line.split("\\|", 2)[0].strip()).toList();

        assertThat(pathArguments(Main.commandLine())
                        .filter(argument -> Stream.of(argument, argument.substring(argument.lastIndexOf(' ') + 1))
                                .noneMatch(name -> ADDING.contains(name) || READ.contains(name))))
                .containsExactlyInAnyOrderElementsOf(Set.copyOf(tested));
    }

    private static Stream<String> pathArguments(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName().replaceFirst("sunder ?", "");
        return Stream.concat(
                command.getCommandSpec().args().stream()
                        .filter(WritingCommandsTest::isPath)
                        .map(argument -> name + " "
                                + (argument instanceof OptionSpec option
                                        ? option.longestName()
                                        : argument.paramLabel())),
                command.getSubcommands().values().stream().flatMap(WritingCommandsTest::pathArguments));
    }

    private static boolean isPath(ArgSpec argument) {
        return Arrays.asList(argument.auxiliaryTypes()).contains(Path.class);
    }
}
