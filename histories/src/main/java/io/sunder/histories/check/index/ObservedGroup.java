package io.sunder.histories.check.index;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

    /** A consumer group or share group: its membership, and when it last received records. */
    public final class ObservedGroup {
        String name;
    final Set<Integer> partitions = new HashSet<>();
        final List<String> topics = new ArrayList<>();
        private final LongOpenHashSet allMembers = new LongOpenHashSet();
        int members;
        boolean hadSeveralMembers;
        long changedAt = Records.NONE;
        boolean rebalancesRecorded;
        boolean commits;
        long firstPollTime = Records.NONE;
        long lastPollTime = Records.NONE;
        long lastDeliveryTime = Records.NONE;

        ObservedGroup(String name) {
            this.name = name;
        }

        void joined(long process, long event) {
            allMembers.add(process);
            members++;
            hadSeveralMembers |= members > 1;
            changedAt = event;
        }

        void left(long event) {
            members--;
            changedAt = event;
        }

        void polled(long time, boolean delivered) {
            firstPollTime = firstPollTime == Records.NONE ? time : firstPollTime;
            lastPollTime = time;
            lastDeliveryTime = delivered ? time : lastDeliveryTime;
        }

        /** Returns whether the group has read the partition or subscribed to its topic. */
        public boolean reads(String partitionName, int partition) {
            int dash = partitionName.lastIndexOf('-');
            return partitions.contains(partition)
                    || topics.contains(partitionName)
                    || (dash > 0 && topics.contains(partitionName.substring(0, dash)));
        }



        /** Returns the time of the last poll in nanoseconds since start, or {@link Records#NONE} if there was none. */
        public long lastPollTime() {
            return lastPollTime;
        }

        /**
         * Returns the time of the last poll that returned records, or else of the first poll, in nanoseconds since
         * start.
         */
        public long servedUntil() {
            return lastDeliveryTime == Records.NONE ? firstPollTime : lastDeliveryTime;
        }

        /** Returns {@code group NAME}, or {@code the group} if the history does not name it. */
        public String describe() {
            return name.isEmpty() ? "the group" : "group " + name;
        }

        /** Returns whether the history records the group's rebalances. If so, it records all of them. */
        public boolean rebalancesRecorded() {
            return rebalancesRecorded;
        }

        /**
         * Returns whether this may be a share group, whose members consume one partition concurrently: it never
         * committed an offset, and no partition assignment was recorded. Returns false if the process was never a
         * member.
         */
        public boolean maybeShared(long process) {
            return hadSeveralMembers && allMembers.contains(process) && !commits && !rebalancesRecorded;
        }
    }
