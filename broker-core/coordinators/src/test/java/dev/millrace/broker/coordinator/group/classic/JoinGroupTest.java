package dev.millrace.broker.coordinator.group.classic;

import static dev.millrace.broker.coordinator.group.shard.JoinRequestBuilder.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.coordinator.KafkaDefaults;
import dev.millrace.broker.coordinator.group.shard.GroupShardHarness;
import dev.millrace.broker.simulation.RecordedCallback;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

final class JoinGroupTest {

    private static final int DELAY_MS = KafkaDefaults.GROUPS.initialRebalanceDelayMs();

    private final GroupShardHarness host = new GroupShardHarness();

    private static Errors error(RecordedCallback<JoinGroupResponseData> callback) {
        return Errors.forCode(callback.answer().errorCode());
    }

    @Test
    void counts_one_vote_for_a_protocol_that_is_listed_twice() {
        GroupShardHarness two = GroupShardHarness.stable(
                client("a").protocols("range", "range"), client("b").protocols("range", "range"));

        assertThat(two.group().protocol()).isEqualTo("range");
    }

    @Nested
    class without_a_member_id {

        @Test
        void gets_an_id_and_has_to_join_again() {
            JoinGroupResponseData answer = host.join(client("c")).answer();

            assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.MEMBER_ID_REQUIRED);
            assertThat(answer.memberId()).isEqualTo("c-uuid1");
            assertThat(host.group().size()).isZero();
        }

        @Test
        void is_not_a_member_before_it_joins_again() {
            String memberId = host.join(client("c")).answer().memberId();

            assertThat(host.heartbeat(memberId, 0)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        }

        @Test
        void joins_at_once_before_version_4() {
            RecordedCallback<JoinGroupResponseData> callback =
                    host.join(client("c").version(3));

            assertThat(callback.isOpen()).isTrue();
            assertThat(host.group().size()).isOne();
        }

        @Test
        void joins_at_once_if_it_is_static() {
            RecordedCallback<JoinGroupResponseData> callback =
                    host.join(client("c").instance("i"));

            assertThat(callback.isOpen()).isTrue();
            assertThat(host.memberId(0)).isEqualTo("i-uuid1");
        }

        @Test
        void makes_the_group_wait_for_it_to_join_again() {
            host.join(client("a").version(3));
            host.advance(DELAY_MS);
            host.sync(GroupShardHarness.syncRequest(host.memberId(0), 1));
            String pending = host.join(client("b")).answer().memberId();
            host.join(client("c").version(3));

            RecordedCallback<JoinGroupResponseData> rejoin =
                    host.join(client("a").memberId(host.memberId(0)));

            assertThat(rejoin.isOpen()).isTrue();
            host.join(client("b").memberId(pending));
            assertThat(rejoin.answer().generationId()).isEqualTo(2);
        }

        @Test
        void loses_its_id_when_it_does_not_join_again_within_its_session_timeout() {
            host.join(client("c").sessionMs(10_000));

            host.advance(9_999);
            assertThat(host.group().hasReservations()).isTrue();
            host.advance(1);
            assertThat(host.group().hasReservations()).isFalse();
        }

        @Test
        void lets_the_rebalance_complete_when_its_id_expires() {
            host = GroupShardHarness.stable(client("a"));
            String a = host.memberId(0);
            host.join(client("b").sessionMs(10_000));
            RecordedCallback<JoinGroupResponseData> rejoin =
                    host.join(client("a").memberId(a));
            assertThat(rejoin.isOpen()).isTrue();

            host.advance(10_000);

            assertThat(rejoin.answer().generationId()).isEqualTo(2);
        }

        @Test
        void lets_the_rebalance_complete_when_it_leaves() {
            host = GroupShardHarness.stable(client("a"));
            String b = host.join(client("b")).answer().memberId();
            RecordedCallback<JoinGroupResponseData> rejoin =
                    host.join(client("a").memberId(host.memberId(0)));

            host.leave(b);

            assertThat(rejoin.answer().generationId()).isEqualTo(2);
        }

        @Test
        void starts_no_rebalance_when_it_leaves_a_stable_group() {
            host = GroupShardHarness.stable(client("a"));
            String b = host.join(client("b")).answer().memberId();

            host.leave(b);

            assertThat(host.groupState()).isEqualTo("Stable");
        }

        GroupShardHarness host = JoinGroupTest.this.host;
    }

    @Nested
    class with_a_member_id {

        @Test
        void becomes_a_member_with_the_id_that_it_got() {
            String memberId = host.join(client("c")).answer().memberId();

            RecordedCallback<JoinGroupResponseData> callback =
                    host.join(client("c").memberId(memberId));
            host.advance(DELAY_MS);

            assertThat(error(callback)).isEqualTo(Errors.NONE);
            assertThat(callback.answer().memberId()).isEqualTo(memberId);
        }

        @Test
        void is_unknown_to_a_missing_group() {
            assertThat(error(host.join(client("c").memberId("m")))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(host.groups().get(GroupShardHarness.GROUP)).isNull();
        }

        @Test
        void is_unknown_to_a_group_of_other_members() {
            GroupShardHarness stable = GroupShardHarness.stable(client("a"));

            assertThat(error(stable.join(client("c").memberId("m")))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        }

        @Test
        void is_unknown_to_an_empty_group() {
            GroupShardHarness empty = GroupShardHarness.stable(client("a"));
            String memberId = empty.memberId(0);
            empty.leave(memberId);

            assertThat(error(empty.join(client("a").memberId(memberId)))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        }

        @Test
        void cannot_become_static_with_a_reserved_id() {
            String memberId = host.join(client("c")).answer().memberId();

            assertThat(error(host.join(client("c").memberId(memberId).instance("i"))))
                    .isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        }
    }

    @Nested
    class refuses_a_client {

        @Test
        void without_a_group_id() {
            assertThat(error(host.join(client("c").group("")))).isEqualTo(Errors.INVALID_GROUP_ID);
        }

        @Test
        void with_a_session_timeout_below_the_minimum() {
            assertThat(error(host.join(client("c").sessionMs(5_999)))).isEqualTo(Errors.INVALID_SESSION_TIMEOUT);
        }

        @Test
        void with_a_session_timeout_above_the_maximum() {
            assertThat(error(host.join(client("c").sessionMs(1_800_001)))).isEqualTo(Errors.INVALID_SESSION_TIMEOUT);
        }

        @Test
        void without_protocols() {
            assertThat(error(host.join(client("c").protocols()))).isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }

        @Test
        void without_a_protocol_type() {
            assertThat(error(host.join(client("c").type("")))).isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }

        @Test
        void with_another_protocol_type_than_the_group() {
            GroupShardHarness stable = GroupShardHarness.stable(client("a"));

            assertThat(error(stable.join(client("w").type("connect")))).isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }

        @Test
        void without_a_protocol_that_all_members_support() {
            GroupShardHarness stable = GroupShardHarness.stable(
                    client("a").protocols("range", "sticky"), client("b").protocols("range"));

            assertThat(error(stable.join(client("c").protocols("sticky"))))
                    .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }

        @Test
        void without_creating_the_group() {
            host.join(client("c").protocols());

            assertThat(host.groups().get(GroupShardHarness.GROUP)).isNull();
        }
    }

    @Nested
    class with_a_repeated_request {

        @Test
        void answers_both_requests() {
            String memberId = host.join(client("c")).answer().memberId();
            RecordedCallback<JoinGroupResponseData> lost = host.join(client("c").memberId(memberId));

            RecordedCallback<JoinGroupResponseData> again =
                    host.join(client("c").memberId(memberId));
            host.advance(DELAY_MS);

            assertThat(error(lost)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
            assertThat(error(again)).isEqualTo(Errors.NONE);
        }

        @Test
        void still_removes_a_new_member_whose_connection_may_be_lost() {
            GroupShardHarness others =
                    GroupShardHarness.stable(client("a").rebalanceMs(3_600_000).sessionMs(1_800_000));
            String memberId = others.join(client("c")).answer().memberId();
            others.join(client("c").memberId(memberId));
            others.join(client("c").memberId(memberId));

            others.advance(ClassicGroupDecision.NEWCOMER_TIMEOUT_MS);

            assertThat(others.group().member(memberId)).isNull();
        }
    }

    @Test
    void removes_a_new_member_that_waits_too_long_for_its_first_answer() {
        GroupShardHarness others =
                GroupShardHarness.stable(client("a").rebalanceMs(3_600_000).sessionMs(1_800_000));
        RecordedCallback<JoinGroupResponseData> newcomer =
                others.join(client("c").version(3));

        others.advance(ClassicGroupDecision.NEWCOMER_TIMEOUT_MS);

        assertThat(error(newcomer)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(others.group().size()).isOne();
    }

    @Test
    void answers_the_join_of_a_member_that_leaves_meanwhile() {
        GroupShardHarness others = GroupShardHarness.stable(client("a"));
        RecordedCallback<JoinGroupResponseData> waiting =
                others.join(client("b").version(3));

        others.leave(new MemberIdentity().setMemberId(others.memberId(1)));

        assertThat(error(waiting)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }
}
