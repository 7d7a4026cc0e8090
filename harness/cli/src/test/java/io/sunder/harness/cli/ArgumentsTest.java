package io.sunder.harness.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests commands and arguments that do not start a cluster. */
@ResourceLock(Resources.SYSTEM_OUT)
class ArgumentsTest {
    @TempDir
    private Path folder;

    private record Ended(int exitCode, String output) {}

    private static Ended sunder(String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        try (PrintStream captured = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
            System.setOut(captured);
            System.setErr(captured);
            return new Ended(Main.execute(arguments), bytes.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            run nope                              | no such file, and no scenario of that name; 'sunder list scenarios --all' shows all
            run quikstart                         | no such file, and no scenario of that name; did you mean 'quickstart'? 'sunder list scenarios --all' shows all
            run --brokers 2                       | replication factor 3 needs as many brokers; there are 2
            run --log-level debug                 | --log-level needs --runtime simulation
            run --debugger 5005                   | --debugger needs --runtime simulation
            run --brokers 0                       | --brokers: scenario.brokers: 0 is out of range
            run --brokers two                     | 'two' is not an integer
            run --rate -1                         | --rate: scenario.workload.rate: -1 is out of range
            run --seed x                          | 'x' is not an integer
            run --seed 99999999999999999999       | '99999999999999999999' is out of range
            run --time-limit 5                    | '5' is not a duration such as 500ms, 45s or 1m30s
            run common-faults --time-limit 30s    | --time-limit: does not fit the scenario
            run --target foo                      | unknown target 'foo'; expected kafka, kafka:VERSION
            run --target kafka --kafka-home /x    | cannot be combined with --kafka-home
            run --kafka-home /nowhere             | /nowhere is not a Kafka home
            run --defect nope                     | no defect 'nope'; 'sunder list defects' shows all
            run --target kafka --defect KIP-101   | --defect needs --target target-broker
            run --kafka-home /x --defect KIP-101  | --defect needs --target target-broker
            run --nemesis boom                    | 'boom' is not a kind of random faults; known: kill, stop, pause
            run --nemesis-interval 3s             | --nemesis-interval: scenario.nemesis: the key 'kinds' is missing
            run --nemesis kill --time-limit 4s    | random faults need a time limit of more than 4s, not 4s
            run --nemesis kill --nemesis-interval 3ms | must be at least 100 ms
            campaign quickstart                   | did you mean 'sunder run'?
            run --property listeners=x            | the property listeners cannot be set
            run --property ssl.key.password=[hidden] | ssl.key.password (--property ssl.key.password=VALUE
            run --property foo                    | is not of the form NAME=VALUE
            run --toxiproxy abc                   | is not an executable toxiproxy-server
            run --runtime process --toxiproxy container | --toxiproxy container: requires nodes in containers
            run --runtime docker --toxiproxy 127.0.0.1:8474 | which containers cannot reach
            run --runtime podman                  | Invalid value for option '--runtime'
            run --runtime docker --image zoo=x    | unknown image key 'zoo'; kafka=IMAGE, target-broker=IMAGE or toxiproxy=IMAGE was expected
            setup images --toxiproxy /nowhere     | is not an executable file
            check                                 | no history given
            import x.log -o x.csv.gz              | x.csv.gz: this command writes JSON Lines, not csv
            explain slice x.jsonl --event 1 -o x.edn | x.edn: this command writes JSON Lines, not edn
            check /nowhere.jsonl                  | /nowhere.jsonl: there is no such file
            explain /nowhere.jsonl --event 1      | /nowhere.jsonl: there is no such file
            explain x.jsonl --offset 3            | --offset needs --partition
            explain x.jsonl --event 1 --value 2   | give at most one of
            explain x.jsonl --event -1            | an event's index must not be negative
            explain slice /nowhere.jsonl --event 1 | /nowhere.jsonl: there is no such file
            explain slice x.jsonl                 | select the finding with exactly one of
            explain slice x.jsonl --anomaly lost  | unknown guarantee or anomaly 'lost'
            explain slice ../../histories/examples/lost-write.jsonl --anomaly lost-write -o /nowhere/x.jsonl | there is no directory /nowhere
            explain slice x.jsonl --anomaly lost-write:0 | does not select a finding
            replay nothing                        | nothing: no such run: neither a directory with a schedule.yaml nor the name of a run in store
            replay nothing --target kafka --image kafka=fixed:2 | to replay on one image, omit --target
            replay nothing --times 0              | --times must be at least 1, not 0
            shrink nothing                        | nothing: no such run: neither a directory with a schedule.yaml nor the name of a run in store
            shrink nothing --times 0              | --times must be at least 1, not 0
            run --nemesis kil                     | did you mean 'kill'?
            run --defect KIP-102                  | did you mean 'KIP-101'?
            run --target kafak:4.3.1              | did you mean 'kafka'?
            run quikstart --seeds 1               | did you mean 'quickstart'?
            explain slice x.jsonl --anomaly lost-writes | did you mean 'lost-write'?
            list scenario                         | did you mean 'scenarios'?
            run --print --brokers 2               | replication factor 3 needs as many brokers
            run --target kafka:3.2.3              | Sunder needs Kafka 3.3 or later
            run quickstart --seeds 1 --target kafka:3.2.3 | Sunder needs Kafka 3.3 or later
            list everything                       | 'everything' cannot be listed
            check a.jsonl client java             | 'client' is a subcommand and must directly follow 'check'
            report --store elsewhere open         | 'open' is a subcommand and must directly follow 'report'
            runn                                  | did you mean 'sunder run'?
            opne latest                           | did you mean 'sunder report open'?
            run --sead 3                          | --seed
            frobnicate                            | try: sunder --help
            """)
    void rejectsInvalidArgumentsWithOneLine(String arguments, String expected) {
        Ended ended = sunder(arguments.split(" "));

        assertEquals(ExitCode.USAGE, ended.exitCode(), ended.output());
        assertTrue(ended.output().contains(expected), ended.output());
        assertFalse(ended.output().contains("\tat "), ended.output());
    }

    @ParameterizedTest
    @CsvSource({
        "--help",
        "run --help",
        "check --help",
        "explain --help",
        "help explain dump",
        "--debug help explain dump",
        "explain slice --help",
        "report open --help",
        "setup images --help",
        "replay --help",
        "shrink --help",
        "list --help",
        "doctor --help",
        "import --help",
        "export --help"
    })
    void printsHelp(String arguments) {
        Ended ended = sunder(arguments.split(" "));

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertTrue(ended.output().contains("Usage: sunder"), ended.output());
    }

    @Test
    void checksTheOtherFilesThoughOneCannotBeRead() throws java.io.IOException {
        Path torn = Files.writeString(folder.resolve("torn.jsonl"), "{bad\n{}\n");
        Path empty = Files.writeString(folder.resolve("empty.jsonl"), "");

        Ended ended = sunder("check", torn.toString(), empty.toString());

        assertEquals(ExitCode.USAGE, ended.exitCode(), ended.output());
        assertTrue(ended.output().contains("torn.jsonl, line 1"), ended.output());
        assertTrue(ended.output().contains("history   empty.jsonl"), ended.output());
    }

    @Test
    void printsAScenarioToStartFrom() {
        Ended ended = sunder("run", "unclean-election", "--print");

        assertEquals(ExitCode.VALID, ended.exitCode());
        assertEquals(
                "unclean-election",
                ScenarioFile.parse("printed", ended.output()).name());
    }

    @ParameterizedTest
    @CsvSource({"run --print", "run --store ~store", "run quickstart --seeds 1 --folder ~store", "up --store ~store"})
    void everyCommandRefusesAnEngineThatDoesNotFitTheRuntime(String command) {
        Invocation.of(folder, command + " --runtime process --toxiproxy container")
                .expect(ExitCode.USAGE, "--toxiproxy container: requires nodes in containers");

        assertFalse(Files.exists(folder.resolve("store")));
    }

    @Test
    void faultsOnFramesRunWithToxiproxy() {
        Invocation.of(folder, "run alter-partition-held --runtime docker --toxiproxy container --print")
                .expect(ExitCode.VALID, "name: alter-partition-held");
    }

    @Test
    void aPrintedScheduleOmitsTheSettingsOfItsRun() throws java.io.IOException {
        Files.writeString(folder.resolve("schedule.yaml"), "name: s\nrun: {runtime: docker, toxiproxy: container}\n");

        Invocation printed = Invocation.of(folder, "run ~schedule.yaml --toxiproxy embedded --print");

        printed.expect(ExitCode.VALID, "name: s");
        assertFalse(printed.output().contains("container"), printed.output());
    }

    @Test
    void anAnomalyInPlaceOfARunIsExplainedInTheLatestRun() throws java.io.IOException {
        Path history = RunDirectory.create(folder, "s", Instant.EPOCH).history();
        Files.copy(Path.of("../../histories/examples/lost-write.jsonl"), history);

        Invocation.of(folder, "explain lost-write --store ~").expect(ExitCode.VALID, "value 317");
        Invocation.of(folder, "explain no-run --store ~").expect(ExitCode.USAGE, "no-run: there is no such file");
    }

    @Test
    void explainsAndSlices() {
        String lost = "../../histories/examples/lost-write.jsonl";
        Path slice = folder.resolve("slice.jsonl.gz");

        Ended explained = sunder("explain", lost, "--value", "317");
        Ended sliced = sunder("explain", "slice", lost, "--event", "16", "-o", slice.toString());
        Ended checked = sunder("check", slice.toString());

        assertEquals(ExitCode.VALID, explained.exitCode(), explained.output());
        assertTrue(explained.output().contains("orders-0 offset 1: value 317"), explained.output());
        assertEquals(explained, sunder("explain", lost));
        assertEquals(explained, sunder("explain", lost, "--partition", "orders-0", "--anomaly", "lost-write"));
        assertEquals(ExitCode.VALID, sliced.exitCode(), sliced.output());
        assertTrue(sliced.output().contains("shows lost-write of orders-0 at offset 1"), sliced.output());
        assertEquals(ExitCode.INVALID, checked.exitCode(), checked.output());
        assertEquals(ExitCode.USAGE, sunder("explain", lost, "--value", "99").exitCode());
        assertEquals(
                ExitCode.USAGE, sunder("explain", "slice", lost, "--event", "5").exitCode());
    }

    @Test
    void listsEverythingThereIs() {
        Ended ended = sunder("list");

        assertEquals(ExitCode.VALID, ended.exitCode());
        for (String word :
                new String[] {"quickstart", "blackhole", "log", "lost-write", "kafka[:VERSION]", "RP-3003"}) {
            assertTrue(ended.output().contains(word), ended.output());
        }
    }

    @Test
    void printsTheScenarioWithOptionsApplied() {
        Scenario printed = ScenarioFile.parse(
                "printed",
                sunder("run", "common-faults", "--print", "--seed=7", "--target=kafka:4.3.1", "--time-limit=35s")
                        .output());

        assertEquals(7, printed.seed());
        assertEquals(5, printed.faults().size());
        assertEquals(35, printed.limits().time().toSeconds());
        assertEquals("kafka:4.3.1", printed.target().toString());
        assertTrue(sunder("run", "defect-kip-101", "--print").output().contains("\n# "), "comments stay");
    }

    @ParameterizedTest
    @CsvSource({
        "check client --help, --debug check client --help",
        "check client --help, check --debug client --help",
        "explain dump --help, help explain dump"
    })
    void debugAndHelpWorkWithNestedCommands(String plain, String other) {
        Ended ended = sunder(plain.split(" "));

        assertEquals(ExitCode.VALID, ended.exitCode(), ended.output());
        assertEquals(ended, sunder(other.split(" ")));
    }

    @Test
    void checksEveryScenarioEvenIfOneIsInvalid() throws IOException {
        Path node = Files.writeString(folder.resolve("node.yaml"), "{name: a, faults: [{at: 1s, kill: 7}]}");
        Path target = Files.writeString(folder.resolve("target.yaml"), "{name: b, target: kafak}");

        Ended ended = sunder("run", "--dry-run", node.toString(), target.toString(), "quickstart");

        assertEquals(ExitCode.USAGE, ended.exitCode(), ended.output());
        for (String expected : List.of("node.yaml:1:", "there is no node 7", "unknown target", "quickstart: ok")) {
            assertTrue(ended.output().contains(expected), ended.output());
        }
        assertEquals(ExitCode.VALID, sunder("run", "--dry-run", "quickstart").exitCode());
    }
}
