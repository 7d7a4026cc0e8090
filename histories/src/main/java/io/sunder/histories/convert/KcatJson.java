package io.sunder.histories.convert;

import io.sunder.histories.convert.ClientLog.PollGrouper;
import io.sunder.histories.history.MalformedEventException;
import java.util.List;

/**
 * Imports the output of {@code kcat -J}, one record per line:
 * {@code
 * {"topic":"orders","partition":0,"offset":7,"tstype":"create","ts":1700000000001,"broker":1,
 * "key":null,"payload":"x"}}.
 * Event times are the record timestamps. {@link KcatNotices} reads the other lines.
 */
final class KcatJson extends ClientLog {
    KcatJson() {
        super("kcat", "output of kcat -J", "kcat -C -J -b localhost:9092 -t orders -o beginning -e");
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return JsonLine.firstIs(firstLines, KcatJson::isRecord)
                || (firstLines.stream().allMatch(ToolNotices::matches)
                        && firstLines.stream().anyMatch(KcatNotices.END_OFFSET.asMatchPredicate()));
    }

    private static boolean isRecord(JsonLine line) {
        return line.hasText("topic")
                && line.hasNumber("partition")
                && line.hasNumber("offset")
                && line.node().has("payload");
    }

    @Override
    boolean hasRecordTimes() {
        return true;
    }

    @Override
    boolean isWhole(String line) {
        return JsonLine.endsWithBrace(line);
    }

    @Override
    Reader reader(List<String> firstLines) {
        PollGrouper polls = new PollGrouper(name());
        return new KcatNotices(name(), polls, line -> {
            if (!isRecord(line)) {
                throw new MalformedEventException(
                        "is not a kcat record: topic, partition, offset or payload is missing");
            }
            long offset = line.number("offset");
            String partition = line.topicPartition();
            String value = line.value("payload", offset);
            long nanos = line.hasNumber("ts") ? line.number("ts") * Entry.NANOS_PER_MS : Entry.UNTIMED;
            return Entry.read(Math.max(nanos, Entry.UNTIMED), name(), sink -> {
                sink.recordKey(partition, offset, line.recordKey());
                polls.read(sink, partition, offset, value);
            });
        });
    }
}
