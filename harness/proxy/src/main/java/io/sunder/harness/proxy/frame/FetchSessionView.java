package io.sunder.harness.proxy.frame;

import io.sunder.harness.proxy.frame.FrameContents.Partition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.requests.FetchMetadata;

/**
 * The partitions that are certainly in the fetch session (KIP-227) of one connection. An incremental request omits
 * those whose position is unchanged, as it is after an error. Requests are parsed only while an error is injected, so a
 * partition that has been idle since before that is unknown. Not thread-safe.
 */
public final class FetchSessionView {
    private final Set<Partition> partitions = new LinkedHashSet<>();
    private FetchMetadata last = FetchMetadata.LEGACY;

    /** Applies a request, which may be the last one again, and returns the partitions that it certainly fetches. */
    List<Partition> after(FetchRequestData request) {
        FetchMetadata now = new FetchMetadata(request.sessionId(), request.sessionEpoch());
        boolean follows = now.epoch() == FetchMetadata.nextEpoch(last.epoch())
                && (last.isFull() || now.sessionId() == last.sessionId());
        if (now.isFull() || !(follows || now.equals(last))) {
            partitions.clear();
        }
        last = now;
        partitions.addAll(FrameContents.partitions(request));
        for (var topic : request.forgottenTopicsData()) {
            topic.partitions()
                    .forEach(index -> partitions.remove(new Partition(topic.topic(), topic.topicId(), index)));
        }
        return List.copyOf(partitions);
    }
}
