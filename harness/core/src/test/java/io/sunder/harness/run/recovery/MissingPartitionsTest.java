package io.sunder.harness.run.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MissingPartitionsTest {
    private static final long SECOND = 1_000_000_000;

    private int questions;
    private Set<String> denied = Set.of("orders-0");
    private final MissingPartitions gone = new MissingPartitions(keys -> {
        questions++;
        return denied;
    });

    /** Polls ten times a second. */
    private Set<String> look(double fromSecond, double toSecond, String... undescribed) {
        for (double at = fromSecond; at < toSecond; at += 0.1) {
            gone.poll(List.of(undescribed), (long) (at * SECOND));
        }
        return gone.confirmed();
    }

    @Test
    void aPartitionReportedMissingForSecondsIsConfirmed() {
        assertEquals(Set.of(), look(0, 2.5, "orders-0", "orders-1"));
        assertEquals(Set.of("orders-0"), look(2.5, 3.5, "orders-0", "orders-1"));
        assertEquals(4, questions);
    }

    @Test
    void oneResponseWithThePartitionResetsTheCount() {
        look(0, 2.5, "orders-0");
        denied = Set.of();
        look(2.5, 3.5, "orders-0");
        denied = Set.of("orders-0");
        assertEquals(Set.of(), look(3.5, 6.5, "orders-0"));
        assertEquals(Set.of("orders-0"), look(6.5, 8, "orders-0"));
    }

    @Test
    void aPartitionThatIsDescribedAgainIsNotMissing() {
        look(0, 2.5, "orders-0");
        look(2.5, 2.6);
        assertEquals(Set.of(), look(2.6, 5.5, "orders-0"));
    }
}
