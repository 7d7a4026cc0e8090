package io.sunder.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.trace.TracedBatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What the trace of any run with one replicated partition, {@code orders-0}, must look like, in every runtime. */
public final class RecordedTraces {
    private static final String PARTITION = "orders-0";

    private RecordedTraces() {}

    /** Asserts that the trace of a run is complete and in causal order, and returns the names of its APIs. */
    public static Set<String> assertComplete(Path run) {
        List<TraceEntry> entries = new ArrayList<>();
        TraceSummary summary = TraceFile.of(RunDirectory.of(run).history()).read(entries::add);
        assertThat(summary.status()).as(summary.describe()).isEqualTo(TraceSummary.Status.COMPLETE);
        assertThat(entries.stream().filter(TraceGap.class::isInstance)).isEmpty();
        assertThat(entries.stream().map(TraceEntry::timeNanos).toList()).isSorted();
        assertThat(entries.getLast().eventsBefore()).isPositive();

        Set<String> apis = new TreeSet<>();
        Set<Long> produced = new HashSet<>();
        Set<Integer> epochs = new HashSet<>();
        int replicated = 0;
        for (TraceEntry entry : entries) {
            if (entry instanceof MetadataChange change
                    && change.state() instanceof MetadataChange.Partition state
                    && state.partition().equals(PARTITION)) {
                epochs.add(state.leaderEpoch());
            } else if (entry instanceof TraceMessage message) {
                apis.add(message.body().api());
                replicated += checkBatches(message, produced, epochs);
            }
        }
        assertThat(replicated).as("batches in Fetch responses").isPositive();
        return apis;
    }

    /** A batch is fetched only after it was produced, and after the epoch of its leader was committed. */
    private static int checkBatches(TraceMessage message, Set<Long> produced, Set<Integer> epochs) {
        int fetched = 0;
        for (MessageBody.Part part : message.body().partitions()) {
            if (part instanceof ProduceApi.Records records) {
                records.batches().forEach(batch -> produced.add(batch.checksum()));
            } else if (part instanceof FetchApi.Result result
                    && part.partition().equals(PARTITION)) {
                for (TracedBatch batch : result.batches()) {
                    boolean data =
                            batch.kind() == TracedBatch.Kind.DATA || batch.kind() == TracedBatch.Kind.TRANSACTIONAL;
                    assertThat(!data || produced.contains(batch.checksum()))
                            .as("produced: %s", message)
                            .isTrue();
                    assertThat(epochs).as("committed: %s", message).contains(batch.leaderEpoch());
                    fetched++;
                }
            }
        }
        return fetched;
    }
}
