package io.sunder.harness.cluster;

/** A node's size-limited disk. */
public interface NodeDisk {
    /** Writes to the disk until it is full, or throws {@link ClusterException} if that fails. */
    void fill();

    /** Frees the space that {@link #fill} used. Has no effect if the disk was not filled. */
    void free();
}
