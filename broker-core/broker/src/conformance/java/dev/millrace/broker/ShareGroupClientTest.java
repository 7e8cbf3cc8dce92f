package dev.millrace.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Kafka's share consumer against a broker. */
class ShareGroupClientTest {
    private static final String GROUP = "workers";
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);
    private static final Map<String, String> SETTINGS = Map.of(
            "share.coordinator.state.topic.num.partitions",
            "1",
            "share.coordinator.state.topic.prune.interval.ms",
            "100",
            "group.share.heartbeat.interval.ms",
            "50",
            "group.share.min.heartbeat.interval.ms",
            "50",
            "group.share.assignment.interval.ms",
            "0",
            "group.share.min.record.lock.duration.ms",
            "1000");

    @TempDir
    Path directory;

    private RunningBroker broker;

    @BeforeEach
    void start() throws Exception {
        broker = RunningBroker.in(directory, SETTINGS);
        broker.createTopic(JOBS.topic(), 1);
        configure("share.auto.offset.reset", "earliest");
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void only_unfinished_records_come_again_after_pruning_and_a_restart() throws Exception {
        write("released", "accepted", "rejected");
        try (var consumer = consumer(3)) {
            var records = poll(consumer);
            consumer.acknowledge(records.get(0), AcknowledgeType.RELEASE);
            consumer.acknowledge(records.get(1), AcknowledgeType.ACCEPT);
            consumer.acknowledge(records.get(2), AcknowledgeType.REJECT);
            assertThat(consumer.commitSync().values()).containsExactly(Optional.empty());
        }
        assertThat(lag()).contains(1L);
        var states = new TopicPartition("__share_group_state", 0);
        await().until(() -> broker.admin()
                        .listOffsets(Map.of(states, OffsetSpec.earliest()))
                        .partitionResult(states)
                        .get()
                        .offset()
                > 2);

        broker.close();
        broker = RunningBroker.in(directory, SETTINGS);

        try (var consumer = consumer(3)) {
            assertThat(poll(consumer)).singleElement().satisfies(record -> {
                assertThat(record.value()).isEqualTo("released");
                assertThat(record.deliveryCount().orElseThrow()).isGreaterThan((short) 1);
            });
        }
    }

    @Test
    void another_member_gets_a_record_whose_lock_has_expired() throws Exception {
        configure("share.record.lock.duration.ms", "1000");
        write("job");
        try (var stuck = consumer(1);
                var other = consumer(1)) {
            var held = poll(stuck).get(0);

            assertThat(poll(other)).extracting(ConsumerRecord::value).containsExactly("job");

            stuck.acknowledge(held);
            assertThat(stuck.commitSync().values())
                    .singleElement()
                    .satisfies(error -> assertThat(error).containsInstanceOf(InvalidRecordStateException.class));
        }
    }

    @Test
    void read_committed_passes_over_aborted_records_and_markers() throws Exception {
        configure("share.isolation.level", "read_committed");
        try (var producer = broker.producer(Map.of("transactional.id", "writer"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(JOBS.topic(), "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(JOBS.topic(), "committed")).get();
            producer.commitTransaction();
        }
        try (var consumer = consumer(10)) {
            var records = poll(consumer);
            assertThat(records).extracting(ConsumerRecord::value).containsExactly("committed");
            consumer.acknowledge(records.get(0));
            await().pollInSameThread().until(() -> {
                assertThat(consumer.poll(Duration.ofMillis(50))).isEmpty();
                return lag().equals(Optional.of(0L));
            });
        }
    }

    @Test
    void a_group_that_began_at_the_end_gets_what_was_written_while_it_was_away() throws Exception {
        configure("share.auto.offset.reset", "latest");
        write("before");
        try (var consumer = consumer(1)) {
            await().pollInSameThread().until(() -> {
                assertThat(consumer.poll(Duration.ofMillis(50))).isEmpty();
                return lag().isPresent();
            });
        }
        write("meanwhile");
        try (var consumer = consumer(1)) {
            assertThat(poll(consumer)).extracting(ConsumerRecord::value).containsExactly("meanwhile");
        }
    }

    private void configure(String name, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        broker.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), List.of(change)))
                .all()
                .get();
    }

    private void write(String... values) throws Exception {
        try (var producer = broker.producer(Map.of())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(JOBS.topic(), value)).get();
            }
        }
    }

    private Optional<Long> lag() throws Exception {
        var offsets = broker.admin()
                .listShareGroupOffsets(Map.of(GROUP, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(GROUP)
                .get();
        return Optional.ofNullable(offsets.get(JOBS)).flatMap(SharePartitionOffsetInfo::lag);
    }

    private KafkaShareConsumer<String, String> consumer(int recordsMax) {
        var consumer = new KafkaShareConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        broker.bootstrapServers(),
                        "group.id",
                        GROUP,
                        "share.acknowledgement.mode",
                        "explicit",
                        "share.acquire.mode",
                        "record_limit",
                        "max.poll.records",
                        recordsMax,
                        "fetch.max.wait.ms",
                        20),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(JOBS.topic()));
        return consumer;
    }

    private static List<ConsumerRecord<String, String>> poll(KafkaShareConsumer<String, String> consumer) {
        return consumer.poll(Patience.LIMIT).records(JOBS);
    }
}
