package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.api.PeerAnswers;
import dev.millrace.console.jobs.DetailsQuestion;
import dev.millrace.console.jobs.JobDetails;
import dev.millrace.console.jobs.LocalJob;
import dev.millrace.console.jobs.StoreAnswer;
import dev.millrace.console.jobs.StoreQuestion;
import dev.millrace.console.peers.Peers;
import dev.millrace.console.peers.Question;
import dev.millrace.console.views.ViewQuestion;
import dev.millrace.console.views.ViewResult;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.job.StoreRows;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.process.count.DroppedRecords;
import dev.millrace.testing.Patience;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two workers of another group in this process, on the shared broker. A job has an instance on each. */
class PeersTest extends BrowserCase {
    private static final List<ConsoleContext> CONSOLES = new ArrayList<>();

    public static class Count implements Job {
        @Override
        public Topology build(JobContext context) {
            var builder = new StreamsBuilder();
            builder.stream("peers-input", Consumed.with(Serdes.Integer(), Serdes.String()))
                    .groupByKey()
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                    .count(Materialized.as("counts"));
            return builder.build();
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        server.createTopic("peers-input", 2);
        CONSOLES.addAll(List.of(console(1, folder), console(2, folder)));
        await().until(() -> CONSOLES.stream()
                .allMatch(console -> console.worker().worker().workers().size() == 2));
        Map<String, String> config = Map.of("consumer.heartbeat.interval.ms", "100");
        CONSOLES.get(0)
                .worker()
                .put(
                        "peers",
                        new JobConfig("peers", "peers-job", Count.class.getName(), List.of(), 2, Map.of(), config, 0)
                                .toMap());
        long nowMs = System.currentTimeMillis();
        server.send(List.of(record(0, nowMs), record(1, nowMs)));
    }

    private static ProducerRecord<byte[], byte[]> record(int key, long timeMs) {
        return new ProducerRecord<>(
                "peers-input", key, timeMs, ByteBuffer.allocate(4).putInt(key).array(), new byte[1]);
    }

    private static ConsoleContext console(int number, Path folder) {
        WorkerConfig config = WorkerConfig.of(Map.of(
                "bootstrap.servers", server.bootstrapServers(),
                "group.id", "peers-workers",
                "config.storage.topic", "peers-configs",
                "offset.storage.topic", "peers-offsets",
                "status.storage.topic", "peers-status",
                "offset.storage.partitions", "1",
                "plugin.discovery", "service_load",
                "heartbeat.interval.ms", "100",
                "rest.advertised.port", Integer.toString(number),
                "job.state.dir", folder.resolve("state-" + number).toString()));
        var worker = new ConnectWorker(config);
        var console = new ConsoleContext(config, null, false, () -> worker);
        worker.onPeerCall(request -> PeerAnswers.answer(console, request));
        console.closeAtStop(worker).start();
        return console;
    }

    @AfterAll
    static void stop() {
        CONSOLES.forEach(ConsoleContext::close);
    }

    private static StoreAnswer lookUp(ConsoleContext console, String key) {
        return StoreAnswer.lookUp(LocalJob.find(console.worker(), "peers"), "counts", key, new Peers(console));
    }

    @Test
    void each_worker_finds_the_keys_and_the_dropped_records_of_both() throws Exception {
        await().ignoreException(RequestRefusedException.class)
                .untilAsserted(() -> assertThat(CONSOLES).allSatisfy(console -> {
                    assertThat(new StoreQuestion("peers", "counts", null)
                                    .answer(console)
                                    .found()
                                    .rows())
                            .hasSize(1);
                    assertThat(List.of("0", "1"))
                            .allSatisfy(key -> assertThat(
                                            lookUp(console, key).found().rows())
                                    .extracting(StoreRows.Row::key, StoreRows.Row::value)
                                    .containsExactly(tuple(key, "1")));
                    assertThat(lookUp(console, "2"))
                            .matches(answer ->
                                    answer.settled() && answer.found().rows().isEmpty());
                }));

        long earlierMs = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
        server.send(List.of(record(0, earlierMs), record(1, earlierMs)));

        await().untilAsserted(() -> assertThat(CONSOLES)
                .allSatisfy(console -> assertThat(
                                JobDetails.of(LocalJob.find(console.worker(), "peers"), new Peers(console))
                                        .dropped())
                        .extracting(DroppedRecords.Tally::count)
                        .containsExactly(2L)));
    }

    private static <A> Peers.Answers<A> askSecond(Question<A> question) {
        return new Peers(CONSOLES.get(0))
                .ask(List.of(CONSOLES.get(1).worker().settings().workerId()), question, Patience.LIMIT);
    }

    @Test
    void a_refusal_reaches_the_asking_worker() {
        assertThatThrownBy(() -> askSecond(new DetailsQuestion("none")))
                .isInstanceOf(RequestRefusedException.class)
                .hasMessage("There is no job none");
    }

    @Test
    void a_worker_runs_no_query_that_it_has_not_stored() {
        assertThat(askSecond(new ViewQuestion(null, 0, "SELECT 1")).values())
                .extracting(ViewResult::state)
                .containsExactly(ViewResult.State.ABSENT);
    }

    @Test
    void a_silent_worker_is_named() {
        assertThat(new Peers(CONSOLES.get(0))
                        .ask(List.of("gone:1"), new DetailsQuestion("peers"), Duration.ofMillis(1))
                        .missing())
                .containsExactly("Worker gone:1 does not answer");
    }
}
