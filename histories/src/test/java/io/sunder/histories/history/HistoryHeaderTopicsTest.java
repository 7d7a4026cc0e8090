package io.sunder.histories.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.Contract.RetentionLimits;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** A topic's entry in the header overrides the run's contract. */
class HistoryHeaderTopicsTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final HistoryHeader HEADER = header("""
            "contract":{"retention-ms":5000,"max-record-bytes":300},
            "claim":{"min-insync-replicas":2},
            "topics":["views",
              {"name":"views-2","contract":{"cleanup-policy":"compact","retention":"unlimited"}},
              {"name":"audit","contract":{"min-insync-replicas":1,"retention-bytes":8000000000}}]""");

    @Test
    void aPartitionHasTheContractOfItsTopic() {
        assertEquals(CleanupPolicy.DELETE, HEADER.judgedBy("views-2").cleanupPolicy());
        assertEquals(CleanupPolicy.COMPACT, HEADER.judgedBy("views-2-0").cleanupPolicy());
        assertEquals(HEADER.contract(), HEADER.contract("unlisted-0"));
        assertEquals(Set.of("views-2", "audit"), HEADER.topicContracts().keySet());
    }

    @Test
    void aTopicInheritsTheRetentionSettingsThatItDoesNotOverride() {
        assertEquals(RecordRetention.LIMITED, HEADER.contract().retention());
        assertEquals(
                Optional.of(new RetentionLimits(5000, 8_000_000_000L, 300)),
                HEADER.contract("audit-0").retentionLimits());
        assertEquals(Optional.empty(), HEADER.contract("views-2-0").retentionLimits());
    }

    @Test
    void aClaimThatEqualsTheRunsContractStillAppliesToAWeakerTopic() {
        assertEquals(1, HEADER.contract("audit-0").minInsyncReplicas());
        assertEquals(2, HEADER.judgedBy("audit-0").minInsyncReplicas());
    }

    @Test
    void retentionDeletesOnlyAtItsLimits() {
        RetentionLimits limits = new RetentionLimits(5000, 1000, 300);
        assertFalse(limits.mayDeleteBySize(3));
        assertTrue(limits.mayDeleteBySize(4));

        RetentionLimits none = new RetentionLimits(-1, -1, 300);
        assertFalse(none.mayDeleteBySize(Long.MAX_VALUE));
    }

    @Test
    void theHeaderIsReadAsItWasWritten() {
        assertEquals(
                HEADER, HeaderJson.read(JSON.readTree(HeaderJson.write(HEADER).toString())));
    }

    @Test
    void anInvalidFieldOfATopicIsRejected() {
        var error = assertThrows(
                IllegalArgumentException.class,
                () -> header("\"topics\":[{\"name\":\"a\",\"contract\":{\"retention-ms\":\"1h\"}}]"));
        assertTrue(error.getMessage().contains("retention-ms must be an integer"), error.getMessage());
    }

    @Test
    void aClaimThatWouldNotBeCheckedIsRejected() {
        var misspelt = assertThrows(IllegalArgumentException.class, () -> header("\"claim\":{\"akcs\":\"all\"}"));
        assertTrue(misspelt.getMessage().contains("no field 'akcs'"), misspelt.getMessage());

        var notAList =
                assertThrows(MalformedEventException.class, () -> header("\"claim\":{\"guarantees\":\"durability\"}"));
        assertTrue(notAList.getMessage().contains("must be a list"), notAList.getMessage());
    }

    private static HistoryHeader header(String fields) {
        return HeaderJson.read(JSON.readTree("{\"format\":\"sunder-history/1\"," + fields + "}"));
    }
}
