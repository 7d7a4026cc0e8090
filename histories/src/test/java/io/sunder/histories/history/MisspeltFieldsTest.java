package io.sunder.histories.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A misspelt field of an event is an error, and a field of the user's own is not. */
class MisspeltFieldsTest {
    private static final String CLIENT = "'process':1,'type':'invoke','f':'txn','value':[],";
    private static final String FAULT =
            "'process':'nemesis','type':'info','f':'kill','value':{'id':'f1','phase':'begin',";

    @TempDir
    Path directory;

    private Verdict check(String fields) throws IOException {
        String line = "{'index':0,'time':0," + fields + "}\n";
        return HistoryCheck.check(Files.writeString(directory.resolve("history.jsonl"), line.replace('\'', '"')));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                CLIENT + "'seek-to-beginning':true | seek-to-beginning?",
                CLIENT + "'seekToBeginning':true | seek-to-beginning?",
                CLIENT + "'commit_invoked':3 | commit-invoked",
                CLIENT + "'record_keys':[] | record-keys",
                CLIENT + "'consumes':{} | consumed",
                CLIENT + "'producer-id':1 | producer",
                CLIENT + "'akcs':'1' | acks",
                CLIENT + "'idempotent':false | idempotence",
                "'process':1,'type':'invoke','f':'read-complete','values':['a'] | value",
                "'process':1,'type':'info','f':'rebalance','value':{'asigned':{}} | assigned",
                "'process':1,'type':'ok','f':'replica-read','value':{'a':{'log_start':0}} | log-start",
                FAULT + "'efects':{}} | effects",
                FAULT + "'effects':{'data_loss':[1]}} | data-loss",
                "'process':'observer','type':'info','f':'cluster','value':{'a':{'leader':1,'isr':[],'epochs':1}} | epoch"
            })
    void aSimilarNameIsRefusedWithASuggestion(String fields, String meant) {
        assertThatThrownBy(() -> check(fields))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("did you mean '" + meant + "'?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                CLIENT
                        + "'note':'x','node':'n1','date':'today','rate':5,'id':1,'t':0,'key':'k','client':'c','product':7",
                CLIENT + "'consumer':'c1','position':7,'partitions':[1],'timestamp':1,'acked':true",
                CLIENT + "'times':[1,2],'values':[]",
                CLIENT + "'sub-via':['assign'],'poll-ms':100,'end-process?':true,'exception':{},'final?':true",
                FAULT + "'node':1,'pid':7}"
            })
    void otherFieldsAreAccepted(String fields) throws IOException {
        assertThat(check(fields).events()).isEqualTo(1);
    }
}
