package io.sunder.histories.notation;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * The true course of one partition that loses acknowledged records: a truncation removes its tail, a corruption removes
 * records in its middle, or both happen. Its first record always stays.
 *
 * @param steps the sends and losses, in order
 */
public record LossyLog(List<Step> steps) {
    /** A record. Values rise in the order of their sends, and so also serve as timestamps. */
    public record Entry(int offset, int value) {}

    /** What a step did. */
    public enum Change {
        SEND,
        TRUNCATION,
        CORRUPTION
    }

    /** A change, and the log after it. A send has appended the last entry. */
    public record Step(Change change, List<Entry> log) {
        public Entry last() {
            return log.get(log.size() - 1);
        }
    }

    /** Draws a course. The log has about {@code scale} to five times as many records when it first loses some. */
    public static LossyLog draw(Random random, int scale) {
        LossyLog course = new LossyLog(new ArrayList<>());
        List<Entry> log = new ArrayList<>();
        course.send(log, 4 + scale + random.nextInt(4 * scale));
        int losses = 1 + random.nextInt(3);
        if (losses != 2) {
            log.subList(3 + random.nextInt(log.size() - 3), log.size()).clear();
            course.steps.add(new Step(Change.TRUNCATION, List.copyOf(log)));
            course.send(log, random.nextInt(3 * scale));
        }
        for (int holes = losses == 1 ? 0 : 1 + random.nextInt(scale); holes > 0 && log.size() > 2; holes--) {
            log.remove(1 + random.nextInt(log.size() - 2));
            course.steps.add(new Step(Change.CORRUPTION, List.copyOf(log)));
        }
        course.send(log, random.nextInt(2));
        return course;
    }

    private void send(List<Entry> log, int count) {
        for (int i = 0; i < count; i++) {
            log.add(new Entry(log.isEmpty() ? 0 : log.get(log.size() - 1).offset() + 1, steps.size()));
            steps.add(new Step(Change.SEND, List.copyOf(log)));
        }
    }

    /** Returns the acknowledged records, in order. */
    public List<Entry> sent() {
        return steps.stream()
                .filter(step -> step.change() == Change.SEND)
                .map(Step::last)
                .toList();
    }

    /** Returns the last step, which has the final log. */
    public Step end() {
        return steps.get(steps.size() - 1);
    }

    /** Returns the number of records that the final log lacks. */
    public int lost() {
        return sent().size() - end().log().size();
    }
}
