package io.sunder.histories.history.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Pins the file format, which a renamed or reordered component of a record would otherwise change. */
class EventJsonTest {
    private static final long TIME = 7;

    /** Each line has the type, the {@code f} and the value of an event. */
    private static final String WRITTEN = """
            Leadership cluster {'a-0':{'leader':-1,'epoch':5,'isr':[3,2],'reported-by':[2,3],'as-of':17}}
            Leadership controller {'a-0':{'leader':2,'epoch':5,'isr':[2],'elr':[],'topic-id':'x','gap':true}}
            Gone cluster {'a-0':{'exists':false}}
            Polled replica {'a-0':{'replica':3,'epoch':1,'leo':64,'hw':60,'as-of':17}}
            Polled replica {'a-0':{'replica':3}}
            RoleChange replica {'a-0':{'replica':3,'at':9,'role':'follower','epoch':1,'leo':64,'hw':0}}
            Truncated replica {'a-0':{'replica':3,'at':9,'truncated-to':0,'leo':9,'recovery':true}}
            Truncated replica {'a-0':{'replica':3,'at':9,'truncated-to':0,'recovery':true}}
            BegunMove replica {'a-0':{'replica':3,'at':9,'move-begun':true}}
            CompletedMove replica {'a-0':{'replica':3,'at':9,'moved':true,'leo':64}}
            AppliedState replica {'a-0':{'replica':3,'at':9,'applied':14,'hw':60}}
            AppliedState replica {'a-0':{'replica':3,'at':9,'applied':14,'from-response':true}}
            Resignation replica {'a-0':{'replica':3,'at':9,'resigned-in':1}}
            LocalStartOffsets local-start-offsets {'a-0':380}
            Started node {'node':101,'incarnation':1,'state':'started','role':'controller'}
            Exited node {'node':2,'incarnation':1,'state':'exited','role':'broker','cause':'disk-full','status':1,'exception':'x'}
            LogDirOffline node {'node':2,'state':'log-dir-offline','role':'broker','log-dir':'disk-a','as-of':17}
            RecoveryReport recovery {'limit-ms':6,'retry-timeout-ms':3,'controller':'serving','nodes':[{'node':3,'state':'exited'}],\
            'partitions':[{'partition':'a-0','recovered':false,'leader':-1,'idle-ms':7,'replicas':[\
            {'node':1,'in-sync':true,'leo':900,'idle-ms':0},{'node':3,'in-sync':false,'idle-ms':7}]}],'outage':[3]}
            CommittedVoterSet quorum {'kind':'voters','offset':57,'voters':[101,102]}
            LeaderVoterSet quorum {'kind':'leader','controller':101,'epoch':3,'voters':[101,102]}
            MetadataWrite quorum {'kind':'write','controller':101,'create':[8,9],'delete':[2],'type':'invoke'}
            MetadataRead quorum {'kind':'read','broker':2,'keys':[7,8,9]}
            MetadataRecovery quorum {'kind':'recovery','behind':[3],'current':[1,2],'waited-ms':6}
            MetadataComparison quorum {'kind':'comparison','agreeing':[1],'differences':[\
            {'broker':2,'of':'metadata','subject':'a-0','committed':'x','reported':'y','idle-ms':6},\
            {'broker':2,'of':'log-dirs','subject':'','committed':'x','reported':'y','idle-ms':6,'misplaced':['a-0']}]}
            Changed contract {'kind':'changed','topic':'a','not-before':0,'contract':{'min-insync-replicas':1}}
            Applied contract {'kind':'applied','topic':'a','broker':2}
            Begun kill {'id':'f','targets':['broker-2'],'phase':'begin','optional':true,'effects':{'crash':[2]},'trigger':'x'}
            Witnessed cut {'id':'f','targets':['2>1'],'phase':'witness','witness':'x','at-start':true}
            Ended cut {'id':'f','targets':[],'phase':'end','witness':'w','note':'n','error':'e','error-source':'cluster','heal-invoked':4}
            Note never-ready {'id':'never-ready','phase':'note','targets':[],'problems':['x']}
            ClientsAwaited progress {'id':'progress','phase':'note','targets':[],'pending':[{'name':'x','reads':true,'steps':['a-0']}]}
            HarnessPause harness {'id':'harness','phase':'note','targets':[],'from':1,'to':5,'by':'x'}
            NameBound name {'id':'name','phase':'note','targets':[],'name':'slow','role':'any','nodes':['broker-2']}
            Waited wait {'id':'wait','phase':'note','targets':[],'nanos':5,'reached':true,'description':'waited'}
            TraceCompleted trace {'id':'trace','phase':'note','targets':[],'checksum':'crc32c:0a1b2c3d'}
            """;

    static Stream<String> written() {
        return WRITTEN.lines();
    }

    @ParameterizedTest
    @MethodSource("written")
    void anEventIsReadAsItsTypeAndWrittenWithTheSameBytes(String line) {
        String[] parts = line.split(" ", 3);
        RunEvent event = read(parts[1], parts[2]).orElseThrow();
        Object typed = event instanceof PartitionReports all ? all.reports().get(new PartitionName("a-0")) : event;

        assertEquals(parts[0], typed.getClass().getSimpleName());
        assertEquals(parts[1], event.f());
        assertEquals(parts[2], text(event));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            cluster  | {'a':{'leader':-1,'isr':[1],'x':2}}                | {'a':{'leader':-1,'epoch':-1,'isr':[1]}}
            replica  | {'a':{'replica':3,'resigned-in':1}}                | {'a':{'replica':3,'at':7,'resigned-in':1}}
            replica  | {'a':{'replica':3,'at':1,'new':2,'hw':4}}          | {}
            node     | {'node':2,'state':'exited','other':'new'}          | {'node':2,'incarnation':-1,'state':'exited','role':'node'}
            kill     | {'id':1,'phase':'begin','targets':['n2'],'error':' '} | {'id':'1','targets':['n2'],'phase':'begin','effects':{'crash':[2]}}
            cut      | {'id':'f','phase':'witness','bytes':5}             | {'id':'f','targets':[],'phase':'witness','witness':'bytes 5'}
            client   | {'id':'f','phase':'end'}                           | {'id':'f','targets':[],'phase':'end'}
            harness  | {'from':1}                                         | {'id':'harness','phase':'note','targets':[],'from':1,'to':7,'by':'the harness was paused'}
            """)
    void otherFormsAreCompleted(String f, String value, String completed) {
        assertEquals(completed, text(read(f, value).orElseThrow()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            cluster | {'a':{'leader':1,'isr':[1,'b2']}}         | a.isr[1] must be an integer, found 'b2'
            cluster | {'a':{'leader':1,'isr':[1,-2]}}           | a.isr must be at least 0, found -2
            cluster | {'a':{'leader':1,'isr':[1,null]}}         | a.isr[1] must not be null
            cluster | {'a':{'leader':1,'isr':[],'elr':[null]}}  | a.elr[0] must not be null
            cluster | {'a':{'leader':1,'isr':[],'as-of':''}}    | a.as-of must be an integer, found ''
            cluster | {'a':{'leader':4294967297,'isr':[]}}      | a.leader is out of range: 4294967297
            cluster | {'a':{'leader':1}}                        | a.isr is missing
            replica | {'a':{'replica':1,'role':'0'}}            | a.role must be one of ['leader','follower'], found '0'
            node    | {'node':-2,'state':'exited'}              | value.node must be at least 0, found -2
            node    | {'node':2,'state':'gone'}                 | value.state must be a name that the format defines, found 'gone'
            kill    | {'id':'f','phase':'begin','effects':{'crash':['b2']}} | value.effects: crash must be a list of node ids, found 'b2'
            """)
    void aWrongValueIsAnError(String f, String value, String message) {
        Exception error = assertThrows(MalformedEventException.class, () -> read(f, value));
        assertEquals(message, error.getMessage().replace('"', '\''));
    }

    @Test
    void anUnknownNoteIsMissingEvidenceAndAnUnknownPhaseNoFault() {
        assertEquals(
                MissingEvidence.class,
                read("new", "{'id':'new','phase':'note'}").orElseThrow().getClass());
        assertEquals(Optional.of(new NemesisEvent.Unpaired("kill")), read("kill", "{'id':'f','phase':'start'}"));
        assertEquals(Optional.of(new NemesisEvent.Unpaired("kill")), read("kill", "{'phase':'begin'}"));
    }

    private static Optional<? extends RunEvent> read(String f, String value) {
        JsonNode json = JsonMapper.shared().readTree(value.replace('\'', '"'));
        return json.has("phase") || json.has("from")
                ? EventJson.nemesis(f, json, TIME)
                : Optional.of(EventJson.observer(f, json, TIME));
    }

    private static String text(RunEvent event) {
        return JsonMapper.shared().writeValueAsString(EventJson.write(event)).replace('"', '\'');
    }
}
