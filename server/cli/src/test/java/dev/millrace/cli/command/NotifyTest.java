package dev.millrace.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.millrace.cli.main.Millrace;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.logging.Logs;
import dev.millrace.testing.SkippingClock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Posts to a hook in this process. */
@Tag("long")
class NotifyTest {

    private final List<String> paths = new CopyOnWriteArrayList<>();
    private final List<String> accepted = new CopyOnWriteArrayList<>();
    private volatile int status = 200;
    private HttpServer hook;
    private String url;

    @TempDir
    Path folder;

    @BeforeEach
    void start() throws IOException {
        hook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        hook.createContext("/", exchange -> {
            int answer = status;
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            paths.add(exchange.getRequestURI().getPath());
            if (answer == 200) {
                accepted.add(body);
            }
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(answer, -1);
            exchange.close();
        });
        hook.start();
        url = "http://127.0.0.1:" + hook.getAddress().getPort() + "/s3cr3t";
    }

    @AfterEach
    void stop() {
        hook.stop(0);
    }

    /** Writes a pipeline whose sinks fail, except for {@code sound}. */
    private String pipeline(String address, String... sinks) throws IOException {
        var text = new StringBuilder(
                "name: shop\ntopics: {orders: {partitions: 1}}\nnotify: {url: '" + address + "'}\nconnectors:\n");
        for (String sink : sinks) {
            text.append("  %s: {connector.class: %s, topics: orders, fail.in: %s}\n"
                    .formatted(sink, DeployedSink.class.getName(), sink.equals("sound") ? "nothing" : "start"));
        }
        return Files.writeString(folder.resolve("pipeline.yaml"), text).toString();
    }

    private static String run(int expected, String command) {
        var out = new StringWriter();
        int actual = new Millrace(new PrintWriter(out), new PrintWriter(out)).execute(command.split(" "));
        assertThat(actual).as("%s", out).isEqualTo(expected);
        assertThat(out.toString()).doesNotContain("s3cr3t");
        return out.toString();
    }

    private List<String> events() throws IOException {
        List<String> events = new ArrayList<>();
        for (String body : accepted) {
            assertThat(body).doesNotContain("broken in", "s3cr3t");
            new ObjectMapper()
                    .readTree(body)
                    .path("events")
                    .forEach(event -> events.add(event.path("part").asText() + " "
                            + event.path("event").asText()));
        }
        return events;
    }

    @Test
    void a_cluster_posts_each_event_once_through_a_failing_hook_and_the_loss_of_its_sender() throws IOException {
        try (var workers = TwoWorkers.start(folder)) {
            List<MillraceServer> byId = Stream.of(workers.first(), workers.second())
                    .sorted(Comparator.comparing(
                            server -> server.connectWorker().settings().workerId()))
                    .toList();
            String at = " --url " + byId.get(1).httpAddress().orElseThrow();
            assertThat(run(1, "apply " + pipeline("${env:NO_SUCH_HOOK}", "sound") + at))
                    .contains("notify.url has a reference without a value")
                    .hasLineCount(1);
            run(0, "apply --wait=0 " + pipeline("", "sound", "one") + at);
            assertThat(run(3, "diff --exit-code " + pipeline(url, "sound", "one") + at))
                    .contains("add notify");
            status = 307;
            run(0, "apply --wait=0 " + pipeline(url, "sound", "one") + at);

            await().untilAsserted(() ->
                    assertThat(run(0, "describe shop" + at)).contains("notify has failed since", "status 307"));
            status = 200;
            await().untilAsserted(() -> assertThat(run(0, "describe shop" + at)).doesNotContain("notify"));
            await().untilAsserted(() -> run(3, "get shop --exit-code" + at));
            await().untilAsserted(() -> run(0, "get sound --exit-code" + at));
            run(0, "diff --exit-code " + pipeline(url, "sound", "one") + at);
            assertThat(run(0, "diff " + pipeline("", "sound", "one") + at)).contains("remove notify");

            byId.get(0).connectWorker().close();
            run(0, "apply --wait=0 " + pipeline(url, "sound", "one", "two") + at);
            await().until(() -> events().contains("two failing"));
            assertThat(events()).containsExactly("one failing", "two failing");
            assertThat(paths).containsOnly("/s3cr3t");
        }
    }

    @Test
    void a_recovery_is_posted_when_it_has_lasted() throws IOException {
        var clock = new SkippingClock();
        try (var workers = TwoWorkers.start(folder, clock)) {
            String at = " --url " + workers.first().httpAddress().orElseThrow();
            Path file = Path.of(pipeline(url, "one"));
            run(0, "apply --wait=0 " + file + at);
            await().until(() -> events().contains("one failing"));

            Files.writeString(file, Files.readString(file).replace("fail.in: start", "fail.in: nothing"));
            run(0, "apply --wait=0 " + file + at);
            await().pollInterval(Duration.ofMillis(500)).until(() -> {
                clock.skip(Duration.ofSeconds(3));
                return events().contains("one recovered");
            });

            assertThat(events()).containsExactly("one failing", "one recovered");
        }
    }

    @Test
    void a_failed_run_posts_one_message_to_the_address_of_a_reference() throws IOException {
        Path secrets = Files.writeString(folder.resolve("secrets"), "hook=" + url);

        try {
            run(
                    1,
                    "run " + pipeline("${file:" + secrets + ":hook}", "one") + " --data " + folder.resolve("data")
                            + " --override listeners=PLAINTEXT://127.0.0.1:0 --override http.listeners=http://127.0.0.1:0");
        } finally {
            Logs.toStandardError();
        }

        assertThat(accepted).hasSize(1);
        assertThat(events()).containsExactly("one failing", "shop run_failed");
    }

    @Test
    void lint_and_explain_never_quote_the_address() throws IOException {
        assertThat(run(1, "lint " + pipeline("chat/s3cr3t", "sound")))
                .contains("pipeline.yaml:3", "is no address of a web hook");
        assertThat(run(0, "explain " + pipeline(url, "sound"))).contains("notify:\n  url: '[hidden]'");
        assertThat(paths).isEmpty();
    }
}
