package dev.millrace.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.coordinator.KafkaDefaults;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.offset.ExpireOffsets;
import dev.millrace.broker.coordinator.group.shard.GroupEventCodec;
import dev.millrace.broker.coordinator.group.shard.GroupShardHarness;
import dev.millrace.broker.coordinator.group.shard.OffsetRequests;
import dev.millrace.broker.coordinator.group.shard.TestConsumer;
import dev.millrace.broker.coordinator.group.shard.TestTopics;
import dev.millrace.broker.statemachine.ShardRecord;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The retention of offsets in groups of the consumer protocol (KIP-211). */
final class ConsumerGroupOffsetRetentionTest {

    private static final long RETENTION_MS = 30_000;
    private static final GroupConfig CONFIG = new GroupConfig(
            6_000,
            1_800_000,
            3_000,
            100,
            4096,
            RETENTION_MS,
            10_000,
            KafkaDefaults.CONSUMER_GROUPS,
            KafkaDefaults.SHARE_GROUPS);

    private final TestTopics topics = new TestTopics().with("t", 1).with("u", 1);
    private final GroupShardHarness host = new GroupShardHarness(CONFIG, topics);
    private final OffsetRequests offsets = new OffsetRequests(host);
    private final TestConsumer member = new TestConsumer(host, topics, "a");

    private void commit(String topic) {
        assertThat(offsets.commit(
                        OffsetRequests.request(topic, 5).setMemberId("a").setGenerationIdOrMemberEpoch(member.epoch())))
                .isEqualTo(Errors.NONE);
    }

    private void expire() {
        host.submit(new ExpireOffsets());
    }

    @Test
    void keeps_offsets_while_a_member_is_subscribed_to_the_topic() {
        member.join();
        commit("t");
        host.advance(RETENTION_MS);

        expire();

        assertThat(host.last.events()).isEmpty();
    }

    @Test
    void keeps_offsets_while_an_expression_matches_the_topic() {
        member.subscribeTo("u.*").join();
        commit("u");
        commit("t");
        host.advance(RETENTION_MS);

        expire();

        assertThat(host.last.events()).containsExactly(OffsetRequests.removed("t"));
    }

    @Test
    void expires_offsets_of_unsubscribed_topics_from_the_commit_on() {
        member.join();
        commit("u");
        host.advance(RETENTION_MS - 1);
        expire();
        assertThat(host.last.events()).isEmpty();

        host.advance(1);
        expire();

        assertThat(host.last.events()).containsExactly(OffsetRequests.removed("u"));
    }

    @Test
    void deletes_an_empty_group_with_its_last_offset() {
        member.join();
        commit("t");
        member.leave();
        host.advance(RETENTION_MS);

        expire();

        assertThat(host.last.events())
                .contains(OffsetRequests.removed("t"), new ConsumerGroupDeleted(GroupShardHarness.GROUP));
        assertThat(host.groups().all()).isEmpty();
    }

    @Test
    void keeps_offsets_while_a_static_member_is_away() {
        member.instance("i").join();
        commit("t");
        member.leaveTemporarily();
        host.advance(RETENTION_MS);

        expire();

        assertThat(host.last.events()).isEmpty();
    }

    @Test
    void leaves_only_tombstones_in_a_compacted_log() {
        member.subscribeTo("t|u").join();
        commit("t");
        member.leave();
        host.advance(RETENTION_MS);
        expire();

        GroupEventCodec codec = new GroupEventCodec();
        Map<ByteBuffer, Boolean> kept = new HashMap<>();
        host.log.forEach(event -> {
            ShardRecord encoded = codec.encode(event);
            if (encoded != null) {
                kept.put(ByteBuffer.wrap(encoded.key()), encoded.value() != null);
            }
        });

        assertThat(kept)
                .hasSizeGreaterThan(5)
                .allSatisfy((key, value) ->
                        assertThat(value).as("a value under %s", key).isFalse());
    }
}
