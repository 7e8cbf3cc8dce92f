package dev.millrace.cli.command;

import static dev.millrace.cli.command.TwoWorkers.client;
import static dev.millrace.cli.command.TwoWorkers.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.server.assembly.MillraceServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two workers run a {@link SlotSource}. */
@Tag("long")
class MirrorOperationTest {

    private static TwoWorkers workers;
    private static MillraceServer first;
    private static MillraceServer second;

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() {
        workers = TwoWorkers.start(folder);
        first = workers.first();
        second = workers.second();
    }

    @AfterAll
    static void stop() {
        workers.close();
    }

    @BeforeEach
    void forgetReleases() {
        SlotSource.released.clear();
    }

    private static String apply(String name, String url, long retained) throws IOException {
        Path file = Files.writeString(
                folder.resolve(name + ".yaml"), """
        name: of-%1$s
        connectors:
          %1$s: {connector.class: %2$s, mirror.enable: true, connection.url: "%3$s", retained: %4$d}
        """.formatted(name, SlotSource.class.getName(), url, retained));
        String output = run(first, "apply", file.toString(), "--settle", "0");
        await().until(() -> client(second)
                .get("/connectors/" + name + "/offsets")
                .findValuesAsText("slot")
                .contains(url));
        return output;
    }

    private static void awaitDescribed(String name, String... patterns) {
        for (MillraceServer worker : List.of(first, second)) {
            for (String pattern : patterns) {
                await().untilAsserted(
                                () -> assertThat(run(worker, "describe", name)).containsPattern(pattern));
            }
        }
    }

    private static HttpResponse<String> call(MillraceServer worker, String method, String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(client(worker).url() + path))
                .method(method, HttpRequest.BodyPublishers.noBody());
        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void awaitSeries(String... lines) {
        await().untilAsserted(() -> assertThat((call(first, "GET", "/metrics").body()
                                + call(second, "GET", "/metrics").body())
                        .lines()
                        .filter(line -> line.startsWith("millrace_mirror_"))
                        .map(line -> line.substring("millrace_mirror_".length())))
                .containsOnlyOnce(lines));
    }

    @Test
    void each_worker_shows_the_figures_and_warns_while_the_mirror_rests() throws IOException {
        apply("shown", "db://a/shop", 2_000);
        for (String verb : List.of("pause", "stop")) {
            awaitDescribed(
                    "of-shown",
                    "mirror shown: 250 ms behind its source, the database keeps 2.* of log",
                    "shop.items +reading again");
            assertThat(run(second, "get", "shown")).doesNotContain("warning");
            awaitSeries(
                    "delay_seconds{connector=\"shown\"} 0.25",
                    "table_phase{connector=\"shown\",topic=\"shop.orders\",phase=\"following\"} 1");

            run(first, verb, "shown");

            awaitDescribed(
                    "shown", "keeps at least 2", "shop.items +waiting", "warning: The database keeps its log while");
            awaitSeries("halted{connector=\"shown\"} 1", "retained_bytes{connector=\"shown\"} 2000");
            run(first, "resume", "shown");
        }
        apply("shown", "db://a/shop", 3_000_000_000L);
        awaitDescribed("shown", "warning: The database keeps over 1 GiB");
        assertThat(SlotSource.released).isEmpty();
    }

    @Test
    void a_slot_stays_with_its_database_and_goes_with_its_pipeline() throws IOException {
        apply("moved", "db://a/shop", 0);
        apply("moved", "db://a,standby/shop?user=other", 0);
        run(second, "delete", "of-moved", "--dry-run");
        assertThat(SlotSource.released).isEmpty();

        apply("moved", "db://a/depot", 0);
        run(second, "delete", "of-moved");

        assertThat(SlotSource.released).containsExactly("db://a,standby/shop?user=other", "db://a/depot");
    }

    @Test
    void a_paused_mirror_that_becomes_a_plain_source_releases_its_slot_and_stays_paused() throws IOException {
        apply("plain", "db://a/shop", 0);
        run(second, "pause", "plain");

        second.connectWorker().patch("plain", Map.of(Mirror.ENABLE, "false"));

        assertThat(SlotSource.released).containsExactly("db://a/shop");
        await().untilAsserted(() -> assertThat(run(first, "describe", "plain"))
                .contains("target state PAUSED")
                .doesNotContain("database keeps"));
    }

    @Test
    void a_change_or_deletion_succeeds_without_the_database_and_tells_what_is_left() throws Exception {
        apply("left", "db://away/1", 0);
        assertThat(apply("left", "db://away/2", 0)).contains("run DROP SLOT");
        assertThat(run(second, "delete", "left")).contains("run DROP SLOT");
        apply("left", "db://away/3", 0);

        HttpResponse<String> answer = call(second, "DELETE", "/connectors/left");

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(answer.headers().allValues("Millrace-Warning"))
                .containsExactly("the database is away: run DROP SLOT");
        assertThat(second.connectWorker().connectors()).doesNotContain("left");
    }

    @Test
    void a_reset_of_the_offsets_releases_the_slot_unless_it_is_refused() throws Exception {
        apply("reset", "db://a/shop", 0);
        assertThat(call(second, "DELETE", "/connectors/reset/offsets").statusCode())
                .isEqualTo(400);
        assertThat(SlotSource.released).isEmpty();
        run(second, "stop", "reset");

        assertThat(call(second, "DELETE", "/connectors/reset/offsets").statusCode())
                .isEqualTo(200);
        assertThat(SlotSource.released).containsExactly("db://a/shop");
    }
}
