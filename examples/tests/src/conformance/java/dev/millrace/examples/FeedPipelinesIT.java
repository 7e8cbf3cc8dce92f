package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.millrace.cli.main.Millrace;
import dev.millrace.cli.run.PipelineRun;
import dev.millrace.cli.run.RunOptions;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.server.config.ServerConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shipped pipelines that need no input, with the packaged plugins. */
@Tag("long")
@ExtendWith(Installation.class)
class FeedPipelinesIT {

    private final StringWriter output = new StringWriter();

    @TempDir
    Path folder;

    private PipelineRun pipeline(String path, Map<String, String> settings) {
        List<String> freePorts =
                List.of("listeners=PLAINTEXT://127.0.0.1:0", ServerConfig.HTTP_LISTENERS + "=http://127.0.0.1:0");
        return new PipelineRun(
                new RunOptions(
                        Checkout.ROOT.resolve(path),
                        settings,
                        null,
                        null,
                        folder.resolve("data"),
                        false,
                        freePorts,
                        Set.of()),
                new PrintWriter(output),
                false);
    }

    @Test
    void the_pipeline_that_trains_the_class_archive_succeeds() {
        assertThat(Millrace.ofProcess().execute("warm-up", "--pipeline", folder.toString()))
                .isZero();
    }

    @Test
    void generated_orders_end_the_run_after_the_last_one_and_not_in_a_pause() throws Exception {
        RunReport report = pipeline("config/pipelines/orders.yaml", Map.of("count", "4", "rate", "1"))
                .run();

        assertThat(report.through()).isTrue();
        assertThat(report.sinks()).containsEntry("orders-table", 4L);
        assertThat(report.lines()).anyMatch(line -> line.contains("customer-"));
    }

    @Test
    void live_posts_are_ranked_and_printed_until_the_run_is_stopped() throws Exception {
        HttpServer mastodon = mastodonWithOnePost();
        PipelineRun run = pipeline(
                "examples/twitter-trending",
                Map.of(
                        "network",
                        "mastodon",
                        "token",
                        "s3cret",
                        "url",
                        "http://127.0.0.1:" + mastodon.getAddress().getPort()));
        var report = new FutureTask<>(run::run);
        new Thread(report, "pipeline").start();
        try {
            await().until(() -> report.isDone() || output.toString().contains("waterwheel"));
        } finally {
            run.stop();
            mastodon.stop(0);
        }

        assertThat(report.get().through()).isFalse();
        assertThat(report.get().sources()).isEqualTo(Map.of("posts", 1L));
        assertThat(output.toString()).contains("Trending now").containsPattern("1\\W+waterwheel\\W+1");
    }

    private static HttpServer mastodonWithOnePost() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/api/v2/instance", exchange -> respond(exchange, "{}").close());
        server.createContext(
                "/api/v1/streaming/public", exchange -> respond(exchange, """
                event: update
                data: {"id":"1","created_at":"2026-01-01T00:00:00Z","account":{"acct":"ada"},"content":"#<b>Waterwheel</b>"}

                """).flush());
        server.start();
        return server;
    }

    private static OutputStream respond(HttpExchange exchange, String text) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        return exchange.getResponseBody();
    }
}
