package io.sunder.harness.broker.metadata;

import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.MetadataChange.Reassignment;
import io.sunder.histories.trace.MetadataChange.Status;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.utils.Utils;

/**
 * The metadata records of the built-in broker, as {@code io.sunder.broker.quorum.MetadataFormat} writes them. The
 * harness does not have the broker's classes, so it reads the fields that it needs itself.
 */
public final class BuiltInMetadataDecoder implements MetadataDecoder {
    private static final int VERSION = 2;
    private static final int BROKER = 1;
    private static final int TOPIC = 2;
    private static final int TOPIC_REMOVED = 3;
    private static final int PARTITION = 4;
    private static final int SETTINGS = 5;

    @Override
    public void apply(ByteBuffer value, PartitionImage image) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(Utils.toArray(value)))) {
            int version = in.readByte();
            if (version != VERSION) {
                throw new UnsupportedVersionException("a metadata record has the format " + version);
            }
            int type = in.readByte();
            if (type == TOPIC) {
                String name = in.readUTF();
                image.addTopic(new Uuid(in.readLong(), in.readLong()), name);
            } else if (type == TOPIC_REMOVED) {
                image.removeTopic(in.readUTF());
            } else if (type == PARTITION) {
                TopicPartition partition = new TopicPartition(in.readUTF(), in.readInt());
                image.put(partition, state(partition, in));
            } else if (type == BROKER && image.hasBrokers()) {
                image.put(broker(in));
            } else if (type == SETTINGS) {
                configure(in, image);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a metadata record is malformed", e);
        }
    }

    /** The built-in broker has no leader recovery state, and keeps one last known leader. */
    private static MetadataChange.Partition state(TopicPartition partition, DataInputStream in) throws IOException {
        int leader = in.readInt();
        int leaderEpoch = in.readInt();
        int partitionEpoch = in.readInt();
        List<Integer> replicas = ids(in);
        List<Integer> isr = ids(in);
        List<Integer> elr = ids(in);
        List<Integer> target = ids(in);
        List<Integer> original = ids(in);
        Reassignment reassignment = target.isEmpty()
                ? Reassignment.NONE
                : new Reassignment(
                        replicas.stream().filter(id -> !original.contains(id)).toList(),
                        replicas.stream().filter(id -> !target.contains(id)).toList());
        int lastLeader = in.readInt();
        List<Integer> lastKnown = lastLeader < 0 ? List.of() : List.of(lastLeader);
        return new MetadataChange.Partition(
                partition.toString(),
                leader,
                leaderEpoch,
                partitionEpoch,
                replicas,
                isr,
                elr,
                lastKnown,
                false,
                Optional.of(reassignment));
    }

    private static List<Integer> ids(DataInputStream in) throws IOException {
        List<Integer> ids = new ArrayList<>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            ids.add(in.readInt());
        }
        return List.copyOf(ids);
    }

    private static MetadataChange.Broker broker(DataInputStream in) throws IOException {
        int id = in.readInt();
        long epoch = in.readLong();
        skipString(in); // the incarnation
        skipString(in); // the rack
        for (int endpoints = in.readInt(); endpoints > 0; endpoints--) {
            skipString(in); // the listener
            skipString(in); // the host
            in.skipNBytes(Integer.BYTES); // the port
        }
        boolean fenced = in.readBoolean();
        Status unfenced = in.readBoolean() ? Status.SHUTTING_DOWN : Status.ACTIVE;
        return new MetadataChange.Broker(id, epoch, fenced ? Status.FENCED : unfenced);
    }

    private static void skipString(DataInputStream in) throws IOException {
        in.skipNBytes(in.readUnsignedShort());
    }

    /** The record has all settings of its scope, which is {@code topic:NAME}, {@code broker:ID} or {@code broker:}. */
    private static void configure(DataInputStream in, PartitionImage image) throws IOException {
        String scope = in.readUTF();
        Map<String, String> values = new HashMap<>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            values.put(in.readUTF(), in.readUTF());
        }
        String owner = scope.substring(scope.indexOf(':') + 1);
        boolean topic = scope.startsWith("topic:");
        int broker = topic || owner.isEmpty() ? -1 : Integer.parseInt(owner);
        for (String name : PartitionImage.SETTINGS) {
            image.put(new MetadataChange.Config(topic ? owner : "", broker, name, values.getOrDefault(name, "")));
        }
    }
}
