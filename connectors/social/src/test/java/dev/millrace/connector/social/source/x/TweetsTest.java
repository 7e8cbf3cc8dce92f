package dev.millrace.connector.social.source.x;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.social.source.feed.Json;
import dev.millrace.connector.social.source.feed.Post;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TweetsTest {

    @Test
    void reads_the_full_unescaped_text_of_a_long_post() throws Exception {
        assertThat(Tweets.toPost(Json.parseOrMissing("""
                {"data": {"id": "5", "edit_history_tweet_ids": ["5"], "author_id": "7", "text": "cut",
                  "public_metrics": {"like_count": 3, "reply_count": 2},
                  "note_tweet": {"text": "&lt;3 &amp;lt; #End", "entities": {"hashtags": [{"tag": "End"}]}}}}""")))
                .isEqualTo(new Post(
                        5, "5", Instant.parse("2010-11-04T01:42:54.657Z"), "7", "<3 &lt; #End", 3, 2, List.of("end")));
    }

    @Test
    void ignores_an_edit() throws Exception {
        assertThat(Tweets.toPost(Json.parseOrMissing("""
                {"data": {"id": "6", "edit_history_tweet_ids": ["5", "6"]}}"""))).isNull();
    }
}
