package io.sunder.broker.coordinator;

import io.sunder.broker.group.GroupCoordinator;
import io.sunder.broker.group.GroupCoordinator.ConsumerCall;
import io.sunder.broker.group.GroupCoordinator.JoinCall;
import io.sunder.broker.network.Call;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.requests.ConsumerGroupDescribeResponse;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;
import org.apache.kafka.common.requests.DeleteGroupsRequest;
import org.apache.kafka.common.requests.DeleteGroupsResponse;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupResponse;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.requests.SyncGroupResponse;

/** Handles group requests from members and admin clients. */
record GroupRequests(LocalGroups groups) {
    private static final short MIN_VERSION_WITH_GROUP_ID_NOT_FOUND = 6;

    CompletionStage<JoinGroupResponse> join(Call call, JoinGroupRequest request) {
        JoinCall join = new JoinCall(
                request.data(),
                request.version(),
                clientId(call),
                call.address().toString(),
                topic -> groups.core().image().partitions(topic).size());
        return groups.current().join(join).thenApply(response -> new JoinGroupResponse(response, request.version()));
    }

    private static String clientId(Call call) {
        return Objects.requireNonNullElse(call.header().clientId(), "");
    }

    CompletionStage<SyncGroupResponse> sync(Call call, SyncGroupRequest request) {
        if (!request.areMandatoryProtocolTypeAndNamePresent()) {
            return CompletableFuture.completedFuture(new SyncGroupResponse(
                    new SyncGroupResponseData().setErrorCode(Errors.INCONSISTENT_GROUP_PROTOCOL.code())));
        }
        return groups.current().sync(request.data()).thenApply(SyncGroupResponse::new);
    }

    HeartbeatResponse heartbeat(Call call, HeartbeatRequest request) {
        Errors error = groups.current().heartbeat(request.data());
        return new HeartbeatResponse(new HeartbeatResponseData().setErrorCode(error.code()));
    }

    CompletionStage<ConsumerGroupHeartbeatResponse> consumerHeartbeat(
            Call call, ConsumerGroupHeartbeatRequest request) {
        ConsumerCall heartbeat =
                new ConsumerCall(request.data(), clientId(call), call.address().toString());
        try {
            return groups.current()
                    .consumerHeartbeat(heartbeat, groups.core().image())
                    .thenApply(ConsumerGroupHeartbeatResponse::new);
        } catch (ApiException e) {
            return CompletableFuture.completedFuture(
                    new ConsumerGroupHeartbeatResponse(new ConsumerGroupHeartbeatResponseData()
                            .setErrorCode(Errors.forException(e).code())
                            .setErrorMessage(e.getMessage())));
        }
    }

    ConsumerGroupDescribeResponse describeConsumers(Call call, ConsumerGroupDescribeRequest request) {
        GroupCoordinator coordinator = groups.current();
        ConsumerGroupDescribeResponseData data = new ConsumerGroupDescribeResponseData();
        for (String id : new LinkedHashSet<>(request.data().groupIds())) {
            Errors error = coordinator.availability(id);
            var none = new ConsumerGroupDescribeResponseData.DescribedGroup().setGroupId(id);
            if (error != Errors.NONE) {
                data.groups().add(none.setErrorCode(error.code()));
            } else {
                none.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code()).setErrorMessage("Group " + id + " not found.");
                var found = coordinator.describeConsumers(id, groups.core().image());
                data.groups().add(found.orElse(none));
            }
        }
        return new ConsumerGroupDescribeResponse(data);
    }

    LeaveGroupResponse leave(Call call, LeaveGroupRequest request) {
        GroupCoordinator coordinator = groups.current();
        String group = request.data().groupId();
        Errors error = coordinator.availability(group);
        List<MemberResponse> responses = new ArrayList<>();
        if (error == Errors.NONE) {
            for (MemberIdentity identity : request.members()) {
                Errors memberError = coordinator.leave(group, identity);
                responses.add(new MemberResponse()
                        .setMemberId(identity.memberId())
                        .setGroupInstanceId(identity.groupInstanceId())
                        .setErrorCode(memberError.code()));
            }
        }
        return new LeaveGroupResponse(responses, error, 0, request.version());
    }

    DescribeGroupsResponse describe(Call call, DescribeGroupsRequest request) {
        return new DescribeGroupsResponse(new DescribeGroupsResponseData()
                .setGroups(request.data().groups().stream()
                        .distinct()
                        .map(id -> described(id, request.version()))
                        .toList()));
    }

    private DescribedGroup described(String id, short version) {
        GroupCoordinator coordinator = groups.current();
        Errors error = coordinator.availability(id);
        if (error != Errors.NONE) {
            return DescribeGroupsResponse.groupError(id, error);
        }
        return coordinator.describe(id).orElseGet(() -> {
            DescribedGroup none = version < MIN_VERSION_WITH_GROUP_ID_NOT_FOUND
                    ? DescribeGroupsResponse.groupError(id, Errors.NONE)
                    : DescribeGroupsResponse.groupError(id, Errors.GROUP_ID_NOT_FOUND, "Group " + id + " not found.");
            return none.setGroupState(GroupState.DEAD.toString());
        });
    }

    ListGroupsResponse list(Call call, ListGroupsRequest request) {
        GroupCoordinator coordinator = groups.current();
        ListGroupsResponseData data = new ListGroupsResponseData();
        if (coordinator.loading()) {
            data.setErrorCode(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
        } else {
            data.setGroups(coordinator.list().stream()
                    .filter(group -> matches(group.groupState(), request.data().statesFilter()))
                    .filter(group -> matches(group.groupType(), request.data().typesFilter()))
                    .toList());
        }
        return new ListGroupsResponse(data);
    }

    private static boolean matches(String value, List<String> filter) {
        return filter.isEmpty() || filter.stream().anyMatch(value::equalsIgnoreCase);
    }

    CompletionStage<DeleteGroupsResponse> delete(Call call, DeleteGroupsRequest request) {
        DeleteGroupsResponseData data = new DeleteGroupsResponseData();
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (String id : request.data().groupsNames()) {
            DeletableGroupResult result = new DeletableGroupResult().setGroupId(id);
            data.results().add(result);
            all = all.thenAcceptBoth(
                    groups.current().delete(id), (ignored, error) -> result.setErrorCode(error.code()));
        }
        return all.thenApply(ignored -> new DeleteGroupsResponse(data));
    }
}
