package dev.millrace.connector.social.source.mastodon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.social.source.feed.Json;
import dev.millrace.connector.social.source.feed.Post;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusesTest {

    private static final Instant RECEIVED = Instant.parse("2024-03-01T10:00:00Z");

    @Test
    void keeps_the_lines_and_links_of_html() {
        assertThat(Statuses.toText("""
                <p>a &amp; b &lt;3<br />#<span>tag</span></p><p><a><span class="invisible">https://</span>\
                <span class="ellipsis">example.org/lo</span><span class="invisible">ng</span></a></p>\
                <ul><li>one</li><li>two</li></ul><script>run()</script>""")).isEqualTo("a & b <3\n#tag\n\nhttps://example.org/long\n\none\ntwo");
    }

    @Test
    void reads_favourites_as_likes() throws Exception {
        assertThat(Statuses.toPost(Json.parseOrMissing("""
                {"id": "108914354907984653", "created_at": "1970-01-01T00:00:00.000Z", "content": "",
                 "account": {"acct": "ada@example.org"}, "favourites_count": 3, "replies_count": 2}"""), RECEIVED))
                .isEqualTo(new Post(
                        108914354907984653L,
                        "108914354907984653",
                        Instant.EPOCH,
                        "ada@example.org",
                        "",
                        3,
                        2,
                        List.of()));
    }

    @Test
    void ignores_a_boost() throws Exception {
        assertThat(Statuses.toPost(Json.parseOrMissing("{\"id\": \"2\", \"reblog\": {\"id\": \"1\"}}"), RECEIVED))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "2099-01-01T00:00:00Z, 2024-03-01T10:00:00Z",
        "2024-03-01T10:30:00Z, 2024-03-01T10:00:00Z",
        "2024-03-01T10:00:30Z, 2024-03-01T10:00:30Z"
    })
    void replaces_a_time_in_the_future_by_that_of_the_arrival(String written, Instant expected) throws Exception {
        String status = """
                {"id": "1", "created_at": "%s", "content": "", "account": {"acct": "ada"}}""".formatted(written);

        assertThat(Statuses.toPost(Json.parseOrMissing(status), RECEIVED).createdAt())
                .isEqualTo(expected);
    }
}
