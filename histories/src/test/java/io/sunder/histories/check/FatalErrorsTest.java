package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the comparison of the clients' fatal errors with those that Kafka permits. */
class FatalErrorsTest extends HistoryCases {
    private static final String RUN = "1: send a 10 @ 0\n2: read a 0=10\n";
    private static final String BUG = error("c", "", "poll", "IllegalState");

    /** {@code classes} lacks the suffix {@code Exception}. */
    private static String error(String client, String usage, String call, String classes) {
        return "client-error: {'client':'%s','usage':[%s],'call':'%s','exception':['%sException'],'text':''}\n"
                .formatted(client, usage.isEmpty() ? "" : "'" + usage + "'", call, classes.replace(" ", "Exception','"))
                .replace('\'', '"');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | group             | poll              | NullPointer
            1 | transactions      | abortTransaction  | IllegalState
            0 | transactions      | commitTransaction | ProducerFenced Api Kafka
            0 | transactions      | commitTransaction | Kafka
            0 | transactions      | abortTransaction  | Kafka
            1 | transactions      | abortTransaction  | InvalidRequest Api Kafka
            0 | transactions      | abortTransaction  | ProducerFenced Api Kafka
            1 | ''                | send              | ProducerFenced Api Kafka
            0 | ''                | send              | UnknownProducerId OutOfOrderSequence Api Kafka
            0 | ''                | poll              | TopicAuthorization Authorization Api Kafka
            0 | no-offset-reset   | poll              | LogTruncation OffsetOutOfRange InvalidOffset Kafka
            1 | group             | poll              | LogTruncation OffsetOutOfRange InvalidOffset Kafka
            0 | group             | commitSync        | CommitFailed Kafka
            1 | group             | poll              | CommitFailed Kafka
            0 | static-membership | poll              | FencedInstanceId Api Kafka
            1 | group             | poll              | FencedInstanceId Api Kafka
            0 | group             | poll              | UnknownMemberId Api Kafka
            0 | group             | poll              | StaleMemberEpoch Api Kafka
            1 | ''                | poll              | StaleMemberEpoch Api Kafka
            0 | group             | poll              | Kafka
            1 | no-offset-reset   | poll              | Kafka
            """)
    void anErrorNeedsItsCallAndItsSetting(int violations, String usage, String call, String classes) {
        expectViolations(violations, AnomalyKind.FATAL_ERROR, RUN + error("c", usage, call, classes));
    }

    @Test
    void eachCauseIsReportedOnce() {
        expect("invalid fatal-error/violation*1", RUN + BUG + error("d", "", "poll", "IllegalState"));
        expect("invalid fatal-error/violation*2", RUN + BUG + error("d", "", "poll", "NullPointer"));
    }

    @Test
    void aRejectedRecordFailsTheBatchOfItsOwnProducer() {
        String others = error("c", "", "send", "Kafka");

        expect("valid", RUN + others + error("c", "", "send", "InvalidTimestamp Api Kafka"));
        expect("invalid fatal-error/violation*1", RUN + others + error("d", "", "send", "InvalidTimestamp Api Kafka"));
    }

    @Test
    void onlyAnEarlierFalseResponseExcusesAnError() {
        String injected = "nemesis: error f begin client>1 effects injected-error=client>1\n";

        String unexpected = error("c", "", "poll", "IllegalState");

        expectViolations(0, AnomalyKind.FATAL_ERROR, RUN + injected + unexpected);
        expectViolations(1, AnomalyKind.FATAL_ERROR, RUN + unexpected + injected);
        expectViolations(1, AnomalyKind.FATAL_ERROR, RUN + "nemesis: cut f begin client>1\n" + unexpected);
        expectViolations(1, AnomalyKind.FATAL_ERROR, RUN + injected + error("c", "", "poll", "NullPointer"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | client>1 | ''           | "created":0,
            1 | client>1 | ''           | "created":6,
            1 | client>1 | ''           | ''
            1 | 2>1      | group        | "created":0,
            0 | 2>1      | transactions | "created":0,
            0 | 2>1      | share-group  | "created":0,
            1 | 2>1      | transactions | "created":6,
            """)
    void aHealedFaultExcusesOnlyTheClientsThatItCanHaveReached(
            int violations, String link, String usage, String created) {
        String error = error("c", usage, "poll", "IllegalState").replace("{", "{" + created);

        expectViolations(violations, AnomalyKind.FATAL_ERROR, RUN + healedError(link) + error);
    }

    @ParameterizedTest
    @CsvSource({
        "client-east>1, sunder-producer-1@east, 0",
        "client-east>1, sunder-producer-1@west, 1",
        "client-east>1, sunder-producer-1, 1",
        "client>1, sunder-producer-1@east, 1",
        "client>1, me@example.org, 0"
    })
    void aFalseResponseExcusesOnlyItsClientGroup(String link, String client, int violations) {
        String error = error(client, "transactions", "send", "IllegalState").replace("{", "{\"created\":0,");

        expectViolations(violations, AnomalyKind.FATAL_ERROR, RUN + healedError(link) + error);
    }

    @ParameterizedTest
    @CsvSource({"c, 0", "d, 1"})
    void aClientIsAtLeastAsOldAsItsFirstInvocation(String clientId, long violations, @TempDir Path directory)
            throws IOException {
        String history = """
                {'index':0,'process':1,'type':'invoke','f':'poll','value':[['poll']],'client-id':'%s'}
                {'index':1,'process':'nemesis','type':'info','f':'error','value':{'id':'f','phase':'begin','effects':{'injected-error':['client>1']}}}
                {'index':2,'process':'nemesis','type':'info','f':'error','value':{'id':'f','phase':'end','witness':'1 request'}}
                {'index':3,'process':'observer','type':'info','f':'client-error','value':{'client':'c','usage':[],'call':'poll','exception':['IllegalStateException'],'text':''}}
                """.formatted(clientId).replace('\'', '"');
        Path file = Files.writeString(directory.resolve("history.jsonl"), history);

        assertEquals(violations, HistoryCheck.check(file).count(AnomalyKind.FATAL_ERROR));
    }

    @ParameterizedTest
    @CsvSource({"poll, 0", "send, 1"})
    void corruptedRecordsExcuseOnlyAPoll(String call, int violations) {
        String corrupted = "nemesis: corrupt f begin 1\nnemesis: corrupt f end 1\n";

        expectViolations(violations, AnomalyKind.FATAL_ERROR, RUN + corrupted + error("c", "", call, "Kafka"));
    }

    private static String healedError(String link) {
        return "nemesis: error f begin %s effects injected-error=%<s\nnemesis: error f end %<s\n".formatted(link);
    }
}
