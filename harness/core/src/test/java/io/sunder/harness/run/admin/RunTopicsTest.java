package io.sunder.harness.run.admin;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class RunTopicsTest {
    private static void requireDeleted(Errors error, boolean stillDescribed) throws IOException {
        RunTopics.requireDeleted(new DeletableTopicResult().setErrorCode(error.code()), stillDescribed);
    }

    @Test
    void anUnknownTopicIsDeletedOnlyIfTheBrokerNoLongerDescribesIt() {
        assertThrows(IOException.class, () -> requireDeleted(Errors.UNKNOWN_TOPIC_ID, true));
        assertDoesNotThrow(() -> requireDeleted(Errors.UNKNOWN_TOPIC_ID, false));
    }

    @Test
    void anyOtherResponseDecidesAlone() {
        assertDoesNotThrow(() -> requireDeleted(Errors.NONE, true));
        assertThrows(NotControllerException.class, () -> requireDeleted(Errors.NOT_CONTROLLER, false));
    }
}
