package dev.millrace.connector.social;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.social.source.mastodon.MastodonFeed;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class MastodonSourceTest extends NetworkContract<LocalMastodon> {

    MastodonSourceTest() throws IOException {
        super(new LocalMastodon());
    }

    @Test
    void joins_pages_and_stream_without_a_gap_or_a_duplicate() {
        produce(0, 100);
        server.beforeStream = () -> server.publish(100);
        server.afterStream = () -> server.publish(101);
        RunningTask task = started("lookback.ms=1000");

        List<Integer> numbers = new ArrayList<>(task.numbers(102));
        server.publish(102);
        numbers.addAll(task.numbers(1));

        assertThat(numbers).isEqualTo(IntStream.range(0, 103).boxed().toList());
    }

    @Test
    void waits_between_pages_when_the_rate_limit_is_used_up() {
        produce(0, 50);
        server.pageHeaders.add(() -> Map.of(
                "X-RateLimit-Remaining",
                "0",
                "X-RateLimit-Reset",
                Instant.now().plusSeconds(300).toString()));
        RunningTask task = started("lookback.ms=1000");

        assertThat(task.numbers(50)).hasSize(50);
        assertThat(task.delaysMs).singleElement().matches(delayMs -> delayMs > 280_000 && delayMs < 302_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void streams_from_the_announced_host(int majorVersion) {
        try (var streaming = new LocalMastodon()) {
            if (majorVersion < 4) {
                server.refuse(404, Map.of());
            }
            server.streamingUrl = "ws://127.0.0.1:" + streaming.port();
            streaming.afterStream = () -> streaming.publish(5);

            assertThat(started().numbers(1)).containsExactly(5);
        }
    }

    @Test
    void fails_in_one_line_without_the_token_when_it_is_wrong() {
        RunningTask task = started("access.token=wr0ng");

        assertThatThrownBy(() -> task.read(1))
                .hasNoCause()
                .hasMessageEndingWith("answered 401 (Invalid: Bearer [hidden]): set access.token to a valid token");
        assertThat(task.delaysMs).isEmpty();
    }

    @Test
    void reads_a_list() {
        RunningTask task = connected("mastodon.timeline=list:7");
        server.publish(1);

        assertThat(task.numbers(1)).containsExactly(1);
    }

    @Test
    void fails_at_the_start_with_a_token_that_could_not_read_the_gaps_of_a_list() {
        server.mayReadLists = false;

        assertThatThrownBy(() -> started("mastodon.timeline=list:7").read(1)).hasMessageEndingWith("read:lists");
        assertThat(server.streamRequests()).isEmpty();
    }

    @Test
    void warns_once_of_a_disabled_feed() {
        server.liveFeeds = "disabled";
        try (var warnings = new LoggedWarnings(MastodonFeed.class)) {
            connected();
            server.endStreams();
            RunningTask.waitUntil(() -> server.streamRequests().size() == 2);

            assertThat(warnings.lines())
                    .singleElement()
                    .asString()
                    .contains("has disabled the local and remote posts of the timeline public");
        }
    }

    @Test
    void follows_no_redirect() {
        server.refuse(302, Map.of("Location", "/api/v1/instance"));

        assertThatThrownBy(() -> started().read(1)).hasMessageContaining("set url to the final address");
    }
}
