package io.sunder.harness.fault.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.link.Direction;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.Stall;
import io.sunder.histories.history.TargetText;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkWordingTest {
    /** Reads links such as {@code 2>1}, which a direction may follow after a colon. */
    private static LinkWording wording(String links, Direction usual) {
        Map<LinkId, Direction> all = new TreeMap<>();
        for (String link : links.split(" ", -1)) {
            String[] parts = link.split("[>:]", -1);
            all.put(new LinkId(parts[0], parts[1]), parts.length > 2 ? Direction.valueOf(parts[2]) : usual);
        }
        return new LinkWording(
                all,
                ends -> TargetText.list(ends.stream().map(id -> "broker-" + id).toList()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2>1 3>1                 | BOTH     | the links from brokers 2 and 3 to broker 1
            2>1                     | REQUEST  | requests from broker 2 to broker 1
            2>1                     | RESPONSE | responses from broker 1 to broker 2
            1>2 1>3 2>1 3>1         | BOTH     | 4 links of broker 1
            1>2 1>3 2>1 2>3 3>1 3>2 | RESPONSE | responses on the links between brokers 1, 2 and 3
            """)
    void trafficIsNamedInTheDirectionInWhichItFlows(String links, Direction direction, String expected) {
        assertThat(wording(links, direction).traffic(new Stall(), direction)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1>2 2>1 2>3 3>2                                   | broker 2 is cut off from brokers 1 and 3
            1>3 1>4 2>3 2>4                                   | brokers 1 and 2 are cut off from brokers 3 and 4
            1>2:REQUEST 2>1:RESPONSE 3>2:REQUEST 2>3:RESPONSE | broker 2 stops receiving from brokers 1 and 3
            1>2:REQUEST 2>3:REQUEST | broker 2 stops receiving from broker 1; broker 3 stops receiving from broker 2
            """)
    void aPartitionNamesEachSideOnce(String links, String expected) {
        assertThat(wording(links, Direction.BOTH).partition().injected()).isEqualTo(expected);
    }
}
