package io.sunder.harness.link.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceGap;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetadataOrderTest {
    private final List<TraceEntry> out = new ArrayList<>();
    private final MetadataOrder order = new MetadataOrder(out::add);

    /** Returns an entry at a time that equals its number, which refers to its predecessor. */
    private static MessageDelivery entry(long sequence) {
        return new MessageDelivery(sequence, sequence, 0, sequence - 1, true);
    }

    private static MetadataChange change(long sequence, long offset) {
        return new MetadataChange(sequence, sequence, 0, offset, false, new MetadataChange.DeletedTopic("orders"));
    }

    @Test
    void aChangePrecedesItsPossibleEffectsAndReferencesFollowTheirEntries() {
        order.add(entry(0));
        order.holdAfter(0);
        order.add(entry(1));
        order.add(entry(2));
        assertThat(out).containsExactly(entry(0));

        order.insert(change(3, 70), 1);
        order.holdAfter(Long.MAX_VALUE);

        assertThat(out)
                .containsExactly(
                        entry(0),
                        entry(1),
                        new MetadataChange(2, 1, 0, 70, false, new MetadataChange.DeletedTopic("orders")),
                        new MessageDelivery(3, 2, 0, 1, true));
    }

    @Test
    void changesKeepTheOrderOfTheLog() {
        order.holdAfter(-1);
        for (int i = 0; i < 3; i++) {
            order.add(entry(i));
        }
        order.insert(change(3, 70), 1);
        order.insert(change(4, 71), 0);
        order.holdAfter(Long.MAX_VALUE);

        assertThat(out.subList(2, 4)).extracting("metadataOffset").containsExactly(70L, 71L);
        assertThat(out).extracting(TraceEntry::sequence).containsExactly(0L, 1L, 2L, 3L, 4L);
    }

    @Test
    void aChangeThatKeepsItsPlaceIsRenumberedAfterAnInsertion() {
        order.holdAfter(-1);
        order.add(entry(0));
        order.insert(change(1, 70), -1);
        order.insert(change(2, 71), Long.MAX_VALUE);
        order.holdAfter(Long.MAX_VALUE);

        assertThat(out).hasSize(3).extracting(TraceEntry::sequence).isSorted().doesNotHaveDuplicates();
        assertThat(out.getLast()).extracting("metadataOffset").isEqualTo(71L);
    }

    @Test
    void aChangeWhoseEffectsWereAlreadyPassedOnIsAGap() {
        int entries = 200_010;
        order.holdAfter(-1);
        for (int i = 0; i < entries; i++) {
            order.add(entry(i));
        }

        order.insert(change(entries, 70), 0);

        assertThat(out)
                .last()
                .isInstanceOfSatisfying(
                        TraceGap.class, gap -> assertThat(gap.losesEvidence()).isTrue());
    }
}
