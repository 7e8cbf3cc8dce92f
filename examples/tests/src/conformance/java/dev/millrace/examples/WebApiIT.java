package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class WebApiIT {

    @Test
    void the_example_reads_posts_and_keeps_an_answered_event_across_a_kill(@TempDir Path folder) throws IOException {
        try (var terminal = new Terminal(folder)) {
            Readme readme = Readme.of(terminal.resolve("examples/web-api"));
            int api = FreePorts.next();
            int http = FreePorts.next();
            Command helpdesk = terminal.start(readme.command("java .*") + " " + api);
            helpdesk.awaitOutput("listens");
            String run = readme.command("env .*") + " --data data/helpdesk --set api=http://127.0.0.1:" + api
                    + " --override listeners=PLAINTEXT://127.0.0.1:0 --override http.listeners=http://127.0.0.1:"
                    + http;
            String post = readme.command("curl .*").replace("localhost:8083", "127.0.0.1:" + http) + " --silent";
            String untilTaken = post + " --fail --retry 100 --retry-delay 1 --retry-all-errors";

            try (Command killed = terminal.start(run)) {
                killed.awaitResult(() ->
                        assertThat(helpdesk.printed()).contains(readme.outputs().get(0)));
                assertThat(terminal.run(untilTaken))
                        .isEqualTo(readme.outputs().get(1).strip());
            }
            terminal.start(run);

            assertThat(terminal.run(untilTaken)).contains("New events: 0");
            assertThat(terminal.run(post.replace("only-a-demo", "wrong"))).contains("missing or wrong");
            assertThat(terminal.run(post.replace("-ratings", "-tickets"))).contains("no such web hook");
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(
                                    Sql.rows(
                                            "jdbc:sqlite:" + folder.resolve("data/helpdesk/helpdesk.db"),
                                            "SELECT count(*) AS tickets, (SELECT sum(stars) FROM ratings) AS stars FROM tickets"))
                            .containsExactly(Map.of("tickets", 25, "stars", 5)));
            assertHangsUpOnSlowSender(http);
        }
    }

    /** The limit for the silence of other clients is 30 s. */
    private static void assertHangsUpOnSlowSender(int port) throws IOException {
        try (var slow = new Socket(InetAddress.getLoopbackAddress(), port)) {
            slow.setSoTimeout(25_000);
            slow.getOutputStream()
                    .write("POST /hooks/helpdesk-ratings HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\n{"
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(slow.getInputStream().read()).isEqualTo(-1);
        }
    }
}
