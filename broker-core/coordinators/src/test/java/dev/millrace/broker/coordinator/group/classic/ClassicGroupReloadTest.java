package dev.millrace.broker.coordinator.group.classic;

import static dev.millrace.broker.coordinator.group.shard.JoinRequestBuilder.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.coordinator.KafkaDefaults;
import dev.millrace.broker.coordinator.group.offset.ExpireOffsets;
import dev.millrace.broker.coordinator.group.shard.GroupShard;
import dev.millrace.broker.coordinator.group.shard.GroupShardHarness;
import dev.millrace.broker.coordinator.group.shard.TestTopics;
import dev.millrace.broker.simulation.RecordedCallback;
import dev.millrace.broker.statemachine.TimerChange;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class ClassicGroupReloadTest {

    private final GroupShardHarness before = GroupShardHarness.stable(
            client("a").sessionMs(10_000).protocols("range", "sticky"),
            client("b").instance("i").sessionMs(20_000).protocols("range", "sticky"));
    private final GroupShardHarness host = before.reloaded();

    @Test
    void restores_stable_groups() {
        assertThat(host.group().stored()).isEqualTo(before.group().stored());
        assertThat(host.groupState()).isEqualTo("Stable");
    }

    @Test
    void starts_a_full_session_for_each_member() {
        assertThat(host.shard.onLoaded(1_000))
                .contains(
                        new TimerChange.Schedule(new ExpireSession(GroupShardHarness.GROUP, host.memberId(0)), 11_000),
                        new TimerChange.Schedule(new ExpireSession(GroupShardHarness.GROUP, host.memberId(1)), 21_000));
    }

    @Test
    void starts_the_timer_for_expired_offsets() {
        assertThat(new GroupShard(KafkaDefaults.GROUPS, new TestTopics()).onLoaded(1_000))
                .containsExactly(new TimerChange.Schedule(new ExpireOffsets(), 601_000));
    }

    @Test
    void continues_with_members_that_did_not_notice_the_reload() {
        assertThat(host.heartbeat(host.memberId(0), 1)).isEqualTo(Errors.NONE);
        assertThat(host.sync(GroupShardHarness.syncRequest(host.memberId(1), 1))
                        .answer()
                        .assignment())
                .asString()
                .isEqualTo("to " + host.memberId(1));
    }

    @Test
    void removes_members_that_do_not_return() {
        host.advance(10_000);

        assertThat(host.groupState()).isEqualTo("PreparingRebalance");
    }

    @Test
    void restores_static_members() {
        assertThat(host.heartbeat("stranger", 1, "i")).isEqualTo(Errors.FENCED_INSTANCE_ID);
    }

    @Test
    void learns_the_other_protocols_of_members_when_they_rejoin() {
        RecordedCallback<JoinGroupResponseData> a =
                host.join(client("a").memberId(host.memberId(0)).protocols("sticky", "range"));
        RecordedCallback<JoinGroupResponseData> b =
                host.join(client("b").memberId(host.memberId(1)).instance("i").protocols("sticky", "range"));

        assertThat(a.answer().protocolName()).isEqualTo("sticky");
        assertThat(b.answer().generationId()).isEqualTo(2);
    }

    @Test
    void restores_the_last_completed_generation() {
        before.join(client("c").version(3));

        assertThat(before.reloaded().group().stored()).isEqualTo(host.group().stored());
    }

    @Test
    void does_not_restore_a_group_whose_first_generation_was_not_completed() {
        GroupShardHarness early = new GroupShardHarness();
        early.joinAlone(client("a"));

        assertThat(early.reloaded().groups().all()).isEmpty();
    }

    @Test
    void does_not_change_state_in_a_decision() {
        GroupStored stored = host.group().stored();

        host.shard.decide(client("c").version(3).command("u", new RecordedCallback<>()), host.nowMs);

        assertThat(host.group().stored()).isEqualTo(stored);
        assertThat(host.groupState()).isEqualTo("Stable");
    }
}
