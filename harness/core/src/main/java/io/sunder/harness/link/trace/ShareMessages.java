package io.sunder.harness.link.trace;

import static io.sunder.harness.link.trace.MessageFields.error;
import static io.sunder.harness.link.trace.MessageFields.flatten;
import static io.sunder.harness.link.trace.MessageFields.text;

import io.sunder.histories.trace.ShareFetchApi.Acquired;
import io.sunder.histories.trace.ShareFetchApi.Partition;
import io.sunder.histories.trace.ShareFetchApi.Request;
import io.sunder.histories.trace.ShareFetchApi.Response;
import io.sunder.histories.trace.ShareFetchApi.Result;
import java.util.List;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;

/** Converts the fetches of share groups. */
final class ShareMessages {
    private final TopicNames names;

    ShareMessages(TopicNames names) {
        this.names = names;
    }

    Request fetch(ShareFetchRequestData data) {
        List<Partition> partitions = flatten(
                data.topics(),
                topic -> topic.partitions(),
                (topic, part) -> new Partition(names.of("", topic.topicId(), part.partitionIndex())));
        return new Request(text(data.groupId()), text(data.memberId()), partitions);
    }

    Response fetch(ShareFetchResponseData data) {
        List<Result> results = flatten(
                data.responses(),
                topic -> topic.partitions(),
                (topic, part) -> new Result(
                        names.of("", topic.topicId(), part.partitionIndex()),
                        error(part.errorCode()),
                        part.acquiredRecords().stream()
                                .map(range ->
                                        new Acquired(range.firstOffset(), range.lastOffset(), range.deliveryCount()))
                                .toList()));
        return new Response(error(data.errorCode()), results);
    }
}
