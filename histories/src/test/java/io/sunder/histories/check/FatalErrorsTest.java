package io.sunder.histories.check;

import io.sunder.histories.verdict.AnomalyKind;
import org.junit.jupiter.api.Test;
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
}
