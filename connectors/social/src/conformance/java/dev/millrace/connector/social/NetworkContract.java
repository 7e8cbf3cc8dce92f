package dev.millrace.connector.social;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.connector.contract.Connection;
import dev.millrace.connector.contract.SourceConnectorContract;
import dev.millrace.connector.contract.TcpProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The connector contract, and the promises that hold for every network. */
abstract class NetworkContract<N extends LocalNetwork> extends SourceConnectorContract {

    /** A client can miss a cut connection until its timeout. */
    private static final String NOTICES_CUTS = "read.timeout.ms=3000";

    final N server;
    final TcpProxy proxy;
    private final List<RunningTask> tasks = new ArrayList<>();

    NetworkContract(N server) throws IOException {
        this.server = server;
        this.proxy = new TcpProxy(server.port());
    }

    @AfterEach
    void closeAll() throws IOException {
        tasks.forEach(RunningTask::close);
        proxy.close();
        server.close();
    }

    @Override
    protected SourceConnector connector() {
        return new SocialSourceConnector();
    }

    @Override
    protected Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>(server.settings(proxy.port()));
        settings.put("lookback.ms", "3600000");
        return settings;
    }

    @Override
    protected Map<String, String> wrongSettings() {
        return Map.of("network", "usenet", "url", "no address", "malformed.messages", "keep");
    }

    @Override
    protected Connection connection() {
        return proxy;
    }

    @Override
    protected void produce(int first, int count) {
        IntStream.range(first, first + count).forEach(server::publish);
    }

    @Override
    protected int number(SourceRecord record) {
        return RunningTask.number(record);
    }

    /** Starts a task that no slow machine makes reconnect, unless the overrides have a timeout. */
    RunningTask started(String... overrides) {
        Map<String, String> settings = new HashMap<>(server.settings(proxy.port()));
        settings.put("read.timeout.ms", "600000");
        var task = new RunningTask(settings, overrides);
        tasks.add(task);
        return task;
    }

    RunningTask connected(String... overrides) {
        RunningTask task = started(overrides);
        RunningTask.waitUntil(() -> server.openStreams() > 0);
        return task;
    }

    @Test
    void begins_with_new_posts_and_writes_the_common_record() {
        server.publish(1);
        RunningTask task = connected();
        server.publish(2);

        SourceRecord record = task.read(1).get(0);

        Struct post = (Struct) record.value();
        assertThat(post.get("id")).isEqualTo(record.key());
        assertThat(post.get("created_at")).isEqualTo(java.util.Date.from(LocalNetwork.START.plusMillis(2)));
        assertThat(post.getString("user")).endsWith("ada");
        assertThat(post.get("text")).isEqualTo("2 #Java");
        assertThat(post.get("hashtags")).isEqualTo(List.of("java"));
    }

    @Test
    void recovers_an_overtaken_post_after_a_lost_connection() {
        RunningTask task = connected(NOTICES_CUTS);
        List.of(1, 3).forEach(server::publish);
        task.read(2);

        proxy.cut();
        List.of(2, 4).forEach(server::publish);
        proxy.restore();

        assertThat(task.numbers(2)).containsExactly(2, 4);
    }

    @Test
    void recovers_a_gap_before_the_first_post() {
        RunningTask task = connected("malformed.messages=dead-letter", "malformed.messages.topic=bad", NOTICES_CUTS);
        // The dead letter proves that the stream is open for the client too. Before that, it silently repeats its
        // request.
        RunningTask.waitUntil(() -> {
            server.send("not a post");
            return task.readsRecords();
        });

        proxy.cut();
        server.publish(1);
        proxy.restore();

        assertThat(task.numbers(1)).containsExactly(1);
    }

    @Test
    void delivers_each_post_once_through_a_small_buffer_and_many_lost_connections() {
        RunningTask task = connected("buffer.max.bytes=20000", "read.timeout.ms=1000");
        List<Integer> numbers = new ArrayList<>();

        for (int round = 0; round < 5; round++) {
            produce(round * 60, 60);
            numbers.addAll(task.numbers(20));
            proxy.cut();
            proxy.restore();
        }
        numbers.addAll(task.numbers(300 - numbers.size()));

        assertThat(numbers).isEqualTo(IntStream.range(0, 300).boxed().toList());
    }

    @Test
    void replaces_a_silent_connection() {
        RunningTask task = connected("read.timeout.ms=300");

        RunningTask.waitUntil(() -> server.streamRequests().size() > 1);
        server.publish(1);

        assertThat(task.numbers(1)).containsExactly(1);
    }

    @Test
    void closes_its_connection_when_it_stops() {
        connected().close();

        RunningTask.waitUntil(() -> {
            server.publish(1);
            return server.openStreams() == 0;
        });
    }

    /** Each stop follows the server's response at once, so that some interrupt the request just as that response arrives. */
    @Test
    void closes_its_connection_when_it_stops_while_it_connects() {
        for (int stop = 0; stop < 200; stop++) {
            RunningTask task = started();
            await().pollInSameThread().pollInterval(Duration.ofNanos(1)).until(() -> server.openStreams() > 0);
            task.close();

            RunningTask.waitUntil(() -> {
                server.send("");
                return server.openStreams() == 0;
            });
        }
    }

    @Test
    void gives_up_after_the_reconnect_timeout() {
        proxy.cut();
        RunningTask task = started("reconnect.timeout.ms=1500");

        assertThatThrownBy(() -> task.read(1)).hasMessageMatching("no working connection to .* for 1500 ms .*");
        assertThat(task.delaysMs).containsExactly(250L, 500L, 750L);
    }

    @Test
    void skips_a_malformed_message_by_default() {
        RunningTask task = connected();
        server.send("{\"cut");
        server.publish(1);

        assertThat(task.numbers(1)).containsExactly(1);
    }

    @Test
    void fails_at_a_malformed_message_after_the_posts_before_it() {
        RunningTask task = connected("malformed.messages=fail");
        server.publish(1);
        server.send("[]");

        assertThat(task.numbers(1)).containsExactly(1);
        assertThatThrownBy(() -> task.read(1)).hasMessageContaining("(not a JSON object): set malformed.messages");
    }

    @Test
    void sets_aside_the_start_of_an_oversized_message_and_reads_on() {
        RunningTask task =
                connected("malformed.messages=dead-letter", "malformed.messages.topic=bad", "message.max.length=1024");
        server.send("x".repeat(200_000));
        server.publish(1);

        List<SourceRecord> records = task.read(2);

        assertThat(records).extracting(SourceRecord::topic).containsExactly("bad", "posts");
        assertThat((String) records.get(0).value()).hasSizeBetween(1000, 1024);
        assertThat(records.get(0).headers().lastWithName("social.reason").value())
                .isEqualTo("longer than message.max.length");
    }
}
