package io.sunder.histories.trace;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/** The recorded fields of a request or response. It never contains record keys, record values or credentials. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
@JsonSubTypes({
    @Type(value = ProduceApi.Request.class, name = "produce-request"),
    @Type(value = ProduceApi.Response.class, name = "produce-response"),
    @Type(value = FetchApi.Request.class, name = "fetch-request"),
    @Type(value = FetchApi.Response.class, name = "fetch-response"),
    @Type(value = ListOffsetsApi.Request.class, name = "list-offsets-request"),
    @Type(value = ListOffsetsApi.Response.class, name = "list-offsets-response"),
    @Type(value = EpochEndApi.Request.class, name = "offset-for-leader-epoch-request"),
    @Type(value = EpochEndApi.Response.class, name = "offset-for-leader-epoch-response"),
    @Type(value = AlterPartitionApi.Request.class, name = "alter-partition-request"),
    @Type(value = AlterPartitionApi.Response.class, name = "alter-partition-response"),
    @Type(value = BrokerApi.HeartbeatRequest.class, name = "broker-heartbeat-request"),
    @Type(value = BrokerApi.HeartbeatResponse.class, name = "broker-heartbeat-response"),
    @Type(value = BrokerApi.RegistrationRequest.class, name = "broker-registration-request"),
    @Type(value = BrokerApi.RegistrationResponse.class, name = "broker-registration-response"),
    @Type(value = TransactionApi.Request.class, name = "transaction-request"),
    @Type(value = TransactionApi.Response.class, name = "transaction-response"),
    @Type(value = GroupApi.Request.class, name = "group-request"),
    @Type(value = GroupApi.Response.class, name = "group-response")
})
public sealed interface MessageBody permits MessageBody.RequestBody, MessageBody.ResponseBody {
    /** The error of a successful response. */
    String NO_ERROR = "NONE";

    /** Returns the name of the API as in the protocol guide, such as {@code Fetch}. */
    String api();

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
    }
}
