package dev.millrace.examples.trending;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windowed;
import dev.millrace.streams.serde.JsonSerde;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;

/** The job as releases without {@code topN} had it, with the same internal topics and the same bytes in them. */
final class ReleasedTrendingHashtags {

    record Tally(long tweets, long engagement) {}

    record Standing(String hashtag, long tweets, long engagement) {}

    record Row(
            @JsonProperty("window_start") long windowStart, int rank, String hashtag, long tweets, long engagement) {}

    record BestTen(List<Standing> best, List<Integer> changed) {

        BestTen with(Standing standing) {
            List<Standing> next = Stream.concat(
                            best.stream().filter(other -> !other.hashtag.equals(standing.hashtag)), Stream.of(standing))
                    .sorted(Comparator.comparingLong(Standing::tweets)
                            .thenComparingLong(Standing::engagement)
                            .reversed()
                            .thenComparing(Standing::hashtag))
                    .limit(10)
                    .toList();
            return new BestTen(
                    next,
                    IntStream.range(0, next.size())
                            .filter(place ->
                                    place >= best.size() || !best.get(place).equals(next.get(place)))
                            .boxed()
                            .toList());
        }

        KeyValue<String, Row> row(long startMs, int place) {
            Standing standing = best.get(place);
            return KeyValue.pair(
                    startMs + "#" + (place + 1),
                    new Row(startMs, place + 1, standing.hashtag, standing.tweets, standing.engagement));
        }
    }

    private ReleasedTrendingHashtags() {}

    static Topology topology() {
        var builder = new StreamsBuilder();
        KStream<String, Tweet> tweets = builder.stream("tweets", String.class, Tweet.class, Tweet.BY_OWN_TIME);
        tweets.filter((key, tweet) -> tweet.popular()).copyTo("popular-tweets");
        KStream<Windowed<String>, Tally> tallies = tweets.flatMap((key, tweet) -> tweet.engagementByHashtag())
                .groupByKey(Grouped.with("by-hashtag", Serdes.String(), Serdes.Long()))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), TimeWindows.UNLIMITED_GRACE))
                .aggregate(
                        () -> new Tally(0, 0),
                        (hashtag, engagement, tally) -> new Tally(tally.tweets + 1, tally.engagement + engagement),
                        Materialized.<String, Tally>as("tallies").withValueSerde(JsonSerde.of(Tally.class)))
                .toStream();
        tallies.map((hashtag, tally) ->
                        KeyValue.pair(hashtag.key() + "@" + hashtag.window().start(), Long.toString(tally.tweets)))
                .to("hashtag-counts", Produced.with(Serdes.String(), Serdes.String()));
        tallies.map((hashtag, tally) -> KeyValue.pair(
                        hashtag.window().start(), new Standing(hashtag.key(), tally.tweets, tally.engagement)))
                .groupByKey(Grouped.with("by-minute", Serdes.Long(), JsonSerde.of(Standing.class)))
                .aggregate(
                        () -> new BestTen(List.of(), List.of()),
                        (startMs, standing, ten) -> ten.with(standing),
                        Materialized.<Long, BestTen>as("rankings")
                                .withValueSerde(JsonSerde.of(BestTen.class))
                                .withCachingDisabled())
                .toStream()
                .flatMap((startMs, ten) -> ten.changed.stream()
                        .map(place -> ten.row(startMs, place))
                        .toList())
                .to("trending-hashtags", Produced.with(Serdes.String(), JsonSerde.of(Row.class)));
        return builder.build();
    }
}
