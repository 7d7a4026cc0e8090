package io.sunder.harness.fault;

/** Changes the voter set of the controller quorum (KIP-853). Each method makes one attempt. Thread-safe. */
public interface VoterChanges {
    /** Returns whether the controller was removed. If not, the removal may still take effect. */
    boolean tryRemove(int controller);

    /** Returns whether the controller is now a voter, and no earlier attempt to remove it can still be committed. */
    boolean tryAdd(int controller);
}
