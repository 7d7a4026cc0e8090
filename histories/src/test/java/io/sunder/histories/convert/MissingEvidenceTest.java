package io.sunder.histories.convert;

import static io.sunder.histories.convert.DumpText.dump;
import static io.sunder.histories.convert.ImportRun.console;
import static io.sunder.histories.convert.ImportRun.kcat;
import static io.sunder.histories.convert.ImportRun.producer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.Histories;
import io.sunder.histories.check.MultiPassCheck;
import io.sunder.histories.explain.FindingChoice;
import io.sunder.histories.explain.Slicer;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The waiver, strict names, and what missing evidence must not cause. */
class MissingEvidenceTest {
    private static final Requirements WAIVED = Requirements.DEFAULT.allowingMissingEvidence(true);
    private static final String TORN = "{\"index\":99,\"ti";

    @TempDir
    Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("history.jsonl"), text.replace('\'', '"'));
    }

    private Path torn(String example) throws IOException {
        return Files.writeString(folder.resolve(example), Files.readString(Path.of("examples", example)) + TORN);
    }

    @Test
    void theWaiverIsNamedAndThenShown() throws Exception {
        Path history = torn("timeouts.jsonl");
        assertThat(Histories.check(history).unknownMessages())
                .singleElement()
                .asString()
                .contains("--" + Requirements.WAIVER);

        Verdict waived = Histories.check(history, WAIVED);
        assertThat(waived.outcome()).isEqualTo(Outcome.VALID);
        assertThat(waived.guarantees().headline()).endsWith(Guarantees.WAIVED);
        assertThat(waived.toJson()).contains("\"waived\":[");
        assertThat(MultiPassCheck.check(HistorySource.of(history).requiring(WAIVED), 10, folder, 1, pass -> {})
                        .toJson())
                .isEqualTo(waived.toJson());
        assertThat(Histories.check(Path.of("examples", "timeouts.jsonl"), WAIVED)
                        .guarantees()
                        .headline())
                .doesNotContain(Guarantees.WAIVED);
    }

    @Test
    void theWaiverHidesNothingElse() throws IOException {
        assertThat(Histories.check(torn("lost-write.jsonl"), WAIVED).outcome()).isEqualTo(Outcome.INVALID);
        assertThat(Histories.check(torn("incomplete-final-read.jsonl"), WAIVED).outcome())
                .isEqualTo(Outcome.UNKNOWN);
        assertThat(Histories.check(torn("timeouts.jsonl"), WAIVED.and(Requirements.parse(List.of("durability"))))
                        .unknown())
                .map(UnknownReason::kind)
                .containsExactly(UnknownReason.Kind.REQUIREMENT_NOT_CHECKED);
    }

    @Test
    void anExportOmitsTheRowThatIsCut() throws IOException {
        StringWriter copy = new StringWriter();
        HistoryExport.export(HistorySource.of(torn("lost-write.jsonl")), HistoryExport.ExportFormat.JSONL, copy);

        Verdict verdict = Histories.check(Files.writeString(folder.resolve("copy.jsonl"), copy.toString()));
        assertThat(verdict.outcome()).isEqualTo(Outcome.INVALID);
        assertThat(verdict.unknown()).map(UnknownReason::kind).contains(UnknownReason.Kind.EVIDENCE_MISSING);
    }

    @Test
    void aSliceKeepsWhatItsHistoryLacks() throws IOException {
        Path slice = folder.resolve("slice.jsonl");
        Slicer.cut(
                torn("lost-write.jsonl"),
                Requirements.DEFAULT,
                new FindingChoice.Named(AnomalyKind.LOST_WRITE, 1),
                slice);
        assertThat(Histories.check(slice).unknown())
                .map(UnknownReason::kind)
                .contains(UnknownReason.Kind.EVIDENCE_MISSING);
    }

    /** Three sends, and a final read with one poll for each. */
    private static List<String> operations() {
        List<String> all = new ArrayList<>();
        for (int n = 0; n < 3; n++) {
            all.add("1,'type':'invoke','f':'send','value':[['send','t-0',%d]]".formatted(n));
            all.add("1,'type':'ok','f':'send','value':[['send','t-0',[%d,%<d]]]".formatted(n));
        }
        all.add("2,'type':'invoke','f':'end-offsets','value':['t-0']");
        all.add("2,'type':'ok','f':'end-offsets','value':{'t-0':3}");
        for (int pass = 0; pass < 2; pass++) {
            all.add("2,'type':'invoke','f':'assign','value':['t-0'],'seek-to-beginning?':true");
            all.add("2,'type':'ok','f':'assign','value':['t-0'],'seek-to-beginning?':true");
            for (int n = 0; n < 3; n++) {
                all.add("2,'type':'invoke','f':'poll','value':[['poll']]");
                all.add("2,'type':'ok','f':'poll','value':[['poll',{'t-0':[[%d,%<d]]}]]".formatted(n));
            }
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 24})
    void aMissingOperationIsNoViolation(int events) throws IOException {
        List<String> all = operations();
        for (int removed = 2; removed < events - 2; removed += 2) {
            int invocation = removed;
            Verdict verdict = Histories.check(file(IntStream.range(0, events)
                    .filter(index -> index / 2 != invocation / 2)
                    .mapToObj(index -> "{'index':" + index + ",'process':" + all.get(index) + "}\n")
                    .collect(Collectors.joining())));
            assertThat(verdict.outcome()).as("without %s", all.get(removed + 1)).isEqualTo(Outcome.UNKNOWN);
        }
    }

    @Test
    void aGapDoesNotHideAProvenLoss() throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(Path.of("examples", "lost-write.jsonl")));
        lines.removeIf(line -> line.contains("\"witness\""));
        assertThat(Histories.check(Files.write(folder.resolve("gap.jsonl"), lines))
                        .count(AnomalyKind.LOST_WRITE))
                .isEqualTo(1);
    }

    @Test
    void zerosInALogAreMissingEvidence() throws IOException {
        String zeros = "\0".repeat(100) + "\n";
        assertThat(new ImportRun(folder, producer(1, 1) + zeros, kcat(0, 0, "", "v0")).result())
                .startsWith("unknown");
    }

    @Test
    void noiseInALogIsNoMissingEvidence() throws IOException {
        String noise = "Welcome!\n[2027-01-01 00:00:00,000] INFO Resetting offset for partition stock-0 to 0\n";
        assertThat(new ImportRun(
                                folder,
                                noise + producer(1, 1) + noise,
                                noise + kcat(0, 0, "", "v0").strip())
                        .result())
                .isEqualTo("valid");
    }

    @Test
    void aDumpMustBeComparedWithSomething() throws IOException {
        DumpText log = dump().plain(0, 1);
        assertThat(new ImportRun(folder, log).result()).isEqualTo("unknown");
        assertThat(new ImportRun(folder, log).waived().result()).isEqualTo("valid");
        assertThat(new ImportRun(folder, log, log).result()).isEqualTo("valid");
        assertThat(new ImportRun(folder, log, console("0=v0", "1=v1")).result()).isEqualTo("valid");
        assertThat(new ImportRun(folder, log, log, dump("/x/broker-3", 0).plain(0)).result())
                .isEqualTo("unknown");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'contract':{'idempotent':true}",
                "'contract':{'min.insync.replica':2}",
                "'assume':{'ack':'1'}",
                "'topics':[{'name':'t','contract':{'cleanup_policy':'compact'}}]",
                "'topics':[{'name':'t','contrat':{}}]",
                "'expect':{'max-unavailable':5000}",
                "'expects':{}"
            })
    void anUnknownNameIsAnErrorWithASuggestion(String field) throws IOException {
        Path history = file("{'format':'sunder-history/1'," + field + "}\n");
        assertThatThrownBy(() -> Histories.check(history))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("did you mean");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'observer','type':'info','f':'contract','value':{'kind':'changed','topic':'t','contract':{'ack':'1'}}",
                "1,'type':'ok','f':'poll'",
                "1,'type':'ok','f':'poll','value':null",
                "1,'type':'ok','f':'poll','value':[['poll']]",
                "1,'type':'ok','f':'end-offsets'",
                "1,'type':'ok','f':'replica-read','value':{'replica':1,'t-0':{'start':0,'hw':9,'end':2}}"
            })
    void aMalformedResultIsAnError(String event) throws IOException {
        String f = event.replaceAll(".*?('f':'[a-z-]+').*", "$1");
        Path history = file(
                "{'index':0,'process':1,'type':'invoke'," + f + "}\n{'index':1,'time':0,'process':" + event + "}\n");
        assertThatThrownBy(() -> Histories.check(history))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("line 2");
    }

    @Test
    void everyContractAcceptsKafkasNames() throws IOException {
        String header =
                "{'format':'sunder-history/1','contract':%s,'assume':%s,'topics':[{'name':'t','contract':%s}]}\n";
        Verdict own = Histories.check(file(header.formatted(
                "{'unclean-leader-election':true,'acks':'all'}",
                "{'min-insync-replicas':1}",
                "{'cleanup-policy':'compact'}")));
        Verdict kafka = Histories.check(file(header.formatted(
                "{'unclean.leader.election.enable':true,'acks':-1}",
                "{'min.insync.replicas':'1'}",
                "{'cleanup.policy':'compact'}")));
        assertThat(kafka.toJson()).isEqualTo(own.toJson());
    }
}
