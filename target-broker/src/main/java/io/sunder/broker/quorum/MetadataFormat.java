package io.sunder.broker.quorum;

import io.sunder.broker.replica.BrokerState;
import io.sunder.broker.replica.BrokerState.Endpoint;
import io.sunder.broker.replica.MetadataRecord;
import io.sunder.broker.replica.PartitionRegistration;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.utils.Utils;

/**
 * The binary format of metadata records: a format version, a record type, then the fields in declaration order as
 * written by {@link DataOutputStream}. Lists and maps are prefixed with their size. Version 1, which is read but not
 * written, lacks the original replicas of a reassignment.
 *
 * <p>The harness reads partition records too, in {@code BuiltInMetadataDecoder}.
 */
public final class MetadataFormat {
    private static final int VERSION = 2;
    private static final int WITHOUT_ORIGINAL = 1;
    private static final int BROKER = 1;
    private static final int TOPIC = 2;
    private static final int TOPIC_REMOVED = 3;
    private static final int PARTITION = 4;
    private static final int SETTINGS = 5;
    private static final int PRODUCER_IDS = 6;

    private MetadataFormat() {}

    /** Serializes a record. */
    public static byte[] encode(MetadataRecord record) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            write(record, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void write(MetadataRecord record, DataOutputStream out) throws IOException {
        if (record instanceof MetadataRecord.Broker broker) {
            out.writeByte(BROKER);
            writeBroker(broker.state(), out);
        } else if (record instanceof MetadataRecord.Topic topic) {
            out.writeByte(TOPIC);
            out.writeUTF(topic.name());
            out.writeLong(topic.id().getMostSignificantBits());
            out.writeLong(topic.id().getLeastSignificantBits());
        } else if (record instanceof MetadataRecord.TopicRemoved removed) {
            out.writeByte(TOPIC_REMOVED);
            out.writeUTF(removed.name());
        } else if (record instanceof MetadataRecord.Partition partition) {
            out.writeByte(PARTITION);
            writePartition(partition.state(), out);
        } else if (record instanceof MetadataRecord.Settings settings) {
            out.writeByte(SETTINGS);
            out.writeUTF(settings.scope());
            out.writeInt(settings.values().size());
            for (Map.Entry<String, String> entry : new TreeMap<>(settings.values()).entrySet()) {
                out.writeUTF(entry.getKey());
                out.writeUTF(entry.getValue());
            }
        } else if (record instanceof MetadataRecord.ProducerIds ids) {
            out.writeByte(PRODUCER_IDS);
            out.writeLong(ids.next());
        }
    }

    private static void writeBroker(BrokerState state, DataOutputStream out) throws IOException {
        out.writeInt(state.id());
        out.writeLong(state.epoch());
        out.writeUTF(state.incarnation());
        out.writeUTF(state.rack());
        out.writeInt(state.endpoints().size());
        for (Endpoint endpoint : state.endpoints()) {
            out.writeUTF(endpoint.listener());
            out.writeUTF(endpoint.host());
            out.writeInt(endpoint.port());
        }
        out.writeBoolean(state.fenced());
        out.writeBoolean(state.shuttingDown());
    }

    private static void writePartition(PartitionRegistration state, DataOutputStream out) throws IOException {
        out.writeUTF(state.id().topic());
        out.writeInt(state.id().partition());
        out.writeInt(state.leader());
        out.writeInt(state.leaderEpoch());
        out.writeInt(state.partitionEpoch());
        for (List<Integer> ids :
                List.of(state.replicas(), state.isr(), state.eligible(), state.target(), state.original())) {
            out.writeInt(ids.size());
            for (int id : ids) {
                out.writeInt(id);
            }
        }
        out.writeInt(state.lastLeader());
    }

    /**
     * Deserializes a record.
     *
     * @throws CorruptRecordException if the bytes are not a valid record
     */
    public static MetadataRecord decode(ByteBuffer bytes) {
        byte[] copy = Utils.toArray(bytes);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(copy))) {
            int version = in.readByte();
            if (version != VERSION && version != WITHOUT_ORIGINAL) {
                throw new CorruptRecordException("a metadata record has format " + version + ", neither "
                        + WITHOUT_ORIGINAL + " nor " + VERSION);
            }
            return read(in, version);
        } catch (IOException e) {
            throw new CorruptRecordException("a metadata record of " + copy.length + " bytes is malformed", e);
        }
    }

    private static MetadataRecord read(DataInputStream in, int version) throws IOException {
        int kind = in.readByte();
        return switch (kind) {
            case BROKER -> new MetadataRecord.Broker(readBroker(in));
            case TOPIC -> new MetadataRecord.Topic(in.readUTF(), new Uuid(in.readLong(), in.readLong()));
            case TOPIC_REMOVED -> new MetadataRecord.TopicRemoved(in.readUTF());
            case PARTITION -> new MetadataRecord.Partition(readPartition(in, version));
            case SETTINGS -> readSettings(in);
            case PRODUCER_IDS -> new MetadataRecord.ProducerIds(in.readLong());
            default -> throw new CorruptRecordException("a metadata record has the unknown type " + kind);
        };
    }

    private static BrokerState readBroker(DataInputStream in) throws IOException {
        int id = in.readInt();
        long epoch = in.readLong();
        String incarnation = in.readUTF();
        String rack = in.readUTF();
        List<Endpoint> endpoints = new ArrayList<>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            endpoints.add(new Endpoint(in.readUTF(), in.readUTF(), in.readInt()));
        }
        return new BrokerState(id, epoch, incarnation, rack, endpoints, in.readBoolean(), in.readBoolean());
    }

    private static MetadataRecord readSettings(DataInputStream in) throws IOException {
        String scope = in.readUTF();
        Map<String, String> values = new TreeMap<>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            values.put(in.readUTF(), in.readUTF());
        }
        return new MetadataRecord.Settings(scope, values);
    }

    private static PartitionRegistration readPartition(DataInputStream in, int version) throws IOException {
        TopicPartition id = new TopicPartition(in.readUTF(), in.readInt());
        int leader = in.readInt();
        int leaderEpoch = in.readInt();
        int partitionEpoch = in.readInt();
        List<Integer> replicas = readIds(in);
        List<Integer> isr = readIds(in);
        List<Integer> eligible = readIds(in);
        List<Integer> target = readIds(in);
        List<Integer> original = version == WITHOUT_ORIGINAL ? unknownOriginal(replicas, target) : readIds(in);
        return new PartitionRegistration(
                id, leader, leaderEpoch, partitionEpoch, replicas, isr, eligible, target, original, in.readInt());
    }

    /** If the original replicas are unknown, cancelling keeps all replicas, so that no original one is dropped. */
    private static List<Integer> unknownOriginal(List<Integer> replicas, List<Integer> target) {
        return target.isEmpty() ? List.of() : replicas;
    }

    private static List<Integer> readIds(DataInputStream in) throws IOException {
        List<Integer> ids = new ArrayList<>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            ids.add(in.readInt());
        }
        return ids;
    }

    /**
     * Encodes a partition's full state as a tagged field. Kafka's AlterPartition response contains the ISR but not the
     * replicas, which also change when the request completes a reassignment. Other readers skip unknown tags.
     */
    public static final class PartitionTag {
        private static final int TAG = 10_000;

        private PartitionTag() {}

        /** Returns the tagged field for a partition state. */
        public static RawTaggedField of(PartitionRegistration state) {
            return new RawTaggedField(TAG, MetadataFormat.encode(new MetadataRecord.Partition(state)));
        }

        /**
         * Reads the partition state from a list of tagged fields.
         *
         * @throws CorruptRecordException if the field is missing or corrupt
         */
        public static PartitionRegistration read(List<RawTaggedField> fields) {
            for (RawTaggedField field : fields) {
                if (field.tag() == TAG
                        && MetadataFormat.decode(ByteBuffer.wrap(field.data()))
                                instanceof MetadataRecord.Partition partition) {
                    return partition.state();
                }
            }
            throw new CorruptRecordException("the response does not contain the partition state");
        }
    }
}
