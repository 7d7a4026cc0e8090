package io.sunder.harness.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.link.SocketTable.Traffic;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the byte counts derived from the output of {@code ss -tinHO}. */
class SocketTableTest {
    private static final LinkEndpoint LINK = new LinkEndpoint(
            LinkId.parse("2>1"), new InetSocketAddress("127.7.2.1", 9092), new InetSocketAddress("127.7.1.1", 9092));

    /** A connection that has forwarded all of its 100 request bytes and 50 response bytes. */
    private static final SocketTable IDLE = table(accepted(100, 50), opened(50, 101));

    private static String accepted(long received, long acknowledged) {
        return line("ESTAB 0 0", "127.7.2.1:9092", "127.0.0.1:41000", received, acknowledged);
    }

    private static String opened(long received, long acknowledged) {
        return line("ESTAB 0 0", "127.0.0.1:52000", "127.7.1.1:9092", received, acknowledged);
    }

    private static String line(String stateAndQueues, String local, String remote, long received, long acknowledged) {
        return stateAndQueues + "      " + local + " " + remote + " users:((\"toxiproxy\",pid=7,fd=5)) bbr rto:204"
                + " bytes_sent:9999 bytes_acked:" + acknowledged + " bytes_received:" + received + " segs_out:2";
    }

    private static SocketTable table(String... lines) {
        return SocketTable.parse(List.of(lines));
    }

    @Test
    void anIdleConnectionHasNoTraffic() {
        assertEquals(Traffic.NONE, IDLE.since(IDLE, LINK, Direction.BOTH));
    }

    @Test
    void eachDirectionCountsPassedAndHeldBytes() {
        SocketTable now = table(accepted(130, 50), opened(57, 111));

        assertEquals(new Traffic(10, 20), now.since(IDLE, LINK, Direction.REQUEST));
        assertEquals(new Traffic(0, 7), now.since(IDLE, LINK, Direction.RESPONSE));
        assertEquals(new Traffic(10, 27), now.since(IDLE, LINK, Direction.BOTH));
    }

    @Test
    void bytesThatEnteredBeforeTheFirstSnapshotAreHeldOnlyIfTheyStay() {
        SocketTable waiting = table(accepted(124, 50), opened(50, 101));

        assertEquals(new Traffic(0, 24), waiting.since(waiting, LINK, Direction.REQUEST));
        assertEquals(Traffic.NONE, table(accepted(124, 50), opened(50, 125)).since(waiting, LINK, Direction.REQUEST));
    }

    @Test
    void unacknowledgedBytesCountAsForwarded() {
        SocketTable now = table(accepted(124, 50), opened(50, 101).replace("ESTAB 0 0", "ESTAB 0 24"));

        assertEquals(new Traffic(24, 0), now.since(IDLE, LINK, Direction.REQUEST));
    }

    @Test
    void bytesThatTheEngineHasNotReadDidNotReachAToxic() {
        SocketTable now = table(accepted(124, 50).replace("ESTAB 0 0", "ESTAB 24 0"), opened(50, 101));

        assertEquals(Traffic.NONE, now.since(IDLE, LINK, Direction.REQUEST));
    }

    @Test
    void aFinIsNoByte() {
        SocketTable unread = table(accepted(101, 50).replace("ESTAB 0 0", "CLOSE-WAIT 1 0"), opened(50, 101));
        SocketTable read = table(accepted(101, 50).replace("ESTAB", "CLOSE-WAIT"), opened(50, 101));

        assertEquals(Traffic.NONE, unread.since(IDLE, LINK, Direction.REQUEST));
        assertEquals(Traffic.NONE, read.since(unread, LINK, Direction.REQUEST));
    }

    @Test
    void thePastTrafficOfAConnectionWithOneClosedSideIsNotHeld() {
        SocketTable half = table(accepted(100, 50));

        assertEquals(Traffic.NONE, half.since(IDLE, LINK, Direction.BOTH));
        assertEquals(Traffic.NONE, half.since(half, LINK, Direction.BOTH));
    }

    @Test
    void aNewConnectionCountsBesideOneWithAClosedSide() {
        String retry = line("ESTAB 0 0", "[::ffff:127.7.2.1]:9092", "[::ffff:127.0.0.1]:41007", 33, 0);

        assertEquals(
                new Traffic(0, 33),
                table(accepted(100, 50), retry).since(table(accepted(100, 50)), LINK, Direction.REQUEST));
    }

    @Test
    void otherLinksAndOtherLinesAreNotCounted() {
        SocketTable now = table(
                accepted(100, 50),
                opened(50, 101),
                line("ESTAB 0 0", "127.7.2.3:9092", "127.0.0.1:41001", 1000, 0),
                line("ESTAB 0 0", "127.0.0.1:52001", "127.7.3.1:9092", 1000, 0),
                "Netid State Recv-Q",
                "");

        assertEquals(Traffic.NONE, now.since(IDLE, LINK, Direction.BOTH));
    }

    @Test
    void aFailingCommandYieldsNoLines() {
        assertEquals(Optional.empty(), EngineSockets.linesOf(List.of("no-such-program-here"), ""));
        assertEquals(Optional.empty(), EngineSockets.linesOf(List.of("false"), ""));
        assertEquals(Optional.of(List.of()), EngineSockets.linesOf(List.of("true"), ""));
    }
}
