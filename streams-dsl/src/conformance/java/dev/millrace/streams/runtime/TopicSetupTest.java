package dev.millrace.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.conformance.Event;
import dev.millrace.streams.conformance.TestCluster;
import dev.millrace.streams.disk.ProcessIdentity;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.Counters;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks which files of an earlier run an instance offers to its group as warm state. */
class TopicSetupTest {

    private static final String APPLICATION = "counter";
    private static final String CHANGELOG = APPLICATION + "-counts-changelog";

    private final TestCluster cluster = new TestCluster("");
    private final Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
    private final String input = cluster.newTopic("in", 1);
    private final Map<String, Object> config = Map.of(
            "commit.interval.ms",
            50,
            "application.id",
            APPLICATION,
            "bootstrap.servers",
            cluster.bootstrap(),
            "state.dir",
            cluster.folder("state").toString());

    private Topology topology() {
        var builder = new StreamsBuilder();
        builder.stream(input, Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count(Materialized.as("counts"));
        return builder.build();
    }

    @BeforeEach
    void runOnce() {
        cluster.produce(input, List.of(new Event("key", "word", 0)));
        try (var application = new StreamsApplication(topology(), config)) {
            application.start();
            await().until(application::drained);
        }
    }

    @AfterEach
    void stop() {
        admin.close();
        cluster.close();
    }

    /** Sets the topics up as the next start does, and returns the offsets that the instance would then report. */
    private Map<TaskId, Long> offsetsAtNextStart() throws InterruptedException {
        var topics = new InternalTopics(APPLICATION, topology().plan());
        try (var process = ProcessIdentity.take(cluster.folder("state"), APPLICATION)) {
            var engine = new Engine(Settings.parse(config), topics, process.id(), new Counters());
            new TopicSetup(engine, admin, () -> false).run();
            return engine.state.changelogOffsetSums();
        }
    }

    @Test
    void files_count_as_long_as_their_changelog_exists() throws Exception {
        assertThat(offsetsAtNextStart()).containsOnlyKeys(new TaskId(0, 0));
    }

    @Test
    void files_do_not_count_after_their_changelog_was_deleted() throws Exception {
        admin.deleteTopics(List.of(CHANGELOG)).all().get();

        assertThat(offsetsAtNextStart()).isEmpty();
    }

    @Test
    void files_do_not_count_after_their_changelog_was_created_again() throws Exception {
        admin.deleteTopics(List.of(CHANGELOG)).all().get();
        admin.createTopics(List.of(new NewTopic(CHANGELOG, 1, (short) 1))).all().get();

        assertThat(offsetsAtNextStart()).isEmpty();
    }
}
