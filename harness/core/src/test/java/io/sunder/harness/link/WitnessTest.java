package io.sunder.harness.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the witness texts. */
class WitnessTest {
    private static final Impact.Frames NO_FRAMES = new Impact.Frames(0, 0, 0);
    private static final Impact NONE = new Impact(0, 0, 0, 0, 0, NO_FRAMES);

    private static void assertWitness(String expected, LinkEffect effect, Impact impact, Direction direction) {
        assertEquals(Optional.of(expected), effect.witness(impact, direction));
        assertEquals(Optional.empty(), effect.witness(NONE, direction));
    }

    @Test
    void bytesThatPassedACutAreNotHidden() {
        Impact leaky = new Impact(0, 0, 0, 2, 17, NO_FRAMES);
        assertWitness("2 connections cut, 17 bytes passed since", new Cut(), leaky, Direction.BOTH);
    }

    @Test
    void throttleDoesNotCountHeldBytesAsPassed() {
        Impact half = new Impact(100, 40, 0, 0, 60, NO_FRAMES);
        assertWitness("60 bytes passed at <= 9 KB/s", new Throttle(9), half, Direction.REQUEST);
        Impact nothingYet = new Impact(40, 40, 0, 0, 0, NO_FRAMES);
        assertWitness("40 bytes held back at 9 KB/s", new Throttle(9), nothingYet, Direction.REQUEST);
    }

    @Test
    void frameWitnessesReportCountAndWait() {
        Impact one = new Impact(0, 0, 0, 0, 0, new Impact.Frames(1, 0, 10_049));
        Impact three = new Impact(0, 0, 0, 0, 0, new Impact.Frames(3, 2, 250));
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
        Impact two = new Impact(90, 0, 0, 0, 0, new Impact.Frames(2, 0, 0));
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
        Impact some = new Impact(7, 7, 0, 0, 0, NO_FRAMES);
        assertWitness("7 bytes delayed by about 50 +/- 10 ms", delay, some, Direction.BOTH);
    }
}
