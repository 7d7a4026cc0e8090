package io.sunder.harness.proxy.flow;

/**
 * Measures a toxic of the real Toxiproxy, in a {@link DetourStage}. Its meter has the bytes that entered Toxiproxy,
 * those that have not come out, and the connections that were affected.
 *
 * @param forwardsNothing whether the toxic keeps all bytes from the toxics after it
 * @param holds whether it holds all bytes. Toxiproxy lets a chunk escape whenever a neighbouring toxic is added or
 *     removed
 * @param closesAfter the bytes after which it closes a connection; negative if it closes none
 * @param resets whether it resets connections. Toxiproxy only closes those that are older than the toxic
 * @param delaysEnd whether it delays the end of a stream
 */
public record ObserverToxic(boolean forwardsNothing, boolean holds, long closesAfter, boolean resets, boolean delaysEnd)
        implements Toxic.Attributes {}
