package io.sunder.harness.broker.metadata;

import java.nio.ByteBuffer;

/** Decodes the records in a target's metadata log. */
public sealed interface MetadataDecoder permits KafkaMetadataDecoder, BuiltInMetadataDecoder {
    /**
     * Applies the value of one record to an image. Records that the image does not need are ignored.
     *
     * @throws RuntimeException if the record is malformed, has an unsupported version, or contradicts the image
     */
    void apply(ByteBuffer value, PartitionImage image);
}
