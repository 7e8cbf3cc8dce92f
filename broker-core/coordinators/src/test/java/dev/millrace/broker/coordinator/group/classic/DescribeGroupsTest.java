package dev.millrace.broker.coordinator.group.classic;

import static dev.millrace.broker.coordinator.group.shard.JoinRequestBuilder.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.coordinator.group.shard.GroupShardHarness;
import dev.millrace.broker.simulation.RecordedCallback;
import java.util.List;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class DescribeGroupsTest {

    private DescribedGroup describe(GroupShardHarness host, int version) {
        RecordedCallback<List<DescribedGroup>> callback = new RecordedCallback<>();
        host.submit(new DescribeGroups(List.of(GroupShardHarness.GROUP), (short) version, callback));
        return callback.answer().get(0);
    }

    @Test
    void shows_the_metadata_and_assignments_of_a_stable_group() {
        GroupShardHarness host = GroupShardHarness.stable(client("a").instance("i"), client("b"));

        DescribedGroup group = describe(host, 6);

        assertThat(group.errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(group.groupState()).isEqualTo("Stable");
        assertThat(group.protocolType()).isEqualTo("consumer");
        assertThat(group.protocolData()).isEqualTo("range");
        assertThat(group.members()).hasSize(2).first().satisfies(member -> {
            assertThat(member.memberId()).isEqualTo(host.memberId(0));
            assertThat(member.groupInstanceId()).isEqualTo("i");
            assertThat(member.clientId()).isEqualTo("a");
            assertThat(member.clientHost()).isEqualTo("/127.0.0.1");
            assertThat(member.memberMetadata()).asString().isEqualTo("range");
            assertThat(member.memberAssignment()).asString().isEqualTo("to " + host.memberId(0));
        });
    }

    @Test
    void hides_the_protocol_during_a_rebalance() {
        GroupShardHarness host = GroupShardHarness.stable(client("a"));
        host.join(client("b").version(3));

        DescribedGroup group = describe(host, 6);

        assertThat(group.groupState()).isEqualTo("PreparingRebalance");
        assertThat(group.protocolData()).isEmpty();
        assertThat(group.members())
                .hasSize(2)
                .first()
                .satisfies(member -> assertThat(member.memberMetadata()).isEmpty());
    }

    @Test
    void fails_for_a_missing_group_from_version_6_on() {
        DescribedGroup group = describe(new GroupShardHarness(), 6);

        assertThat(group.errorCode()).isEqualTo(Errors.GROUP_ID_NOT_FOUND.code());
        assertThat(group.errorMessage()).isEqualTo("Group g not found.");
        assertThat(group.groupState()).isEqualTo("Dead");
    }

    @Test
    void shows_a_missing_group_as_dead_before_version_6() {
        DescribedGroup group = describe(new GroupShardHarness(), 5);

        assertThat(group.errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(group.groupState()).isEqualTo("Dead");
    }
}
