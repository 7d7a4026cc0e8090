package io.sunder.harness.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the witness texts, including those for an engine that counts bytes only when connections close. */
class WitnessTest {
    private static final Impact.Frames NO_FRAMES = new Impact.Frames(0, 0, 0);
    private static final Impact NONE = new Impact(0, 0, 0, 0, 0, Impact.ClosedConnections.NONE, NO_FRAMES);
    /** Closed connections received 100 bytes, of which 30 were not forwarded. */
    private static final Impact ENDED = new Impact(0, 0, 0, 0, 0, new Impact.ClosedConnections(100, 30), NO_FRAMES);

    private static void assertWitness(String expected, LinkEffect effect, Impact impact, Direction direction) {
        assertEquals(Optional.of(expected), effect.witness(impact, direction));
        assertEquals(Optional.empty(), effect.witness(NONE, direction));
    }

    @Test
    void closedConnectionsWitnessEffectsThatCloseThem() {
        assertWitness("connections that had carried 100 bytes cut", new Cut(), ENDED, Direction.BOTH);
        assertWitness("30 request bytes lost with their connections", new Cut(), ENDED, Direction.REQUEST);
        assertWitness("30 bytes dropped", new Blackhole(), ENDED, Direction.RESPONSE);
        assertWitness("30 bytes beyond the limit lost", new Limit(70), ENDED, Direction.RESPONSE);
        assertWitness(
                "the ends of streams that had carried 100 bytes delayed by 5 ms",
                new SlowClose(Duration.ofMillis(5)),
                ENDED,
                Direction.BOTH);
        assertWitness("30 bytes lost in resets", new Reset(Duration.ZERO), ENDED, Direction.RESPONSE);
    }

    @Test
    void closedConnectionsDoNotWitnessOtherEffects() {
        assertEquals(Optional.empty(), new Stall().witness(ENDED, Direction.BOTH));
        assertEquals(Optional.empty(), new Delay(Duration.ofMillis(5)).witness(ENDED, Direction.BOTH));
        assertEquals(Optional.empty(), new Throttle(5).witness(ENDED, Direction.BOTH));
        assertEquals(Optional.empty(), new SmallSegments(5, 0, Duration.ZERO).witness(ENDED, Direction.BOTH));
    }

    @Test
    void bytesThatPassedACutAreNotHidden() {
        Impact leaky = new Impact(0, 0, 0, 2, 17, Impact.ClosedConnections.NONE, NO_FRAMES);
        assertWitness("2 connections cut, 17 bytes passed since", new Cut(), leaky, Direction.BOTH);
    }

    @Test
    void throttleDoesNotCountHeldBytesAsPassed() {
        Impact half = new Impact(100, 40, 0, 0, 60, Impact.ClosedConnections.NONE, NO_FRAMES);
        assertWitness("60 bytes passed at <= 9 KB/s", new Throttle(9), half, Direction.REQUEST);
        Impact nothingYet = new Impact(40, 40, 0, 0, 0, Impact.ClosedConnections.NONE, NO_FRAMES);
        assertWitness("40 bytes held back at 9 KB/s", new Throttle(9), nothingYet, Direction.REQUEST);
    }

    @Test
    void frameWitnessesReportCountAndWait() {
        Impact one = new Impact(0, 0, 0, 0, 0, Impact.ClosedConnections.NONE, new Impact.Frames(1, 0, 10_049));
        Impact three = new Impact(0, 0, 0, 0, 0, Impact.ClosedConnections.NONE, new Impact.Frames(3, 2, 250));
        assertWitness("1 Fetch request held 10.0 s", onFrames(FrameEffect.Action.HOLD), one, Direction.REQUEST);
        assertWitness(
                "3 Fetch responses delayed up to 0.3 s, 2 abandoned by the receiver",
                onFrames(FrameEffect.Action.DELAY),
                three,
                Direction.RESPONSE);
        assertWitness("3 Fetch responses dropped", onFrames(FrameEffect.Action.DROP), three, Direction.RESPONSE);
        assertWitness(
                "1 Fetch request dropped, and the connection closed",
                onFrames(FrameEffect.Action.CLOSE),
                one,
                Direction.REQUEST);
    }

    @Test
    void anInjectedErrorIsNamed() {
        Impact two = new Impact(90, 0, 0, 0, 0, Impact.ClosedConnections.NONE, new Impact.Frames(2, 0, 0));
        assertWitness(
                "2 Produce requests rejected with NOT_LEADER_OR_FOLLOWER",
                FrameEffect.errorResponse(
                        new FrameEffect.FrameFilter("Produce", 1, 0, "", ""), "not_leader_or_follower"),
                two,
                Direction.REQUEST);
    }

    private static FrameEffect onFrames(FrameEffect.Action action) {
        return new FrameEffect(action, new FrameEffect.FrameFilter("Fetch", 1, 0, "", ""), Duration.ZERO);
    }

    @Test
    void jitterIsPartOfTheSentence() {
        Delay delay = new Delay(Duration.ofMillis(50), Duration.ofMillis(10));
        Impact some = new Impact(7, 7, 0, 0, 0, Impact.ClosedConnections.NONE, NO_FRAMES);
        assertWitness("7 bytes delayed by about 50 +/- 10 ms", delay, some, Direction.BOTH);
    }
}
