package io.sunder.harness.signature;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReloadedCoordinatorsTest {
    private static final String PARTITION = "__transaction_state-0";

    private final TraceBuilder trace = new TraceBuilder().partition(PARTITION);

    private long respond(int broker) {
        TraceMessage request = trace.request(
                TraceBuilder.CLIENT, broker, new GroupApi.Request("Heartbeat", "g", "m", 1, "", -1, -1, List.of()));
        return trace.respond(request, new GroupApi.Response("Heartbeat", MessageBody.NO_ERROR, List.of()))
                .sequence();
    }

    /** Broker 1 sends the first response in epoch 0. An election after the second response does not count. */
    @ParameterizedTest
    @CsvSource({"1, 0, false", "1, 2, true", "2, 0, true"})
    void anotherBrokerOrAnotherEpochHasLoadedTheLog(int broker, int epoch, boolean reloaded, @TempDir Path run) {
        trace.state(1, 0, 1, 2);
        long first = respond(1);
        trace.state(1, epoch, 1, 2);
        long second = respond(broker);
        trace.state(2, 3, 1, 2);
        trace.write(run.resolve(TraceFile.NAME));

        assertEquals(
                reloaded,
                ReloadedCoordinators.between(TraceFile.at(run.resolve(TraceFile.NAME)), PARTITION, first, second));
    }
}
