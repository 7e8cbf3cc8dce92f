package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.streams.ApplicationState;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.streams.runtime.TopicSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaJobsTest {

    private static final KafkaJob COPY = (context, config) -> {
        var builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String())).to("out");
        return builder.build();
    };

    private final Logger log = Logger.getLogger(TopicSetup.class.getName());
    private final AtomicBoolean waiting = new AtomicBoolean();

    @BeforeEach
    void watchLog() {
        log.setLevel(Level.INFO);
        log.setFilter(line -> {
            waiting.compareAndSet(false, line.getMessage().contains("input topics do not exist"));
            return true;
        });
    }

    @AfterEach
    void restoreLog() {
        log.setLevel(null);
        log.setFilter(null);
    }

    @Test
    void a_job_waits_for_an_input_that_a_source_creates_later(@TempDir Path folder) throws Exception {
        try (Broker broker = Broker.start(BrokerConfig.parse(Map.of(
                        "log.dirs", folder.resolve("broker").toString(),
                        "listeners", "PLAINTEXT://127.0.0.1:0",
                        "group.initial.rebalance.delay.ms", "0")));
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
                JobHost.Application job = KafkaJobs.create(
                        COPY,
                        new JobContext("copy", Map.of()),
                        Map.of(
                                "application.id", "copy",
                                "bootstrap.servers", broker.bootstrapServers(),
                                "state.dir", folder.resolve("state").toString()))) {
            StreamsApplication application = job.application();
            application.start();
            await().until(() -> waiting.get() || application.state().ended());
            assertThat(application.failure()).isNull();

            admin.createTopics(List.of(new NewTopic("in", 1, (short) 1))).all().get();

            await().until(() -> application.state() != ApplicationState.REBALANCING);
            assertThat(application.state()).isEqualTo(ApplicationState.RUNNING);
        }
    }
}
