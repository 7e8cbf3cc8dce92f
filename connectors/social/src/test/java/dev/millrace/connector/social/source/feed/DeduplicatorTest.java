package dev.millrace.connector.social.source.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeduplicatorTest {

    private static Post post(long position, String id) {
        return new Post(position, id, Instant.EPOCH, "ada", "", 0, 0, List.of());
    }

    private static Deduplicator restarted(Cursor cursor) {
        var deduplicator = new Deduplicator(Cursor.fromOffset(cursor.toOffset()), 0);
        deduplicator.onConnect();
        return deduplicator;
    }

    @Test
    void passes_each_post_of_a_disordered_feed_once_when_it_restarts_at_any_point() {
        List<Post> feed = new ArrayList<>();
        for (int block = 0; block < 5; block++) {
            for (int i = 0; i < 50; i++) {
                feed.add(post(1 + feed.size() / 2, "post" + feed.size())); // Two posts share each position.
            }
            Collections.shuffle(feed.subList(block * 50, feed.size()), new Random(block));
        }
        Deduplicator before = restarted(Cursor.at(0));

        for (int delivered = 1; delivered <= feed.size(); delivered++) {
            before.add(feed.get(delivered - 1), true);
            Deduplicator after = restarted(before.cursor());

            assertThat(feed.stream().filter(post -> after.add(post, true)))
                    .isEqualTo(feed.subList(delivered, feed.size()));
        }
        assertThat(before.cursor().toOffset().get("recent").split(",")).hasSize(Cursor.RECENT_MAX);
    }

    @Test
    void passes_the_rest_of_a_commit_whose_posts_have_one_time() {
        List<Post> feed = IntStream.range(0, 400)
                .mapToObj(i -> post(1 + i / 200, "post" + i))
                .toList();
        Deduplicator before = restarted(Cursor.at(0));

        for (int delivered = 1; delivered <= feed.size(); delivered++) {
            before.add(feed.get(delivered - 1), true);
            Deduplicator after = restarted(before.cursor());

            assertThat(feed.stream().filter(post -> after.add(post, true)))
                    .isEqualTo(feed.subList(delivered, feed.size()));
        }
    }

    @Test
    void lists_a_bounded_number_of_posts_with_one_time() {
        Deduplicator deduplicator = restarted(Cursor.at(0));
        IntStream.range(0, 2 * Cursor.SHARED_MAX).forEach(i -> deduplicator.add(post(1, "post" + i), true));

        assertThat(deduplicator.cursor().toOffset().get("recent").split(",")).hasSize(Cursor.SHARED_MAX);
    }

    @Test
    void passes_a_very_late_post_only_on_a_connection_without_replay() {
        assertThat(restarted(Cursor.at(100)).add(post(5, "late"), false)).isTrue();
        assertThat(restarted(Cursor.at(100)).add(post(5, "late"), true)).isFalse();
    }

    @Test
    void drops_nothing_when_the_local_clock_is_ahead() {
        var deduplicator = new Deduplicator(null, 1_000);
        deduplicator.onConnect();

        assertThat(deduplicator.add(post(5, "a"), true)).isTrue();
        assertThat(restarted(deduplicator.cursor()).add(post(6, "b"), true)).isTrue();
    }

    @Test
    void remembers_a_bounded_number_of_messages() {
        Deduplicator deduplicator = restarted(Cursor.at(0));
        IntStream.rangeClosed(0, Deduplicator.IDS_MAX).forEach(number -> deduplicator.addMalformed("m" + number));

        assertThat(deduplicator.addMalformed("m1")).isFalse();
        assertThat(deduplicator.addMalformed("m0")).isTrue();
    }
}
