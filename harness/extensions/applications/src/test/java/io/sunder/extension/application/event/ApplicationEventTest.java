package io.sunder.extension.application.event;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.RunEvent;
import io.sunder.histories.history.event.WrongTypesTest;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** Pins the file format, which a renamed or reordered component of a record would otherwise change. */
class ApplicationEventTest {
    /** Each line has the type and the value of an event. */
    private static final String WRITTEN = """
            InstanceChanged {'kind':'instance','instance':2,'state':'exited','status':1}
            CatchUp {'kind':'catch-up','offsets':{'a-0':151},'problem':'x'}
            Results {'kind':'results','last':false,'of':'actual','output':0,'results':[\
            {'id':'317','partition':'b-0','offset':12,'key':'k','content':'x'},{'id':'318'}]}
            ResultsUnavailable {'kind':'results-unavailable','of':'expected','output':1,'problem':'x'}
            InputSent {'kind':'input','detail':'x','input':17,'key':'k','state':'failed'}
            InputRepeated {'kind':'repeat','input':21,'original':17}
            """;

    @TempDir
    Path folder;

    static Stream<String> written() {
        return WRITTEN.lines();
    }

    @ParameterizedTest
    @MethodSource("written")
    void anEventIsReadAsItsTypeAndWrittenWithTheSameBytes(String line) {
        String[] parts = line.replace('\'', '"').split(" ", 2);
        RunEvent event = EventJson.observer("application", JsonMapper.shared().readTree(parts[1]), 0);

        assertEquals(parts[0], event.getClass().getSimpleName());
        assertEquals("application", event.f());
        assertEquals(parts[1], EventJson.write(event).toString());
    }

    @ParameterizedTest
    @MethodSource("written")
    void aWrongTypeInAnEventIsAnError(String line) throws Throwable {
        String value = line.split(" ", 2)[1];
        WrongTypesTest.assertStrictInAllReaders(
                "{'index':0,'time':7,'process':'observer','type':'info','f':'application','value':" + value + "}",
                folder);
    }

    @Test
    void aWrongTypeInTheHeaderIsAnError() throws Throwable {
        WrongTypesTest.assertStrictInAllReaders("""
                {'format':'sunder-history/1','application':{'reads':['a'],\
                'outputs':[{'name':'n','writes':['b'],'order':'none','identical-duplicates':true}]}}""", folder);
    }
}
