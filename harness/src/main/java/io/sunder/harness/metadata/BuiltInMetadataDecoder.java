package io.sunder.harness.metadata;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.utils.Utils;

/**
 * The metadata records of the built-in broker, as {@code io.sunder.broker.quorum.MetadataFormat} writes them. The
 * harness does not have the broker's classes, so it reads the leading fields of two record types itself.
 */
public final class BuiltInMetadataDecoder implements MetadataDecoder {
    private static final int VERSION = 2;
    private static final int TOPIC_REMOVED = 3;
    private static final int PARTITION = 4;

    @Override
    public void apply(ByteBuffer value, PartitionImage image) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(Utils.toArray(value)))) {
            int version = in.readByte();
            if (version != VERSION) {
                throw new UnsupportedVersionException("a metadata record has the format " + version);
            }
            int type = in.readByte();
            if (type == TOPIC_REMOVED) {
                image.removeTopic(in.readUTF());
            } else if (type == PARTITION) {
                image.put(new TopicPartition(in.readUTF(), in.readInt()), state(in));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a metadata record is malformed", e);
        }
    }

    private static PartitionState state(DataInputStream in) throws IOException {
        int leader = in.readInt();
        int epoch = in.readInt();
        in.skipNBytes(Integer.BYTES); // the partition epoch
        in.skipNBytes((long) Integer.BYTES * in.readInt()); // the replicas
        return new PartitionState(leader, epoch, ids(in), ids(in));
    }

    private static List<Integer> ids(DataInputStream in) throws IOException {
        List<Integer> ids = new ArrayList<>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            ids.add(in.readInt());
        }
        return ids;
    }
}
