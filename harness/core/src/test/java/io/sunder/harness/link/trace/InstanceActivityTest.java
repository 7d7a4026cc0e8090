package io.sunder.harness.link.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MessageBody;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InstanceActivityTest {
    private final InstanceActivity activity = new InstanceActivity();

    private void request(String api, GroupApi.Offset... offsets) {
        activity.exchanged("instance-1", 1, new GroupApi.Request(api, "g", "", -1, "", -1, -1, List.of(offsets)));
    }

    /** The response has an old version, which does not name the group. */
    @Test
    void aGroupHasTheTopicsOfItsOffsetFetchesOnceItCommits() {
        request("OffsetFetch");
        GroupApi.Result none = new GroupApi.Result("app-repartition-0", MessageBody.NO_ERROR, "", -1);
        activity.exchanged("instance-1", 1, new GroupApi.Response("OffsetFetch", MessageBody.NO_ERROR, List.of(none)));

        assertThat(activity.snapshot().groups()).isEmpty();
        assertThat(activity.snapshot().hasGroupWithoutCommit()).isTrue();

        request("TxnOffsetCommit", new GroupApi.Offset("in-0", 5, -1));

        assertThat(activity.snapshot().groups()).isEqualTo(Map.of("g", Set.of("in", "app-repartition")));
        assertThat(activity.snapshot().hasGroupWithoutCommit()).isFalse();
    }
}
