package dev.millrace.examples.trending;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.examples.trending.StraightComputation.Result;
import dev.millrace.examples.trending.StraightComputation.Trend;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.Topology;
import dev.millrace.streams.testing.TopologyDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the topology, without a broker, with the direct computation. */
class TrendingHashtagsTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Topology topology = new TrendingHashtags().build(new JobContext("trending", Map.of()));

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    @Tag("long")
    void comes_to_the_straight_result_over_commits_and_crashes_at_any_time(int partitions) throws IOException {
        Result expected = StraightComputation.of(Path.of("sample", "tweets.csv"), "sample");
        try (var driver = new TopologyDriver(topology, Map.of(), partitions)) {
            pipe(driver, expected.tweets(), new Random(partitions));
            assertResult(driver, expected);
        }
    }

    @Test
    @Tag("long")
    void continues_the_state_of_the_released_job() throws IOException {
        Result expected = StraightComputation.of(Path.of("sample", "tweets.csv"), "sample");
        var random = new Random(1);
        var tweets = new ArrayList<>(expected.tweets());
        Collections.shuffle(tweets, random);
        try (var driver = new TopologyDriver(ReleasedTrendingHashtags.topology(), Map.of(), 4)) {
            pipe(driver, tweets.subList(0, tweets.size() / 2), random);
            driver.restartWith(topology);
            pipe(driver, tweets.subList(tweets.size() / 2, tweets.size()), random);
            assertResult(driver, expected);
        }
    }

    @Test
    void closes_the_windows_of_a_live_input_after_an_hour() {
        Topology live = new TrendingHashtags().build(new JobContext("trending", Map.of("live", "bluesky")));
        try (var driver = new TopologyDriver(live, Map.of(), 1)) {
            var in = driver.createInputTopic(
                    "tweets", Serdes.String().serializer(), Serdes.String().serializer());
            for (long timeMs : new long[] {7_200_000, 7_200_001, 3_600_000, 0}) {
                in.pipeInput(null, "{\"text\":\"#a\"}", timeMs);
            }
            assertThat(counts(driver)).containsOnlyKeys("a@7200000", "a@3600000");
        }
    }

    @Test
    void one_live_post_with_a_wrong_time_closes_no_window() {
        Topology live = new TrendingHashtags().build(new JobContext("trending", Map.of("live", "bluesky")));
        try (var driver = new TopologyDriver(live, Map.of(), 1)) {
            var in = driver.createInputTopic(
                    "tweets", Serdes.String().serializer(), Serdes.String().serializer());
            for (long minute : new long[] {59, 60, 110, 61, 30}) {
                in.pipeInput(null, "{\"text\":\"#a\"}", minute * 60_000);
            }

            assertThat(counts(driver)).containsKey("a@1800000");
        }
    }

    @Test
    void takes_tweets_that_do_not_say_much() {
        try (var driver = new TopologyDriver(topology, Map.of(), 1)) {
            var in = driver.createInputTopic(
                    "tweets", Serdes.String().serializer(), Serdes.String().serializer());
            in.pipeInput(null, "{\"id\":1,\"created_at\":3660001,\"text\":null,\"likes\":null,\"replies\":null}");
            in.pipeInput(null, "{\"text\":\"#Straße #STRASSE #straße_1 #a/#b #16\"}", 3_661_000);
            in.pipeInput(null, "null");
            in.pipeInput(null, null);
            assertThat(counts(driver))
                    .isEqualTo(Map.of(
                            "straße@3660000",
                            1L,
                            "strasse@3660000",
                            1L,
                            "straße_1@3660000",
                            1L,
                            "a@3660000",
                            1L,
                            "b@3660000",
                            1L));
            assertThat(popular(driver)).isEmpty();
        }
    }

    @Test
    void sets_aside_tweets_whose_time_its_topics_would_refuse() {
        Map<String, Object> config = new HashMap<>();
        config.put("deserialization.exception.handler", "log-and-continue");
        config.put("errors.dead.letter.queue.topic.name", "tweets-malformed");
        Topology live = new TrendingHashtags().build(new JobContext("trending", Map.of("live", "mastodon")));
        try (var driver = new TopologyDriver(live, config, 1)) {
            var in = driver.createInputTopic(
                    "tweets", Serdes.String().serializer(), Serdes.String().serializer());
            List<String> refused = List.of(
                    "{\"created_at\":99999999999999,\"text\":\"#a\"}",
                    "{\"created_at\":-1,\"text\":\"#a\"}",
                    "{\"created_at\":-9999999999,\"text\":\"#a\"}");
            refused.forEach(tweet -> in.pipeInput("k", tweet));
            in.pipeInput("k", "{\"created_at\":3660000,\"text\":\"#a\"}");

            assertThat(counts(driver)).isEqualTo(Map.of("a@3660000", 1L));
            assertThat(driver.createOutputTopic(
                                    "tweets-malformed",
                                    Serdes.String().deserializer(),
                                    Serdes.String().deserializer())
                            .readKeyValuesToList())
                    .extracting(letter -> letter.value)
                    .isEqualTo(refused);
        }
    }

    @Test
    void passes_on_popular_tweets_as_they_came() {
        try (var driver = new TopologyDriver(topology, Map.of(), 1)) {
            var in = driver.createInputTopic(
                    "tweets", Serdes.String().serializer(), Serdes.String().serializer());
            String popular = "{ \"id\": 1, \"likes\": 11, \"more\": [1.50] }";
            in.pipeInput("k", "{\"likes\": 10, \"replies\": 10}");
            in.pipeInput("k", popular);
            assertThat(popular(driver)).containsExactly(popular);
        }
    }

    @Test
    void sends_only_ranks_that_changed() {
        try (var driver = new TopologyDriver(topology, Map.of(), 1)) {
            var in = driver.createInputTopic(
                    "tweets", Serdes.String().serializer(), Serdes.String().serializer());
            in.pipeInput("k", "{\"created_at\":3600000,\"text\":\"#a\"}");
            in.pipeInput("k", "{\"created_at\":3600001,\"text\":\"#b\"}");
            in.pipeInput("k", "{\"created_at\":3600002,\"text\":\"#b\",\"replies\":12}");
            var out = driver.createOutputTopic(
                    "trending-hashtags",
                    Serdes.String().deserializer(),
                    Serdes.String().deserializer());
            assertThat(out.readKeyValuesToList().stream().map(each -> each.key + " " + each.value))
                    .containsExactly(
                            "3600000#1 {\"window_start\":3600000,\"rank\":1,\"hashtag\":\"a\",\"tweets\":1,\"engagement\":0}",
                            "3600000#2 {\"window_start\":3600000,\"rank\":2,\"hashtag\":\"b\",\"tweets\":1,\"engagement\":0}",
                            "3600000#1 {\"window_start\":3600000,\"rank\":1,\"hashtag\":\"b\",\"tweets\":2,\"engagement\":12}",
                            "3600000#2 {\"window_start\":3600000,\"rank\":2,\"hashtag\":\"a\",\"tweets\":1,\"engagement\":0}");
        }
    }

    @Test
    void reads_and_writes_the_topics_it_is_told() {
        Topology elsewhere = new TrendingHashtags()
                .build(new JobContext("t", Map.of("tweets.topic", "posts", "trending.topic", "hot")));
        assertThat(elsewhere.sourceTopics()).containsExactly("posts");
        assertThat(elsewhere.sinkTopics()).containsExactlyInAnyOrder("popular-tweets", "hashtag-counts", "hot");
    }

    /** Writes tweets with commits and crashes in between. The last ones stay uncommitted. */
    private static void pipe(TopologyDriver driver, List<StraightComputation.Tweet> tweets, Random random) {
        driver.commitWhenTold();
        var in = driver.createInputTopic(
                "tweets", Serdes.String().serializer(), Serdes.ByteArray().serializer());
        for (StraightComputation.Tweet tweet : tweets) {
            // The record's own time differs from the tweet's.
            in.pipeInput("k" + random.nextInt(20), json(tweet), random.nextInt(1000));
            switch (random.nextInt(100)) {
                case 0 -> driver.crash();
                case 1, 2, 3 -> driver.commit();
                default -> {}
            }
        }
    }

    private static void assertResult(TopologyDriver driver, Result expected) {
        driver.commit();
        assertThat(counts(driver)).isEqualTo(expected.hashtagCounts());
        assertThat(trends(driver)).containsExactlyInAnyOrderElementsOf(expected.trending());
        assertThat(popular(driver))
                .containsExactlyInAnyOrderElementsOf(expected.popular().stream()
                        .map(tweet -> new String(json(tweet), StandardCharsets.UTF_8))
                        .toList());
        assertThat(driver.counters().droppedLate.sum()).isZero();
    }

    private static byte[] json(StraightComputation.Tweet tweet) {
        var fields = new HashMap<String, Object>();
        fields.put("id", tweet.id());
        fields.put("created_at", tweet.createdAt());
        fields.put("user", tweet.user());
        fields.put("text", tweet.text());
        fields.put("likes", tweet.likes());
        fields.put("replies", tweet.replies());
        try {
            return JSON.writeValueAsBytes(fields);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, Long> counts(TopologyDriver driver) {
        var counts = new TreeMap<String, Long>();
        driver.createOutputTopic(
                        "hashtag-counts",
                        Serdes.String().deserializer(),
                        Serdes.String().deserializer())
                .readKeyValuesToList()
                .forEach(each -> counts.put(each.key, Long.parseLong(each.value)));
        return counts;
    }

    private static List<String> popular(TopologyDriver driver) {
        return driver
                .createOutputTopic(
                        "popular-tweets",
                        Serdes.String().deserializer(),
                        Serdes.String().deserializer())
                .readKeyValuesToList()
                .stream()
                .map(each -> each.value)
                .toList();
    }

    /** Returns the last value of each window and rank. */
    private static List<Trend> trends(TopologyDriver driver) {
        var last = new TreeMap<String, Trend>();
        driver.createOutputTopic(
                        "trending-hashtags",
                        Serdes.String().deserializer(),
                        Serdes.ByteArray().deserializer())
                .readKeyValuesToList()
                .forEach(each -> last.put(each.key, trend(each.value)));
        return new ArrayList<>(last.values());
    }

    private static Trend trend(byte[] bytes) {
        try {
            JsonNode json = JSON.readTree(bytes);
            return new Trend(
                    json.get("window_start").longValue(),
                    json.get("rank").intValue(),
                    json.get("hashtag").textValue(),
                    json.get("tweets").longValue(),
                    json.get("engagement").longValue());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
