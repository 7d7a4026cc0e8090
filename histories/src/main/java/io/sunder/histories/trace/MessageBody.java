package io.sunder.histories.trace;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/** The recorded fields of a request or response. It never contains record keys, record values or credentials. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
@JsonSubTypes({
    @JsonSubTypes.Type(value = ProduceApi.Request.class, name = "produce-request"),
    @JsonSubTypes.Type(value = ProduceApi.Response.class, name = "produce-response"),
    @JsonSubTypes.Type(value = FetchApi.Request.class, name = "fetch-request"),
    @JsonSubTypes.Type(value = FetchApi.IncrementalRequest.class, name = "fetch-increment"),
    @JsonSubTypes.Type(value = FetchApi.Response.class, name = "fetch-response"),
    @JsonSubTypes.Type(value = ListOffsetsApi.Request.class, name = "list-offsets-request"),
    @JsonSubTypes.Type(value = ListOffsetsApi.Response.class, name = "list-offsets-response"),
    @JsonSubTypes.Type(value = EpochEndApi.Request.class, name = "offset-for-leader-epoch-request"),
    @JsonSubTypes.Type(value = EpochEndApi.Response.class, name = "offset-for-leader-epoch-response"),
    @JsonSubTypes.Type(value = AlterPartitionApi.Request.class, name = "alter-partition-request"),
    @JsonSubTypes.Type(value = AlterPartitionApi.Response.class, name = "alter-partition-response"),
    @JsonSubTypes.Type(value = BrokerApi.HeartbeatRequest.class, name = "broker-heartbeat-request"),
    @JsonSubTypes.Type(value = BrokerApi.HeartbeatResponse.class, name = "broker-heartbeat-response"),
    @JsonSubTypes.Type(value = BrokerApi.RegistrationRequest.class, name = "broker-registration-request"),
    @JsonSubTypes.Type(value = BrokerApi.RegistrationResponse.class, name = "broker-registration-response"),
    @JsonSubTypes.Type(value = TransactionApi.Request.class, name = "transaction-request"),
    @JsonSubTypes.Type(value = TransactionApi.Response.class, name = "transaction-response"),
    @JsonSubTypes.Type(value = GroupApi.Request.class, name = "group-request"),
    @JsonSubTypes.Type(value = GroupApi.Response.class, name = "group-response"),
    @JsonSubTypes.Type(value = ShareFetchApi.Request.class, name = "share-fetch-request"),
    @JsonSubTypes.Type(value = ShareFetchApi.Response.class, name = "share-fetch-response")
})
public sealed interface MessageBody permits MessageBody.RequestBody, MessageBody.ResponseBody {
    /** The error of a successful response. */
    String NO_ERROR = "NONE";

    /** Returns the name of the API as in the protocol guide, such as {@code Fetch}. */
    String api();

    /** Returns the error of a response as a whole. Its parts can have errors of their own. */
    default String error() {
        return NO_ERROR;
    }

    /** Returns the parts of the message that each concern one partition. */
    default List<? extends Part> partitions() {
        return List.of();
    }

    /** Returns whether a part of the message concerns the partition. */
    default boolean concerns(String partition) {
        return partitions().stream().anyMatch(part -> part.partition().equals(partition));
    }

    /** The body of a request. */
    non-sealed interface RequestBody extends MessageBody {}

    /** The body of a response. */
    non-sealed interface ResponseBody extends MessageBody {}

    /** The part of a message that concerns one partition. */
    interface Part {
        /** Returns the name of the partition. If the name of its topic is unknown, the topic id takes its place. */
        String partition();

        /** Returns the error of this part of a response. */
        default String error() {
            return NO_ERROR;
        }
    }
}
