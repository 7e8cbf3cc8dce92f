package dev.millrace.broker.coordinator.group.consumer;

import static dev.millrace.broker.coordinator.group.shard.JoinRequestBuilder.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.coordinator.KafkaDefaults;
import dev.millrace.broker.coordinator.group.ConsumerGroupConfig;
import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.classic.ClassicGroup;
import dev.millrace.broker.coordinator.group.classic.Member;
import dev.millrace.broker.coordinator.group.shard.GroupShardHarness;
import dev.millrace.broker.coordinator.group.shard.JoinRequestBuilder;
import dev.millrace.broker.coordinator.group.shard.TestConsumer;
import dev.millrace.broker.coordinator.group.shard.TestTopics;
import dev.millrace.broker.simulation.RecordedCallback;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

final class ConsumerGroupMigrationTest {

    private static final int INTERVAL_MS = 1_000;
    private static final int REBALANCE_MS = 300_000;

    private final TestTopics topics = new TestTopics().with("t", 4);
    private GroupShardHarness host = new GroupShardHarness(KafkaDefaults.GROUPS, topics);
    private final TestConsumer consumer = new TestConsumer(host, topics, "consumer");

    private Group group() {
        return host.groups().get(GroupShardHarness.GROUP);
    }

    private ConsumerGroup consumerGroup() {
        return (ConsumerGroup) group();
    }

    /** A classic group with one member, which has assigned all partitions to itself. */
    private JoinGroupResponseData classic() {
        return classic(null);
    }

    private JoinGroupResponseData classic(ByteBuffer userData) {
        JoinGroupResponseData joined = host.joinAlone(client("classic").topics("t"));
        SyncGroupRequestData request = GroupShardHarness.syncRequest(joined.memberId(), joined.generationId());
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment().setUserData(userData);
        assignment
                .assignedPartitions()
                .add(new ConsumerProtocolAssignment.TopicPartition()
                        .setTopic("t")
                        .setPartitions(List.of(0, 1, 2, 3)));
        request.assignments()
                .add(new SyncGroupRequestAssignment()
                        .setMemberId(joined.memberId())
                        .setAssignment(MessageUtil.toVersionPrefixedBytes((short) 3, assignment)));
        host.sync(request);
        return joined;
    }

    private JoinGroupResponseData rejoin(String memberId) {
        return host.join(client("classic").topics("t").memberId(memberId)).answer();
    }

    private SyncGroupResponseData sync(JoinGroupResponseData joined) {
        return host.sync(GroupShardHarness.syncRequest(joined.memberId(), joined.generationId())
                        .setProtocolType("consumer")
                        .setProtocolName("range"))
                .answer();
    }

    private static String partitions(SyncGroupResponseData answer) {
        ByteBuffer buffer = ByteBuffer.wrap(answer.assignment());
        short version = buffer.getShort();
        return new ConsumerProtocolAssignment(new ByteBufferAccessor(buffer), version)
                .assignedPartitions().stream()
                        .map(topic -> topic.topic() + topic.partitions())
                        .collect(Collectors.joining(" "));
    }

    private static Errors error(JoinGroupResponseData answer) {
        return Errors.forCode(answer.errorCode());
    }

    @Nested
    class when_a_consumer_joins_a_classic_group {

        @Test
        void keeps_the_assignments_of_the_leader() {
            JoinGroupResponseData classic = classic();

            consumer.join();

            assertThat(group().type()).isEqualTo("consumer");
            assertThat(consumerGroup().current(classic.memberId()).assigned()).hasSize(4);
            assertThat(consumer.owned()).isEmpty();
            assertThat(consumerGroup().target("consumer")).hasSize(2);
        }

        @Test
        void asks_the_classic_member_to_rejoin_and_reassigns_its_revoked_partitions() {
            String memberId = classic().memberId();
            consumer.join();

            assertThat(host.heartbeat(memberId, 1)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
            JoinGroupResponseData again = rejoin(memberId);
            assertThat(again.generationId()).isEqualTo(2);
            assertThat(again.leader()).isEmpty();
            assertThat(again.protocolName()).isEqualTo("range");
            assertThat(partitions(sync(again))).isEqualTo("t[0, 1]");
            assertThat(host.heartbeat(memberId, 2)).isEqualTo(Errors.NONE);

            consumer.heartbeat();
            assertThat(consumer.owned()).isEqualTo("t-2 t-3");
            assertThat(group().state()).isEqualTo("Stable");
        }

        @Test
        void asks_members_that_wait_for_the_classic_group_to_rejoin() {
            RecordedCallback<JoinGroupResponseData> waiting =
                    host.join(client("classic").topics("t").version(3));

            consumer.join();

            assertThat(error(waiting.answer())).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
            assertThat(consumerGroup().size()).isEqualTo(2);
        }

        @Test
        void ignores_reserved_member_ids() {
            String reserved = host.join(client("classic").topics("t")).answer().memberId();

            assertThat(Errors.forCode(consumer.join().errorCode())).isEqualTo(Errors.NONE);

            assertThat(consumerGroup().size()).isOne();
            assertThat(host.timers().keySet()).noneMatch(due -> due.toString().contains(reserved));
            JoinGroupResponseData joined = rejoin(reserved);
            assertThat(error(joined)).isEqualTo(Errors.NONE);
            assertThat(consumerGroup().size()).isEqualTo(2);
        }

        @Test
        void removes_a_classic_member_that_does_not_rejoin() {
            String memberId = classic().memberId();
            consumer.join();
            for (int passedMs = 0; passedMs < REBALANCE_MS; passedMs += 30_000) {
                host.heartbeat(memberId, 1);
                consumer.heartbeat();
                host.advance(30_000);
            }

            assertThat(consumerGroup().member(memberId)).isNull();
        }

        @Test
        void continues_after_a_reload() {
            String memberId = classic().memberId();
            consumer.join();

            host = host.reloaded();

            assertThat(consumerGroup().member(memberId).isClassic()).isTrue();
            assertThat(consumerGroup().current(memberId).assigned()).hasSize(4);
            assertThat(host.heartbeat(memberId, 1)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        }

        @Test
        void stays_a_classic_group_if_its_members_are_not_consumers() {
            host.joinAlone(client("worker").type("connect"));

            assertThat(Errors.forCode(consumer.join().errorCode())).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
            assertThat(group().type()).isEqualTo("classic");
        }

        @Test
        void stays_a_classic_group_if_its_assignments_contain_user_data() {
            classic(ByteBuffer.allocate(1));

            assertThat(Errors.forCode(consumer.join().errorCode())).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
            assertThat(group().type()).isEqualTo("classic");
        }

        @Test
        void stays_a_classic_group_if_the_migration_policy_says_so() {
            host = new GroupShardHarness(policy(ConsumerGroupConfig.Migration.DOWNGRADE), topics);
            classic();

            assertThat(Errors.forCode(
                            new TestConsumer(host, topics, "consumer").join().errorCode()))
                    .isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        }
    }

    @Nested
    class when_a_classic_client_joins_a_consumer_group {

        @Test
        void gives_it_a_member_id_and_then_an_assignment() {
            consumer.join();
            JoinGroupResponseData first =
                    host.join(client("classic").topics("t")).answer();
            assertThat(error(first)).isEqualTo(Errors.MEMBER_ID_REQUIRED);
            host.advance(INTERVAL_MS);

            JoinGroupResponseData joined = rejoin(first.memberId());
            assertThat(error(joined)).isEqualTo(Errors.NONE);
            assertThat(partitions(sync(joined)))
                    .as("until the consumer has given it up")
                    .isEmpty();
            consumer.heartbeat();
            consumer.heartbeat();
            assertThat(host.heartbeat(joined.memberId(), joined.generationId()))
                    .as("something is free now")
                    .isEqualTo(Errors.REBALANCE_IN_PROGRESS);

            JoinGroupResponseData again = rejoin(joined.memberId());
            assertThat(partitions(sync(again))).isEqualTo("t[2, 3]");
        }

        @Test
        void asks_it_to_rejoin_only_for_a_new_target() {
            consumer.join();
            String memberId = host.join(client("classic").topics("t")).answer().memberId();
            JoinGroupResponseData joined = rejoin(memberId);
            assertThat(consumerGroup().epoch()).isGreaterThan(joined.generationId());

            assertThat(sync(joined).errorCode()).isEqualTo(Errors.NONE.code());
            assertThat(host.heartbeat(memberId, joined.generationId())).isEqualTo(Errors.NONE);

            host.advance(INTERVAL_MS);
            consumer.heartbeat();
            assertThat(host.heartbeat(memberId, joined.generationId())).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        }

        @Test
        void refuses_a_client_that_is_not_a_consumer() {
            consumer.join();

            JoinGroupResponseData answer =
                    host.join(client("worker").type("connect").memberId("w")).answer();
            assertThat(error(answer)).isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
            assertThat(answer.memberId()).isEmpty();
        }

        @Test
        void refuses_a_client_with_an_unreadable_subscription() {
            consumer.join();

            JoinRequestBuilder unreadable = client("classic").protocol("range", new byte[0]);
            JoinGroupResponseData first = host.join(unreadable).answer();
            assertThat(error(first)).isEqualTo(Errors.MEMBER_ID_REQUIRED);

            assertThat(error(host.join(unreadable.memberId(first.memberId())).answer()))
                    .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }

        @Test
        void refuses_it_if_migration_is_disabled() {
            host = new GroupShardHarness(policy(ConsumerGroupConfig.Migration.DISABLED), topics);
            new TestConsumer(host, topics, "consumer").join();

            assertThat(error(host.join(client("classic").topics("t")).answer()))
                    .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }

        @Test
        void converts_an_empty_group_to_a_classic_one() {
            consumer.join();
            consumer.leave();

            classic();

            assertThat(group().type()).isEqualTo("classic");
            assertThat(host.reloaded().groups().get(GroupShardHarness.GROUP).type())
                    .isEqualTo("classic");
        }

        @Test
        void refuses_another_generation_or_member_id() {
            consumer.join();
            host.advance(INTERVAL_MS);
            JoinGroupResponseData joined =
                    host.join(client("classic").topics("t").version(3)).answer();

            assertThat(host.heartbeat(joined.memberId(), joined.generationId() + 1))
                    .isEqualTo(Errors.ILLEGAL_GENERATION);
            assertThat(host.heartbeat("nobody", 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(host.heartbeat("consumer", consumer.epoch())).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        }
    }

    @Nested
    class when_the_last_member_with_the_consumer_protocol_leaves {

        private String memberId;

        private void mixed() {
            memberId = classic().memberId();
            consumer.join();
            sync(rejoin(memberId));
            consumer.heartbeat();
        }

        @Test
        void becomes_a_classic_group_and_rebalances() {
            mixed();
            consumer.leave();

            assertThat(group().type()).isEqualTo("classic");
            assertThat(group().state()).isEqualTo("PreparingRebalance");
            assertThat(host.heartbeat(memberId, host.group().generation())).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
            JoinGroupResponseData again = rejoin(memberId);
            assertThat(again.leader()).isEqualTo(memberId);
            assertThat(again.members()).hasSize(1);
        }

        private JoinGroupResponseData comeBackAsClassic() {
            return host.join(client("second").topics("t").instance("second")).answer();
        }

        @Test
        void goes_on_without_a_rebalance_if_it_is_static_and_comes_back_with_the_classic_protocol() {
            consumer.instance("second");
            mixed();
            host.advance(INTERVAL_MS);

            JoinGroupResponseData joined = comeBackAsClassic();

            assertThat(joined.generationId()).isEqualTo(2);
            assertThat(group().type()).isEqualTo("classic");
            assertThat(group().state()).isEqualTo("Stable");
            assertThat(partitions(sync(joined))).matches("t\\[\\d, \\d]");
            assertThat(host.heartbeat(memberId, 2)).isEqualTo(Errors.NONE);
        }

        @Test
        void rebalances_from_the_old_generation_if_that_member_has_changed_its_subscription() {
            consumer.instance("second");
            mixed();
            consumer.subscribe("t", "u").heartbeatInFull();
            assertThat(consumer.epoch()).isEqualTo(2);
            host.advance(INTERVAL_MS);

            assertThat(comeBackAsClassic().generationId()).isEqualTo(2);
            assertThat(group().state()).isEqualTo("PreparingRebalance");
        }

        @Test
        void stores_its_members_in_the_log() {
            mixed();
            consumer.leave();

            ClassicGroup reloaded = host.reloaded().group();

            assertThat(reloaded.members()).extracting(Member::id).containsExactly(memberId);
            assertThat(reloaded.protocol()).isEqualTo("range");
        }

        @Test
        void stays_a_consumer_group_if_the_migration_policy_says_so() {
            host = new GroupShardHarness(policy(ConsumerGroupConfig.Migration.UPGRADE), topics);
            classic();
            TestConsumer upgraded = new TestConsumer(host, topics, "consumer");
            upgraded.join();

            upgraded.leave();

            assertThat(group().type()).isEqualTo("consumer");
        }

        @Test
        void stays_a_consumer_group_when_the_classic_members_leave_first() {
            mixed();

            assertThat(host.leave(memberId).members())
                    .singleElement()
                    .satisfies(left -> assertThat(left.errorCode()).isZero());

            assertThat(consumerGroup().size()).isOne();
            assertThat(host.leave("nobody").members().get(0).errorCode()).isEqualTo(Errors.UNKNOWN_MEMBER_ID.code());
        }
    }

    private static GroupConfig policy(ConsumerGroupConfig.Migration policy) {
        ConsumerGroupConfig base = KafkaDefaults.CONSUMER_GROUPS;
        ConsumerGroupConfig consumer = new ConsumerGroupConfig(
                true,
                base.sessionTimeoutMs(),
                base.heartbeatIntervalMs(),
                base.assignmentIntervalMs(),
                base.regexRefreshIntervalMs(),
                base.maxSize(),
                base.assignors(),
                policy);
        return new GroupConfig(
                6_000, 1_800_000, 3_000, 100, 4096, 600_000, 600_000, consumer, KafkaDefaults.SHARE_GROUPS);
    }
}
