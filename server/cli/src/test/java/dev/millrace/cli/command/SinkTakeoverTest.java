package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SinkTakeoverTest {

    private static final String GROUP = "connect-copy";
    private static final Map<String, String> SINK =
            Map.of("connector.class", Sink.class.getName(), "topics.regex", "shop-.*");

    public static class Sink extends TestSink {
        @Override
        public Class<? extends Task> taskClass() {
            return Discarding.class;
        }
    }

    public static class Discarding extends TestSink.PlainTask {
        @Override
        public void start(Map<String, String> settings) {}

        @Override
        public void put(Collection<SinkRecord> records) {}
    }

    @Test
    void a_task_reads_the_topics_that_its_killed_predecessor_never_saw(@TempDir Path folder) throws Exception {
        Map<String, String> settings = ServerConfig.parseOverrides(List.of(
                "log.dirs=" + folder,
                "listeners=PLAINTEXT://127.0.0.1:0",
                "http.listeners=http://127.0.0.1:0",
                "group.initial.rebalance.delay.ms=0"));
        try (var server = MillraceServer.start(ServerConfig.of(settings, Map.of()));
                var admin = Admin.create(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("shop-a", 1, (short) 1)))
                    .all()
                    .get();
            server.connectWorker().put("copy", SINK);
            String instance = await().ignoreExceptions()
                    .until(() -> members(admin), found -> !found.isEmpty())
                    .get(0)
                    .groupInstanceId()
                    .orElseThrow();
            server.connectWorker().delete("copy");
            await().until(() -> members(admin).isEmpty());
            leaveMemberBehind(server, instance);
            admin.createTopics(List.of(new NewTopic("shop-b", 1, (short) 1)))
                    .all()
                    .get();

            server.connectWorker().put("copy", SINK);

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(members(admin))
                            .flatMap(member -> member.assignment().topicPartitions())
                            .map(TopicPartition::topic)
                            .containsExactlyInAnyOrder("shop-a", "shop-b"));
        }
    }

    private static List<MemberDescription> members(Admin admin) throws Exception {
        return List.copyOf(admin.describeConsumerGroups(List.of(GROUP))
                .all()
                .get()
                .get(GROUP)
                .members());
    }

    /** A static member stays in its group when it closes, as a killed one does. */
    private static void leaveMemberBehind(MillraceServer server, String instance) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", server.bootstrapServers(), "group.id", GROUP, "group.instance.id", instance);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("shop-a"));
            await().pollInSameThread()
                    .until(() -> consumer.poll(Duration.ofMillis(50)).isEmpty()
                            && !consumer.assignment().isEmpty());
        }
    }
}
