package dev.millrace.connector.social.source.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.social.source.feed.Json;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MastodonFeedTest {

    @Test
    void sends_the_token_of_an_encrypted_server_to_encrypted_addresses_only() {
        URI server = URI.create("https://social.example");

        assertThat(MastodonFeed.streamingUrl(server, "wss://streaming.example/"))
                .isEqualTo("https://streaming.example");
        assertThatThrownBy(() -> MastodonFeed.streamingUrl(server, "ws://streaming.example"))
                .hasMessageContaining("not a wss:// address");
    }

    @ParameterizedTest
    @CsvSource({
        "local, public/local, public?local=true&",
        "home, user, home?",
        "list:12, list?list=12, list/12?",
        "hashtag:#café, hashtag?tag=caf%C3%A9, tag/caf%C3%A9?"
    })
    void reads_a_timeline_from_two_endpoints(String name, String stream, String page) {
        assertThat(Timeline.named(name))
                .contains(new Timeline(name, "/api/v1/streaming/" + stream, "/api/v1/timelines/" + page));
    }

    @ParameterizedTest
    @CsvSource({"public, remote", "local, ''", "remote, remote", "hashtag:java, local remote", "home, ''", "list:1, ''"
    })
    void finds_the_parts_of_a_timeline_that_the_server_has_disabled(String name, String parts) {
        Timeline timeline = Timeline.named(name).orElseThrow();
        String instance = """
                {"configuration": {"timelines_access": {
                  "live_feeds": {"local": "authenticated", "remote": "disabled"},
                  "hashtag_feeds": {"local": "disabled", "remote": "disabled"}}}}""";

        assertThat(String.join(" ", timeline.disabledParts(Json.parseOrMissing(instance))))
                .isEqualTo(parts);
        assertThat(timeline.disabledParts(Json.parseOrMissing("{}"))).isEmpty();
    }
}
