package io.sunder.harness.fault.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Direction;
import io.sunder.harness.scenario.ScenarioFile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parsing of single faults for manual injection. */
class ScheduleReaderTest {
    private static final ClusterNames THREE_BROKERS = new ClusterNames(List.of("orders-0"), List.of(), 3, 1);

    @Test
    void readsAKindWithItsTarget() {
        FaultSpec fault = ScheduleReader.readOne("f1", "kill: leader(orders-0)", THREE_BROKERS);

        assertEquals("f1", fault.id());
        assertEquals(new KillFault(Selector.parse("leader(orders-0)").orElseThrow()), fault.fault());
        assertTrue(fault.duration().compareTo(Duration.ofDays(1)) > 0);
    }

    private static Schedule schedule(String entries) {
        return ScenarioFile.parse("s", "{name: s, time-limit: 30s, faults: [" + entries + "]}")
                .schedule();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: 2s           | {id: f1.1, at: 2s, pause: 1, for: 1s}, {id: f1.2, at: 5s, pause: 1, for: 1s}
            optional: false  | {id: f1.1, pause: 1, for: 1s}, {wait: 2s}, {id: f1.2, pause: 1, for: 1s}
            when: {acked: 9} | {id: f1.1, when: {acked: 9}, pause: 1, for: 1s}, \
                               {id: f1.2, after: {fault: f1.1, delay: 2s}, pause: 1, for: 1s}
            """)
    void aRepeatedFaultIsItsInjectionsWrittenOut(String trigger, String writtenOut) {
        String next = ", {id: next, after: f1.2, kill: 2, restart-after: 1s}";

        assertEquals(
                schedule(writtenOut + next),
                schedule("{" + trigger + ", pause: 1, for: 1s, repeat: 2, every: 3s}" + next));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {pause: 1, for: 1s, repeat: 2}                                           | every
            {at: 1s, pause: 1, repeat: 2, every: 3s}                                 | needs 'for'
            {pause: 1, for: 3s, repeat: 2, every: 3s}                                | must be longer
            {at: 3s, pause: 1, for: 1s, repeat: 10, every: 3s}                       | after the end of the run
            {at: start, cut: 2-to-1, for: 1s, repeat: 2, every: 3s}                  | cannot be combined
            {at: 1s, pause: 1, for: 1s, repeat: 2, every: 3s}, {after: f1, pause: 2} | there is no fault 'f1'
            {after: f1.2, pause: 1, for: 1s, repeat: 2, every: 3s}                   | wait for each other
            """)
    void aRepetitionThatCannotWorkIsRefused(String entries, String problem) {
        String message =
                assertThrows(ScenarioException.class, () -> schedule(entries)).getMessage();

        assertTrue(message.contains(problem), message);
    }

    @Test
    void readsSettingsAndLength() {
        FaultSpec fault =
                ScheduleReader.readOne("f1", "{cut: {link: '2>1', direction: response}, for: 5s}", THREE_BROKERS);

        assertEquals(
                LinkFault.between(new Cut(), Direction.RESPONSE, new Selector.ById(2), new Selector.ById(1)),
                fault.fault());
        assertEquals(Duration.ofSeconds(5), fault.duration());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: 1s, delay: {link: 2-to-1, latency: 9s} | cut, stall or blackhole links
            at: start, cut: 2-to-1, for: 1s            | cannot be combined with 'at: start'
            """)
    void anOutageMustBlockLinksOfARunningCluster(String fault, String problem) {
        String text = "{name: s, faults: [{" + fault + ", until: recovered}]}";

        String message = assertThrows(ScenarioException.class, () -> ScenarioFile.parse("s", text))
                .getMessage();
        assertTrue(message.contains(problem), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{kill: 1, until: recovered} | 'until' is allowed only in a schedule",
                "kill: 4 | there is no node 4; brokers are 1..3",
                "kill: leader(payments-0) | no topic of this scenario has a partition 'payments-0'",
                "{kill: 1, at: 5s} | 'at' is allowed only in a schedule",
                "{kill: 1, pause: 2} | several fault kinds: [kill, pause]",
                "{for: 5s} | no fault kind; 'sunder list faults' ",
                "{pause: 1, restart-after: 5s} | applies only to kill",
                "maim: 1 | fault.maim: unknown fault kind 'maim'",
                "{kill: 1 | not YAML: ",
            })
    void saysWhatIsWrong(String text, String problem) {
        String message = assertThrows(ScenarioException.class, () -> ScheduleReader.readOne("f1", text, THREE_BROKERS))
                .getMessage();

        assertTrue(message.startsWith("in \"" + text + "\": ") && message.contains(problem), message);
    }
}
