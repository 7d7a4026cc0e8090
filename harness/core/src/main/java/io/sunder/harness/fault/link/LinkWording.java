package io.sunder.harness.fault.link;

import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.LinkId;
import io.sunder.histories.history.TargetText;
import io.sunder.histories.history.event.FaultEvent.Wording;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes faults on links for a timeline. {@code text} formats ends of links as a list of nodes or clients. */
record LinkWording(Map<LinkId, Direction> links, Function<Collection<String>, String> text) {
    /** Returns the wording of a kind of fault whose effect is a participle, such as {@code dropped}. */
    static Wording of(String participle) {
        return new Wording("{traffic} are " + participle, Optional.of("{traffic} are no longer " + participle));
    }

    /** Returns a subject such as {@code responses from broker 1 to broker 2}. */
    String traffic(LinkEffect effect, Direction direction) {
        String messages = direction == Direction.REQUEST ? "requests" : "responses";
        if (effect instanceof FrameEffect frames) {
            boolean all = frames.filter().count() == 0 && frames.filter().percent() == 100;
            messages = (all ? "" : "some ") + frames.filter().api() + " " + messages;
        }
        List<String> from = links.keySet().stream().map(LinkId::from).distinct().toList();
        List<String> to = links.keySet().stream().map(LinkId::to).distinct().toList();
        if (Collections.disjoint(from, to)) {
            return direction == Direction.RESPONSE
                    ? messages + " from " + text.apply(to) + " to " + text.apply(from)
                    : (direction == Direction.BOTH ? "the links" : messages) + " from " + text.apply(from) + " to "
                            + text.apply(to);
        }
        List<String> ends = Stream.concat(from.stream(), to.stream()).distinct().toList();
        List<String> common = ends.stream()
                .filter(end -> links.keySet().stream()
                        .allMatch(link -> link.from().equals(end) || link.to().equals(end)))
                .toList();
        return (direction == Direction.BOTH ? "" : messages + " on ")
                + (common.size() == 1
                        ? links.size() + " links of " + text.apply(common)
                        : "the links between " + text.apply(ends));
    }

    /** Returns the wording of a network partition, which says who is cut off from whom. */
    Wording partition() {
        Map<String, Set<String>> blocked = blockedSenders();
        List<String> injected = new ArrayList<>();
        List<String> healed = new ArrayList<>();
        while (!blocked.isEmpty()) {
            Set<String> senders = Set.copyOf(Collections.max(blocked.values(), Comparator.comparingInt(Set::size)));
            List<String> receivers = blocked.keySet().stream()
                    .filter(receiver -> senders.equals(blocked.get(receiver)))
                    .toList();
            boolean mutual = senders.stream()
                    .allMatch(sender -> blocked.getOrDefault(sender, Set.of()).containsAll(receivers));
            if (mutual) {
                senders.forEach(sender -> receivers.forEach(blocked.getOrDefault(sender, Set.of())::remove));
            }
            blocked.entrySet().removeIf(entry -> entry.getValue().isEmpty() || receivers.contains(entry.getKey()));
            String subject = text.apply(receivers);
            String object = " from " + text.apply(senders);
            String cutOff = mutual ? "{is|are} cut off" : "{stops|stop} receiving";
            String restored = mutual ? "{is|are} no longer cut off" : "{resumes|resume} receiving";
            injected.add(subject + " " + TargetText.fill(cutOff, receivers, Map.of()) + object);
            healed.add(subject + " " + TargetText.fill(restored, receivers, Map.of()) + object);
        }
        return new Wording(String.join("; ", injected), Optional.of(String.join("; ", healed)));
    }

    /** Returns the ends from which each end receives nothing. */
    private Map<String, Set<String>> blockedSenders() {
        Map<String, Set<String>> blocked = new TreeMap<>();
        links.forEach((link, direction) -> {
            if (direction != Direction.RESPONSE) {
                blocked.computeIfAbsent(link.to(), end -> new TreeSet<>()).add(link.from());
            }
            if (direction != Direction.REQUEST) {
                blocked.computeIfAbsent(link.from(), end -> new TreeSet<>()).add(link.to());
            }
        });
        return blocked;
    }
}
