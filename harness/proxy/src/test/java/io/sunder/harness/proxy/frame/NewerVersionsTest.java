package io.sunder.harness.proxy.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.proxy.frame.NewerVersions.Definition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ResponseHeader;
import org.junit.jupiter.api.Test;

/** Invents a next version of EndTxn, whose new fields come before, between and after the known ones. */
class NewerVersionsTest {

    private static final short NEXT = (short) (ApiKeys.END_TXN.latestVersion() + 1);

    private static final FieldSpec ID = field("transactional_id", "COMPACT_STRING");
    private static final FieldSpec PRODUCER = field("producer_id", "INT64");
    private static final FieldSpec EPOCH = field("producer_epoch", "INT16");
    private static final FieldSpec COMMITTED = field("committed", "BOOLEAN");
    private static final FieldSpec THROTTLE = field("throttle_time_ms", "INT32");
    private static final FieldSpec ERROR = field("error_code", "INT16");
    private static final FieldSpec HINTS = field("hints", FieldSpec.ARRAY, struct(field("hint", "COMPACT_STRING")));

    private static FieldSpec field(String name, String type, FieldSpec... fields) {
        return new FieldSpec(name, type, false, -1, List.of(fields));
    }

    private static FieldSpec struct(FieldSpec... fields) {
        return field(
                "",
                FieldSpec.STRUCT,
                Stream.concat(Stream.of(fields), Stream.of(field("_tagged_fields", FieldSpec.TAGS)))
                        .toArray(FieldSpec[]::new));
    }

    private static NewerVersions withRequest(FieldSpec... fields) {
        return new NewerVersions(List.of(
                new Definition("EndTxnRequestData", NEXT, struct(fields), struct(ID, PRODUCER, EPOCH, COMMITTED)),
                new Definition(
                        "EndTxnResponseData",
                        NEXT,
                        struct(THROTTLE, HINTS, ERROR, PRODUCER, EPOCH),
                        struct(THROTTLE, ERROR, PRODUCER, EPOCH))));
    }

    private final NewerVersions newer = withRequest(field("priority", "INT32"), ID, PRODUCER, HINTS, EPOCH, COMMITTED);

    /** Returns a body with the priority 9, the id "t", the producer 7, one hint, the epoch 3, and a commit. */
    private static ByteBuffer body() {
        return ByteBuffer.allocate(32)
                .putInt(9)
                .put(new byte[] {2, 't'})
                .putLong(7)
                .put(new byte[] {2, 2, 'h', 0})
                .putShort((short) 3)
                .put(new byte[] {1, 0})
                .flip();
    }

    @Test
    void theKnownFieldsAreReadBetweenTheNewOnes() {
        assertThat(newer.read(new EndTxnRequestData(), NEXT, body()))
                .isEqualTo(new EndTxnRequestData()
                        .setTransactionalId("t")
                        .setProducerId(7)
                        .setProducerEpoch((short) 3)
                        .setCommitted(true));
    }

    @Test
    void anErrorIsInjectedInTheNewVersion() {
        ByteBuffer request = ByteBuffer.allocate(64)
                .putShort(ApiKeys.END_TXN.id)
                .putShort(NEXT)
                .putInt(5)
                .put(new byte[] {0, 1, 'c', 0})
                .put(body())
                .flip();

        ByteBuffer response = InjectedError.parse(ApiKeys.END_TXN, "NOT_COORDINATOR", Optional.empty())
                .reject(request, newer, new FetchSessionView())
                .flatMap(rejection -> rejection.response().apply(ByteBuffer.allocate(0)))
                .orElseThrow()
                .frame();

        assertThat(response.getInt()).isEqualTo(response.remaining());
        assertThat(ResponseHeader.parse(response, (short) 1).correlationId()).isEqualTo(5);
        assertThat(response.get(response.position() + Integer.BYTES))
                .as("no hints")
                .isEqualTo((byte) 1);
        assertThat(newer.read(new EndTxnResponseData(), NEXT, response).errorCode())
                .isEqualTo(Errors.NOT_COORDINATOR.code());
    }

    @Test
    void aFieldThatWasRemovedOrChangedIsNotMadeUp() {
        for (NewerVersions changed : List.of(
                withRequest(ID, PRODUCER, COMMITTED),
                withRequest(ID, PRODUCER, field("producer_epoch", "INT32"), COMMITTED))) {
            assertThat(changed.problem(new EndTxnRequestData(), NEXT))
                    .contains("the target has removed or changed its field producer_epoch");
            assertThatThrownBy(() -> changed.read(new EndTxnRequestData(), NEXT, body()))
                    .hasMessageContaining("producer_epoch");
        }
    }
}
