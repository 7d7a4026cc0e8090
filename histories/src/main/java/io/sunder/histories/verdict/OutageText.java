package io.sunder.histories.verdict;

import static io.sunder.histories.verdict.FaultImpact.time;

import io.sunder.histories.history.TargetText;
import io.sunder.histories.verdict.Outage.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Puts outages and their causes into words, in the present tense of a timeline. */
public final class OutageText {

    /** A cause that lasted for a smaller share of an outage is left out of its reason, unless it lasted longest. */
    private static final double LISTED_SHARE = 0.2;

    /** So is one that lasted for a shorter time. */
    private static final long LISTED_MS = 1_000;

    /** A cause that lasted for this share of an outage needs no length of its own. */
    private static final double WHOLE_SHARE = 0.9;

    private OutageText() {}

    /** Outages that share a line: they overlap, and have the same kind and the same main causes. */
    public record Group(List<Outage> outages) {

        public long fromMs() {
            return outages.getFirst().fromMs();
        }

        public Outage longest() {
            return outages.stream().max(Comparator.comparingLong(Outage::ms)).orElseThrow();
        }

        /** Returns a text such as {@code no writes to orders-0 for 2.1 s: there is no leader}. */
        public String describe() {
            return headline() + ": " + longest().reason();
        }

        /** Returns the part of {@link #describe} before the cause. */
        public String headline() {
            Outage.Kind kind = longest().kind();
            String what = missing(kind);
            if (kind != Outage.Kind.CONTROLLER) {
                what += (kind == Outage.Kind.WRITES ? " to " : " of ")
                        + TargetText.list(
                                outages.stream().map(Outage::partition).toList());
            }
            return what
                    + (outages.size() == 1 ? " for " : " for up to ")
                    + time((double) longest().ms());
        }
    }

    /** Returns what an outage lacks, such as {@code no writes}. */
    public static String missing(Outage.Kind kind) {
        return switch (kind) {
            case WRITES -> "no writes";
            case READS -> "no reads";
            case CONTROLLER -> "no active controller";
        };
    }

    /** Groups outages that are ordered by their start. So are the groups. */
    public static List<Group> grouped(List<Outage> outages) {
        List<List<Outage>> groups = new ArrayList<>();
        Map<List<?>, List<Outage>> latest = new HashMap<>();
        for (Outage outage : outages) {
            List<?> key = List.of(
                    outage.kind(), main(outage).stream().map(Part::cause).toList());
            List<Outage> group = latest.get(key);
            if (group == null || group.getFirst().toMs() <= outage.fromMs()) {
                group = new ArrayList<>();
                groups.add(group);
                latest.put(key, group);
            }
            group.add(outage);
        }
        return groups.stream().map(Group::new).toList();
    }

    static String reason(Outage outage) {
        StringBuilder text = new StringBuilder();
        double endMs = 0; // when the earlier causes would be nearly over, had they not been interrupted
        for (Part part : main(outage)) {
            text.append(text.isEmpty() ? "" : part.fromMs() < endMs ? ", and at times " : ", then ")
                    .append(describe(part, part.ms() < WHOLE_SHARE * (double) outage.ms()));
            endMs = Math.max(endMs, (double) part.fromMs() + WHOLE_SHARE * (double) part.ms());
        }
        return text.toString();
    }

    private static List<Part> main(Outage outage) {
        double longest =
                (double) outage.causes().stream().mapToLong(Part::ms).max().orElse(0);
        return outage.causes().stream()
                .filter(part ->
                        part.ms() >= Math.min(longest, Math.max(LISTED_MS, LISTED_SHARE * (double) outage.ms())))
                .toList();
    }

    /** Describes one cause, and optionally how long it applied. */
    public static String describe(Part part, boolean withLength) {
        return describe(part.cause())
                + (withLength ? " (" + time((double) part.ms()) + ")" : "")
                + (part.withoutControllerMs() > LISTED_SHARE * (double) part.ms()
                        ? ", and for " + time((double) part.withoutControllerMs()) + " no controller is active"
                        : "");
    }

    private static String describe(OutageCause cause) {
        return switch (cause) {
            case OutageCause.NotKnown _ -> "the cause is not known";
            case OutageCause.NoLeader _ -> "there is no leader";
            case OutageCause.LeaderStopped(int broker, boolean paused) ->
                "leader " + broker + " is " + (paused ? "paused" : "down");
            case OutageCause.BelowMinIsr(int minimum) -> "the ISR is below its minimum of " + minimum;
            case OutageCause.FollowerWait wait -> followers(wait);
            case OutageCause.OutsiderWait(int broker, long caughtUpMs, long lagTimeMs) ->
                "the high watermark waits for broker " + broker + ", which is behind and outside the ISR; it was"
                        + " last caught up at " + Extent.seconds(TimeUnit.MILLISECONDS.toNanos(caughtUpMs))
                        + ", and the leader counts it as caught up for " + time((double) lagTimeMs)
                        + " from then (replica.lag.time.max.ms)";
            case OutageCause.Unreachable(int broker) -> "the client cannot reach leader " + broker;
            case OutageCause.WrongLeader(int asked, int leader) ->
                "broker " + leader + " leads, but the client last asked broker " + asked;
            case OutageCause.ErrorResponse(int broker, String error, boolean injected) ->
                (injected ? "a fault answers for broker " + broker : "broker " + broker + " answers") + " with "
                        + error;
            case OutageCause.NoAnswer(int broker) -> "leader " + broker + " does not answer";
            case OutageCause.OtherPartition(String partition, OutageCause other) ->
                "the requests queue behind one for " + partition + ", where " + describe(other);
            case OutageCause.CoordinatorWait(int broker) -> "the client waits for its coordinator, broker " + broker;
            case OutageCause.OpenTransaction _ -> "an open transaction holds back the last stable offset";
            case OutageCause.ControllersStopped(List<Integer> controllers, boolean majority) ->
                nodes("controller", controllers, "{targets} {is|are} not running")
                        + (majority ? "" : ", so elections fail for lack of a majority");
            case OutageCause.FailedElections(int epochs) ->
                "the quorum elects no leader in " + Plurals.counted(epochs, "epoch");
        };
    }

    private static String followers(OutageCause.FollowerWait wait) {
        String standing = switch (wait.standing()) {
            case BEHIND -> "which {is|are} in the ISR but behind";
            case STOPPED -> "which {is|are} in the ISR but not running";
            case CUT_OFF -> "which {is|are} in the ISR but cut off";
            case LEAVING -> "whose removal from the ISR is not confirmed to the leader";
            case JOINING -> "which {is|are} proposed for the ISR";
        };
        return nodes("broker", wait.brokers(), "the high watermark waits for {targets}, " + standing);
    }

    private static String nodes(String role, List<Integer> ids, String sentence) {
        return TargetText.fill(sentence, ids.stream().map(id -> role + "-" + id).toList(), Map.of());
    }
}
