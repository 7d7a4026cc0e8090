package io.sunder.harness.proxy.frame;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * The errors with which a broker or a controller answers each API, and where the response has them. The sources are
 * the Javadoc and the schemas of Kafka's responses, and the code that handles the requests and the responses.
 */
final class ErrorPlaces {
    /** Where a response has an error. */
    enum Place {
        /** The whole request fails, as in {@code AbstractRequest.getErrorResponse}. */
        REQUEST,
        /** A partition, a topic or a member fails, and the response itself has no error. */
        PART,
        /** A part fails, and the client acts on the server's state that comes with it, which no link can make up. */
        STATEFUL
    }

    /** Any request handler can throw these. */
    private static final Set<Errors> OF_ALL_APIS =
            EnumSet.of(Errors.UNKNOWN_SERVER_ERROR, Errors.INVALID_REQUEST, Errors.UNSUPPORTED_VERSION);

    /** The errors of the table that the APIs outside it have too. These also have all errors outside the table. */
    private static final Set<Errors> OF_OTHER_APIS = errors("""
            BROKER_NOT_AVAILABLE CLUSTER_AUTHORIZATION_FAILED CONCURRENT_TRANSACTIONS COORDINATOR_LOAD_IN_PROGRESS
            COORDINATOR_NOT_AVAILABLE BROKER_ID_NOT_REGISTERED FENCED_LEADER_EPOCH FENCED_MEMBER_EPOCH
            GROUP_AUTHORIZATION_FAILED GROUP_ID_NOT_FOUND GROUP_MAX_SIZE_REACHED INCONSISTENT_CLUSTER_ID
            INVALID_GROUP_ID INVALID_REPLICATION_FACTOR INVALID_REPLICA_ASSIGNMENT INVALID_TOPIC_EXCEPTION
            KAFKA_STORAGE_ERROR LEADER_NOT_AVAILABLE NON_EMPTY_GROUP NOT_CONTROLLER NOT_COORDINATOR
            NOT_LEADER_OR_FOLLOWER OFFSET_OUT_OF_RANGE POLICY_VIOLATION REBOOTSTRAP_REQUIRED REPLICA_NOT_AVAILABLE
            REQUEST_TIMED_OUT STALE_BROKER_EPOCH THROTTLING_QUOTA_EXCEEDED TOPIC_AUTHORIZATION_FAILED
            TRANSACTIONAL_ID_AUTHORIZATION_FAILED UNKNOWN_LEADER_EPOCH UNKNOWN_MEMBER_ID UNKNOWN_TOPIC_ID
            UNKNOWN_TOPIC_OR_PARTITION UNRELEASED_INSTANCE_ID UNSUPPORTED_COMPRESSION_TYPE INVALID_RECORD
            RESOURCE_NOT_FOUND DUPLICATE_RESOURCE
            """);

    /** Each row has APIs, a place and errors. Rows add up. */
    private static final String TABLE = """
            Produce Fetch ListOffsets OffsetForLeaderEpoch WriteTxnMarkers | PART | NOT_LEADER_OR_FOLLOWER
              UNKNOWN_TOPIC_OR_PARTITION KAFKA_STORAGE_ERROR UNKNOWN_SERVER_ERROR;
            Produce Fetch ListOffsets OffsetForLeaderEpoch | PART | TOPIC_AUTHORIZATION_FAILED;
            Fetch ListOffsets OffsetForLeaderEpoch | PART | FENCED_LEADER_EPOCH UNKNOWN_LEADER_EPOCH
              REPLICA_NOT_AVAILABLE;
            Produce WriteTxnMarkers | PART | NOT_ENOUGH_REPLICAS NOT_ENOUGH_REPLICAS_AFTER_APPEND REQUEST_TIMED_OUT
              CORRUPT_MESSAGE MESSAGE_TOO_LARGE RECORD_LIST_TOO_LARGE INVALID_PRODUCER_EPOCH
              UNSUPPORTED_FOR_MESSAGE_FORMAT;
            Produce | PART | UNKNOWN_TOPIC_ID INVALID_TOPIC_EXCEPTION INVALID_RECORD INVALID_TIMESTAMP
              UNSUPPORTED_COMPRESSION_TYPE OUT_OF_ORDER_SEQUENCE_NUMBER DUPLICATE_SEQUENCE_NUMBER UNKNOWN_PRODUCER_ID
              INVALID_PRODUCER_ID_MAPPING INVALID_TXN_STATE CONCURRENT_TRANSACTIONS TRANSACTION_ABORTABLE
              NETWORK_EXCEPTION;
            Produce | REQUEST | INVALID_REQUIRED_ACKS TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            Produce Fetch WriteTxnMarkers InitProducerId AddPartitionsToTxn | REQUEST | CLUSTER_AUTHORIZATION_FAILED;
            WriteTxnMarkers | PART | TRANSACTION_COORDINATOR_FENCED NOT_COORDINATOR COORDINATOR_LOAD_IN_PROGRESS;
            Fetch | PART | OFFSET_OUT_OF_RANGE OFFSET_NOT_AVAILABLE UNKNOWN_TOPIC_ID INCONSISTENT_TOPIC_ID
              CORRUPT_MESSAGE UNSUPPORTED_COMPRESSION_TYPE;
            Fetch | REQUEST | FETCH_SESSION_ID_NOT_FOUND INVALID_FETCH_SESSION_EPOCH FETCH_SESSION_TOPIC_ID_ERROR
              INCONSISTENT_CLUSTER_ID UNKNOWN_SERVER_ERROR;
            Fetch | STATEFUL | OFFSET_MOVED_TO_TIERED_STORAGE;
            ListOffsets | PART | OFFSET_NOT_AVAILABLE LEADER_NOT_AVAILABLE REQUEST_TIMED_OUT
              UNSUPPORTED_FOR_MESSAGE_FORMAT;
            Metadata | PART | UNKNOWN_TOPIC_OR_PARTITION UNKNOWN_TOPIC_ID LEADER_NOT_AVAILABLE INVALID_TOPIC_EXCEPTION
              TOPIC_AUTHORIZATION_FAILED INVALID_REPLICATION_FACTOR;
            Metadata | REQUEST | REBOOTSTRAP_REQUIRED;

            FindCoordinator | REQUEST | COORDINATOR_NOT_AVAILABLE GROUP_AUTHORIZATION_FAILED
              TRANSACTIONAL_ID_AUTHORIZATION_FAILED CLUSTER_AUTHORIZATION_FAILED;
            JoinGroup SyncGroup Heartbeat LeaveGroup ConsumerGroupHeartbeat ShareGroupHeartbeat OffsetCommit OffsetFetch
              OffsetDelete TxnOffsetCommit AlterShareGroupOffsets DeleteShareGroupOffsets | REQUEST | NOT_COORDINATOR
              COORDINATOR_NOT_AVAILABLE COORDINATOR_LOAD_IN_PROGRESS GROUP_AUTHORIZATION_FAILED INVALID_GROUP_ID
              GROUP_ID_NOT_FOUND;
            JoinGroup SyncGroup Heartbeat ConsumerGroupHeartbeat ShareGroupHeartbeat OffsetCommit OffsetFetch
              TxnOffsetCommit | REQUEST | UNKNOWN_MEMBER_ID;
            JoinGroup SyncGroup Heartbeat OffsetCommit TxnOffsetCommit | REQUEST | FENCED_INSTANCE_ID
              REBALANCE_IN_PROGRESS ILLEGAL_GENERATION;
            JoinGroup SyncGroup | REQUEST | INCONSISTENT_GROUP_PROTOCOL;
            JoinGroup | REQUEST | INVALID_SESSION_TIMEOUT GROUP_MAX_SIZE_REACHED MEMBER_ID_REQUIRED;
            LeaveGroup | PART | UNKNOWN_MEMBER_ID FENCED_INSTANCE_ID;
            ConsumerGroupHeartbeat ShareGroupHeartbeat | REQUEST | FENCED_MEMBER_EPOCH GROUP_MAX_SIZE_REACHED
              TOPIC_AUTHORIZATION_FAILED;
            ConsumerGroupHeartbeat | REQUEST | UNRELEASED_INSTANCE_ID FENCED_INSTANCE_ID UNSUPPORTED_ASSIGNOR
              INVALID_REGULAR_EXPRESSION;
            OffsetCommit TxnOffsetCommit OffsetFetch | REQUEST | STALE_MEMBER_EPOCH;
            OffsetCommit TxnOffsetCommit | REQUEST | INVALID_COMMIT_OFFSET_SIZE FENCED_MEMBER_EPOCH REQUEST_TIMED_OUT;
            OffsetCommit TxnOffsetCommit | PART | OFFSET_METADATA_TOO_LARGE;
            OffsetCommit TxnOffsetCommit OffsetFetch | PART | UNKNOWN_TOPIC_ID;
            OffsetCommit TxnOffsetCommit OffsetFetch OffsetDelete AddPartitionsToTxn | PART | TOPIC_AUTHORIZATION_FAILED
              UNKNOWN_TOPIC_OR_PARTITION;
            OffsetFetch | PART | UNSTABLE_OFFSET_COMMIT;
            OffsetDelete | PART | GROUP_SUBSCRIBED_TO_TOPIC;
            OffsetDelete AlterShareGroupOffsets DeleteShareGroupOffsets | REQUEST | NON_EMPTY_GROUP;

            InitProducerId AddPartitionsToTxn AddOffsetsToTxn EndTxn TxnOffsetCommit | PART | NOT_COORDINATOR
              COORDINATOR_NOT_AVAILABLE COORDINATOR_LOAD_IN_PROGRESS CONCURRENT_TRANSACTIONS PRODUCER_FENCED
              INVALID_PRODUCER_EPOCH INVALID_PRODUCER_ID_MAPPING INVALID_TXN_STATE TRANSACTION_ABORTABLE
              TRANSACTIONAL_ID_AUTHORIZATION_FAILED UNKNOWN_PRODUCER_ID;
            InitProducerId | REQUEST | INVALID_TRANSACTION_TIMEOUT;
            AddPartitionsToTxn | PART | OPERATION_NOT_ATTEMPTED;
            AddOffsetsToTxn | REQUEST | GROUP_AUTHORIZATION_FAILED;
            TxnOffsetCommit | REQUEST | UNSUPPORTED_FOR_MESSAGE_FORMAT;

            ShareFetch ShareAcknowledge | REQUEST | SHARE_SESSION_NOT_FOUND INVALID_SHARE_SESSION_EPOCH
              GROUP_AUTHORIZATION_FAILED;
            ShareFetch | REQUEST | SHARE_SESSION_LIMIT_REACHED;
            ShareFetch ShareAcknowledge | STATEFUL | NOT_LEADER_OR_FOLLOWER FENCED_LEADER_EPOCH INVALID_RECORD_STATE
              KAFKA_STORAGE_ERROR CORRUPT_MESSAGE;
            ShareFetch ShareAcknowledge AlterShareGroupOffsets DeleteShareGroupOffsets | STATEFUL | UNKNOWN_TOPIC_ID
              UNKNOWN_TOPIC_OR_PARTITION TOPIC_AUTHORIZATION_FAILED;

            AlterPartition AssignReplicasToDirs BrokerHeartbeat BrokerRegistration ElectLeaders
              AlterPartitionReassignments | REQUEST | NOT_CONTROLLER CLUSTER_AUTHORIZATION_FAILED REQUEST_TIMED_OUT;
            AlterPartition AssignReplicasToDirs BrokerHeartbeat | REQUEST | STALE_BROKER_EPOCH BROKER_ID_NOT_REGISTERED;
            BrokerRegistration | REQUEST | DUPLICATE_BROKER_REGISTRATION INCONSISTENT_CLUSTER_ID INVALID_REGISTRATION
              BROKER_ID_NOT_REGISTERED;
            AlterPartition AssignReplicasToDirs | PART | UNKNOWN_TOPIC_ID UNKNOWN_TOPIC_OR_PARTITION;
            AlterPartition | PART | FENCED_LEADER_EPOCH INVALID_UPDATE_VERSION INELIGIBLE_REPLICA NEW_LEADER_ELECTED
              OPERATION_NOT_ATTEMPTED INVALID_REQUEST;
            AssignReplicasToDirs DescribeQuorum | PART | NOT_LEADER_OR_FOLLOWER;
            ElectLeaders AlterPartitionReassignments DescribeQuorum | PART | UNKNOWN_TOPIC_OR_PARTITION;
            ElectLeaders | PART | ELECTION_NOT_NEEDED PREFERRED_LEADER_NOT_AVAILABLE ELIGIBLE_LEADERS_NOT_AVAILABLE;
            AlterPartitionReassignments | PART | NO_REASSIGNMENT_IN_PROGRESS INVALID_REPLICA_ASSIGNMENT
              INVALID_REPLICATION_FACTOR;
            Vote BeginQuorumEpoch EndQuorumEpoch FetchSnapshot DescribeQuorum | REQUEST | BROKER_NOT_AVAILABLE;
            Vote BeginQuorumEpoch EndQuorumEpoch FetchSnapshot | REQUEST | INCONSISTENT_CLUSTER_ID;
            Vote BeginQuorumEpoch EndQuorumEpoch FetchSnapshot DescribeQuorum DescribeLogDirs
              DescribeUserScramCredentials | REQUEST | CLUSTER_AUTHORIZATION_FAILED;
            Vote BeginQuorumEpoch EndQuorumEpoch FetchSnapshot | STATEFUL | FENCED_LEADER_EPOCH INCONSISTENT_VOTER_SET
              UNKNOWN_TOPIC_OR_PARTITION;
            Vote BeginQuorumEpoch | STATEFUL | INVALID_VOTER_KEY;
            FetchSnapshot | STATEFUL | NOT_LEADER_OR_FOLLOWER UNKNOWN_LEADER_EPOCH SNAPSHOT_NOT_FOUND
              POSITION_OUT_OF_RANGE;
            DescribeLogDirs | STATEFUL | KAFKA_STORAGE_ERROR;
            DescribeUserScramCredentials | PART | RESOURCE_NOT_FOUND DUPLICATE_RESOURCE
            """;

    private static final Map<ApiKeys, Map<Errors, Set<Place>>> PLACES = parse();

    private ErrorPlaces() {}

    private static Map<ApiKeys, Map<Errors, Set<Place>>> parse() {
        Map<ApiKeys, Map<Errors, Set<Place>>> places = new EnumMap<>(ApiKeys.class);
        for (String row : TABLE.split(";", -1)) {
            String[] cells = row.split("\\|", -1);
            words(cells[0])
                    .map(name -> ApiNames.api(name).orElseThrow())
                    .map(api -> places.computeIfAbsent(api, key -> new EnumMap<>(Errors.class)))
                    .forEach(ofApi -> errors(cells[2])
                            .forEach(error -> ofApi.computeIfAbsent(error, key -> EnumSet.noneOf(Place.class))
                                    .add(Place.valueOf(cells[1].strip()))));
        }
        return places;
    }

    private static Stream<String> words(String text) {
        return Arrays.stream(text.strip().split("\\s+"));
    }

    private static Set<Errors> errors(String names) {
        return words(names).map(Errors::valueOf).collect(Collectors.toSet());
    }

    /** Returns the places in which a server returns an error to an API; none if it never does. */
    static Set<Place> of(ApiKeys api, Errors error) {
        Map<Errors, Set<Place>> listed = PLACES.get(api);
        if (listed != null && listed.containsKey(error)) {
            return listed.get(error);
        }
        boolean ofOtherApi = listed == null
                && (OF_OTHER_APIS.contains(error)
                        || PLACES.values().stream().noneMatch(errors -> errors.containsKey(error)));
        return error != Errors.NONE && (ofOtherApi || OF_ALL_APIS.contains(error)) ? Set.of(Place.REQUEST) : Set.of();
    }
}
