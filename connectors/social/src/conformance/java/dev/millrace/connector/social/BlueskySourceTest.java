package dev.millrace.connector.social;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.social.source.feed.Json;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BlueskySourceTest extends NetworkContract<LocalJetstream> {

    BlueskySourceTest() throws IOException {
        super(new LocalJetstream());
    }

    @Test
    void subscribes_to_the_posts_of_chosen_accounts() {
        connected("bluesky.dids=did:plc:ada,did:plc:bob");

        assertThat(server.streamRequests())
                .containsExactly("/subscribe?wantedCollections=app.bsky.feed.post&requireHello=true");
        assertThat(Json.parseOrMissing(server.options.get(0))).isEqualTo(Json.parseOrMissing("""
                {"type": "options_update", "payload":
                  {"wantedCollections": ["app.bsky.feed.post"], "wantedDids": ["did:plc:ada", "did:plc:bob"]}}"""));
    }

    @Test
    void keeps_the_connection_of_quiet_accounts_while_pings_are_answered() {
        connected("bluesky.dids=did:plc:ada", "read.timeout.ms=1000");

        // A ping is sent after half the timeout, so the third shows that the connection has outlasted it.
        RunningTask.waitUntil(() -> server.pings.values().stream().anyMatch(pings -> pings >= 3));
    }

    @Test
    void obeys_retry_after_in_a_refused_handshake_and_fails_at_a_wrong_address() {
        try (var http = new LocalX()) {
            http.refuse(429, Map.of("Retry-After", "90"));
            http.refuse(404, Map.of());
            RunningTask task = started("url=ws://127.0.0.1:" + http.port());

            assertThatThrownBy(() -> task.read(1)).hasMessageContaining("/subscribe answered 404: check url");
            assertThat(task.delaysMs).containsExactly(90_000L);
        }
    }
}
