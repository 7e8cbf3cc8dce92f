package dev.millrace.pipeline.end;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.graph.Part;
import dev.millrace.pipeline.graph.Progress;
import dev.millrace.pipeline.graph.Subscriber;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class EndOfInputTest {

    private static final int RECORDS = 10;

    @TempDir
    static Path data;

    private static Broker server;
    private static Admin admin;

    private TopicPartition partition;
    private KafkaConsumer<byte[], byte[]> member;

    @BeforeAll
    static void start() {
        server = Broker.start(BrokerConfig.parse(Map.of(
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "log.dirs",
                data.resolve("log").toString())));
        admin = Admin.create(Map.of("bootstrap.servers", server.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        server.close();
    }

    /** A topic with some records, and a group whose one member has joined. */
    @BeforeEach
    void join(TestInfo test) throws ExecutionException, InterruptedException {
        partition = new TopicPartition(test.getTestMethod().orElseThrow().getName(), 0);
        admin.createTopics(List.of(new NewTopic(partition.topic(), 1, (short) 1)))
                .all()
                .get();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", server.bootstrapServers()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(partition.topic(), new byte[1]));
            }
        }
        member = consumer(Map.of("group.id", partition.topic(), "enable.auto.commit", false));
        member.subscribe(List.of(partition.topic()));
        while (member.assignment().isEmpty()) {
            member.poll(Duration.ofMillis(100));
        }
    }

    @AfterEach
    void leave() {
        member.close();
    }

    private static KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        var all = new java.util.HashMap<>(settings);
        all.put("bootstrap.servers", server.bootstrapServers());
        return new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private void commit(long offset) {
        member.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
    }

    private void expire(long offset) throws ExecutionException, InterruptedException {
        admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    private boolean isReached() {
        return isReached(Subscriber.ofSink(
                "sink",
                Map.of("topics.regex", partition.topic() + ".*", "consumer.override.group.id", partition.topic())));
    }

    /** Looks at a part of another process often enough to find an end. */
    private static boolean isReached(Subscriber part) {
        var progress = new Progress(
                new Graph("p", List.of(new Part(part.name(), part.name(), Map.of(), part, null, null)), null),
                new WorkerProgress(List.of(), List.of(), List.of(), List.of()));
        try (var probe = BoundedReader.committed(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            var end = new EndOfInput(List.of(part), new ClusterAdmin(admin), probe, (_, _) -> true);
            return LongStream.range(0, 3)
                    .anyMatch(nowMs -> end.reached(progress, nowMs).isPresent());
        }
    }

    /** Returns a producer whose open transaction has one record. */
    private KafkaProducer<byte[], byte[]> inTransaction() {
        var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", server.bootstrapServers(), "transactional.id", partition.topic()),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(partition.topic(), new byte[1]));
        producer.flush();
        return producer;
    }

    @Test
    void keeps_a_sink_from_flushing_while_a_job_has_not_read_its_new_topic() throws Exception {
        String input = partition.topic() + "-input";
        var job = Subscriber.ofJob(
                "job",
                "job",
                new JobTopics(
                        Set.of(input), List.of(), Set.of(), Set.of(), Set.of(), false, Map.of(), Set.of(), false));
        var sink = Subscriber.ofSink(
                "sink", Map.of("topics", partition.topic(), "consumer.override.group.id", partition.topic()));
        var task = new WorkerProgress.Task(
                new TaskId("sink", 0), RunState.RUNNING, 0, 0, true, false, JobFigures.NONE, null);
        var progress = new Progress(
                new Graph(
                        "p",
                        List.of(
                                new Part("job", "job", Map.of(), job, null, null),
                                new Part("sink", "sink", Map.of(), sink, null, null)),
                        null),
                new WorkerProgress(List.of(), List.of(), List.of(task), List.of()));
        var flushed = new ArrayList<String>();
        try (var probe = consumer(Map.of("isolation.level", "read_committed"))) {
            var end = new EndOfInput(
                    List.of(job, sink),
                    new ClusterAdmin(admin),
                    new BoundedReader(() -> probe),
                    (name, ends) -> flushed.add(name.name()));
            end.reached(progress, 0);
            assertThat(flushed).as("while the job lacks its topic").hasSize(1);

            admin.createTopics(List.of(new NewTopic(input, 1, (short) 1))).all().get();
            end.reached(progress, 1);
            assertThat(flushed).hasSize(1);
        }
    }

    @Test
    void does_not_ask_the_cluster_for_a_while_when_a_sink_here_has_not_flushed() throws Exception {
        var sink = Subscriber.ofSink(
                "sink", Map.of("topics", partition.topic(), "consumer.override.group.id", partition.topic()));
        var task = new WorkerProgress.Task(
                new TaskId("sink", 0), RunState.RUNNING, 0, 0, true, false, JobFigures.NONE, null);
        var progress = new Progress(
                new Graph("p", List.of(new Part("sink", "sink", Map.of(), sink, null, null)), null),
                new WorkerProgress(List.of(), List.of(), List.of(task), List.of()));
        var asked = new ArrayList<Long>();
        try (var probe = consumer(Map.of("isolation.level", "read_committed"));
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", server.bootstrapServers()),
                        new ByteArraySerializer(),
                        new ByteArraySerializer())) {
            var end = new EndOfInput(
                    List.of(sink),
                    new ClusterAdmin(admin),
                    new BoundedReader(() -> probe),
                    (name, ends) -> !asked.add(ends.get(partition)));
            end.reached(progress, 0);
            producer.send(new ProducerRecord<>(partition.topic(), new byte[1])).get();
            end.reached(progress, EndOfInput.FLUSH_WAIT_MS_MAX - 1);
            end.reached(progress, EndOfInput.FLUSH_WAIT_MS_MAX);
        }
        assertThat(asked).containsExactly((long) RECORDS, (long) RECORDS, RECORDS + 1L);
    }

    @Test
    void waits_for_the_rest_of_a_topic_whose_beginning_has_expired() throws Exception {
        expire(4);
        assertThat(isReached()).isFalse();
    }

    @Test
    void waits_for_the_rest_when_the_committed_offset_has_expired() throws Exception {
        commit(2);
        expire(4);
        assertThat(isReached()).isFalse();
    }

    @Test
    void is_reached_once_all_records_have_expired() throws Exception {
        commit(2);
        expire(RECORDS);
        assertThat(isReached()).isTrue();
    }

    @Test
    void waits_for_the_records_of_a_topic_that_the_group_has_not_found_yet() throws Exception {
        commit(RECORDS);
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", server.bootstrapServers()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(partition.topic() + "_new", new byte[1]))
                    .get();
        }
        assertThat(isReached()).isFalse();
    }

    @Test
    void is_reached_once_the_end_is_committed() throws Exception {
        commit(RECORDS - 1);
        assertThat(isReached()).isFalse();
        commit(RECORDS);
        assertThat(isReached()).isTrue();
    }

    @Test
    void leaves_out_a_topic_that_a_job_read_in_an_earlier_topology() throws Exception {
        String current = partition.topic() + "_current";
        admin.createTopics(List.of(new NewTopic(current, 1, (short) 1))).all().get();
        commit(RECORDS - 1);
        member.subscribe(List.of(current));
        while (!member.assignment().contains(new TopicPartition(current, 0))) {
            member.poll(Duration.ofMillis(100));
        }
        assertThat(isReached(Subscriber.withUnknownTopics("job", Account.Kind.JOB, partition.topic())))
                .isTrue();
    }

    @Test
    void waits_for_an_open_transaction_and_not_for_an_aborted_one() {
        commit(RECORDS);
        try (var producer = inTransaction()) {
            assertThat(isReached()).isFalse();
            producer.abortTransaction();
        }
        await().until(this::isReached);
    }

    @Test
    void waits_for_the_records_of_a_transaction_and_not_for_its_marker() {
        commit(RECORDS);
        try (var producer = inTransaction()) {
            producer.commitTransaction();
        }
        assertThat(isReached()).isFalse();
        commit(RECORDS + 1);
        await().until(this::isReached);
    }
}
