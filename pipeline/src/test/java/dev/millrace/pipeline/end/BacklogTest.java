package dev.millrace.pipeline.end;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.connect.worker.client.BoundedReader;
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
class BacklogTest {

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

    private boolean isEmpty() throws InterruptedException {
        try (var probe = consumer(Map.of("isolation.level", "read_committed"))) {
            var backlog = new Backlog(admin, new BoundedReader(() -> probe));
            var sink = Subscriber.ofSink(
                    "sink",
                    Map.of("topics.regex", partition.topic() + ".*", "consumer.override.group.id", partition.topic()));
            return backlog.isEmpty(backlog.of(sink, backlog.list(sink::reads)));
        }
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
                    new Backlog(admin, new BoundedReader(() -> probe)),
                    (name, ends) -> flushed.add(name.name()));
            end.reached(progress, 0);
            assertThat(flushed).as("while the job lacks its topic").hasSize(1);

            admin.createTopics(List.of(new NewTopic(input, 1, (short) 1))).all().get();
            end.reached(progress, 1);
            assertThat(flushed).hasSize(1);
        }
    }

    @Test
    void is_not_asked_for_a_while_when_a_sink_here_has_not_flushed() throws Exception {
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
                    new Backlog(admin, new BoundedReader(() -> probe)),
                    (name, ends) -> !asked.add(ends.get(partition)));
            end.reached(progress, 0);
            producer.send(new ProducerRecord<>(partition.topic(), new byte[1])).get();
            end.reached(progress, EndOfInput.FLUSH_WAIT_MS_MAX - 1);
            end.reached(progress, EndOfInput.FLUSH_WAIT_MS_MAX);
        }
        assertThat(asked).containsExactly((long) RECORDS, (long) RECORDS, RECORDS + 1L);
    }

    @Test
    void has_what_is_left_of_a_topic_whose_beginning_has_expired() throws Exception {
        expire(4);
        assertThat(isEmpty()).isFalse();
    }

    @Test
    void has_what_is_left_when_the_committed_offset_has_expired() throws Exception {
        commit(2);
        expire(4);
        assertThat(isEmpty()).isFalse();
    }

    @Test
    void is_empty_once_all_records_have_expired() throws Exception {
        commit(2);
        expire(RECORDS);
        assertThat(isEmpty()).isTrue();
    }

    @Test
    void has_the_records_of_a_topic_that_the_group_has_not_found_yet() throws Exception {
        commit(RECORDS);
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", server.bootstrapServers()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(partition.topic() + "_new", new byte[1]))
                    .get();
        }
        assertThat(isEmpty()).isFalse();
    }

    @Test
    void is_empty_once_the_end_is_committed() throws Exception {
        commit(RECORDS - 1);
        assertThat(isEmpty()).isFalse();
        commit(RECORDS);
        assertThat(isEmpty()).isTrue();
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
        try (var probe = consumer(Map.of("isolation.level", "read_committed"))) {
            var backlog = new Backlog(admin, new BoundedReader(() -> probe));
            var job = Subscriber.withUnknownTopics("job", Account.Kind.JOB, partition.topic());
            assertThat(backlog.isEmpty(backlog.of(job, backlog.list(job::reads))))
                    .isTrue();
        }
    }
}
