package dev.millrace.connector.social.source.bluesky;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.social.source.feed.Json;
import dev.millrace.connector.social.source.feed.Post;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JetstreamEventsTest {

    private static final String EVENT = """
            {"did": "did:plc:ada", "time_us": 9000000, "kind": "commit", "commit": {"operation": "%s",
              "collection": "app.bsky.feed.post", "rkey": "k",
              "record": {"text": "hi", "createdAt": "%s", "tags": ["Java", "JAVA"]}}}""";

    @ParameterizedTest
    @CsvSource({"1970-01-01T01:00:05+01:00, 5", "2999-01-01T00:00:00Z, 9", "1492-10-12T00:00:00Z, 9", "yesterday, 9"})
    void takes_the_authors_time_only_when_it_is_possible(String createdAt, long second) throws Exception {
        assertThat(JetstreamEvents.toPost(Json.parseOrMissing(EVENT.formatted("create", createdAt))))
                .isEqualTo(new Post(
                        9_000_000,
                        "at://did:plc:ada/app.bsky.feed.post/k",
                        Instant.ofEpochSecond(second),
                        "did:plc:ada",
                        "hi",
                        0,
                        0,
                        List.of("java")));
    }

    @Test
    void ignores_other_events() throws Exception {
        assertThat(JetstreamEvents.toPost(Json.parseOrMissing(EVENT.formatted("update", ""))))
                .isNull();
        assertThat(JetstreamEvents.toPost(Json.parseOrMissing("{\"time_us\": 1, \"kind\": \"identity\"}")))
                .isNull();
    }
}
