package io.sunder.extension.assess;

import io.sunder.harness.campaign.suite.Suite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The network partitions among a leader, two followers and the controller, and their description in words. A partition
 * is a set of {@link #links}, with one bit for each.
 */
final class Cuts implements Suite.Grouping {
    /** Follower A comes before follower B in the assignment, so it wins an election if both are eligible. */
    enum Party {
        LEADER("leader", "the leader"),
        A("A", "follower A"),
        B("B", "follower B"),
        CONTROLLER("controller", "the controller");

        final String word;
        private final String phrase;

        Party(String word, String phrase) {
            this.word = word;
            this.phrase = phrase;
        }

        private Party mirrored() {
            return this == A ? B : this == B ? A : this;
        }
    }

    /** The bytes from one party to another. Unless the cuts are directed, also those in the other direction. */
    record Link(Party from, Party to) {}

    /** The partitions whose {@code fixed} bits are those of {@code example}. */
    private record Rule(int fixed, int example) {
        boolean covers(int partition) {
            return ((partition ^ example) & fixed) == 0;
        }
    }

    private final boolean directed;
    private final List<Link> links;

    Cuts(boolean directed) {
        this.directed = directed;
        this.links = Stream.of(Party.values())
                .flatMap(from -> Stream.of(Party.values())
                        .filter(to -> directed ? to != from : to.compareTo(from) > 0)
                        .map(to -> new Link(from, to)))
                .toList();
    }

    /**
     * Returns all partitions among some parties.
     *
     * @param alike whether to omit a partition that equals an earlier one with the followers exchanged
     */
    List<Integer> all(Set<Party> parties, boolean alike) {
        return IntStream.range(1, 1 << links.size())
                .filter(partition -> !alike || !parties.contains(Party.B) || partition <= mirrored(partition))
                .filter(partition ->
                        blocked(partition).allMatch(link -> parties.containsAll(Set.of(link.from, link.to))))
                .boxed()
                .toList();
    }

    private Stream<Link> blocked(int partition) {
        return IntStream.range(0, links.size())
                .filter(bit -> (partition >> bit & 1) == 1)
                .mapToObj(links::get);
    }

    private int bit(Party from, Party to) {
        return 1 << links.indexOf(directed || to.compareTo(from) > 0 ? new Link(from, to) : new Link(to, from));
    }

    /** Returns whether a partition blocks the bytes from one party to another. */
    boolean blocks(int partition, Party from, Party to) {
        return (partition & bit(from, to)) != 0;
    }

    private int mirrored(int partition) {
        return blocked(partition)
                .mapToInt(link -> bit(link.from.mirrored(), link.to.mirrored()))
                .sum();
    }

    /** Returns a text for a name, such as {@code LA_BC}. */
    String code(int partition) {
        return blocked(partition)
                .map(link -> link.from.name().substring(0, 1) + link.to.name().charAt(0))
                .collect(Collectors.joining("_"));
    }

    /** Returns the value in the table, such as {@code leader-A B-controller}, or {@code leader>A} for one direction. */
    String label(int partition) {
        return blocked(partition)
                .map(link -> link.from.word + (directed ? ">" : "-") + link.to.word)
                .collect(Collectors.joining(" "));
    }

    @Override
    public String key() {
        return "blocked";
    }

    /** Covers the partitions greedily with rules that cover no other. A mirror image that has no run counts as well. */
    @Override
    public List<String> describe(Set<String> some, Set<String> all) {
        Set<Integer> own = new TreeSet<>();
        Set<Integer> others = new HashSet<>();
        List<Integer> planned = IntStream.range(1, 1 << links.size())
                .filter(each -> all.contains(label(each)))
                .boxed()
                .toList();
        boolean hasB = planned.stream().anyMatch(each -> blocks(each, Party.LEADER, Party.B));
        for (int partition : planned) {
            Set<Integer> side = some.contains(label(partition)) ? own : others;
            side.add(partition);
            if (hasB && !all.contains(label(mirrored(partition)))) {
                side.add(mirrored(partition));
            }
        }
        boolean alike = own.size() + others.size() > planned.size();
        if (!others.isEmpty()) {
            others.add(0); // so that each phrase names something that is blocked
        }
        List<Rule> rules = own.stream()
                .map(partition -> widest(partition, others))
                .distinct()
                .toList();
        List<String> phrases = new ArrayList<>();
        while (!own.isEmpty()) {
            Rule best = Collections.max(
                    rules,
                    Comparator.comparingLong(
                            rule -> own.stream().filter(rule::covers).count()));
            own.removeIf(partition -> best.covers(partition) || (alike && best.covers(mirrored(partition))));
            phrases.add(phrase(best));
        }
        return phrases;
    }

    /** Frees the open links before the blocked ones, since what is blocked explains an outcome better. */
    private Rule widest(int partition, Set<Integer> others) {
        Rule rule = new Rule((1 << links.size()) - 1, partition);
        for (int candidates : List.of(~partition, partition)) {
            for (int bit = 1 << (links.size() - 1); bit > 0; bit >>= 1) {
                int fixed = rule.fixed & ~(bit & candidates);
                Rule wider = new Rule(fixed, partition & fixed);
                rule = others.stream().anyMatch(wider::covers) ? rule : wider;
            }
        }
        return rule;
    }

    /** Returns a text such as {@code the leader is cut from follower A, but reaches the controller}. */
    private String phrase(Rule rule) {
        List<String> clauses = new ArrayList<>();
        for (Party from : Party.values()) {
            List<String> verbs = new ArrayList<>();
            for (int state : List.of(rule.example, ~rule.example)) {
                List<String> objects = blocked(rule.fixed & state)
                        .filter(link -> link.from == from)
                        .map(link -> link.to.phrase)
                        .toList();
                String verb = state == rule.example
                        ? (directed ? "cannot send to " : "is cut from ")
                        : (directed ? "can send to " : "reaches ");
                if (!objects.isEmpty()) {
                    verbs.add(verb + String.join(" and ", objects));
                }
            }
            if (!verbs.isEmpty()) {
                clauses.add(from.phrase + " " + String.join(", but ", verbs));
            }
        }
        return clauses.isEmpty() ? "every partition" : String.join("; ", clauses);
    }
}
