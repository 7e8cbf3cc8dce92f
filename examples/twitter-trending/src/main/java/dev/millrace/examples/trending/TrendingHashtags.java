package dev.millrace.examples.trending;

import static java.util.Comparator.comparingLong;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.PlainForm;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Rank;
import dev.millrace.streams.kstream.Ranked;
import dev.millrace.streams.kstream.TimeWindows;
import dev.millrace.streams.kstream.Windowed;
import java.time.Duration;
import java.util.Comparator;

/** Counts hashtags per minute, and ranks them. */
public final class TrendingHashtags implements Job {

    private static final Comparator<Tally> MOST_USED_FIRST =
            comparingLong(Tally::tweets).thenComparingLong(Tally::engagement).reversed();

    @Override
    public Topology build(JobContext job) {
        var builder = new StreamsBuilder();

        // Files have tweets in any order, so their minutes stay open. Those of a live feed close after an hour,
        // and a single post with a wrong time must not close them early.
        Duration grace = TimeWindows.UNLIMITED_GRACE;
        if (!job.setting("live", "").isBlank()) {
            grace = Duration.ofHours(1);
            builder.limitClockJump(Duration.ofMinutes(1));
        }

        KStream<String, Tweet> tweets = builder.stream(
                        job.setting("tweets.topic", "tweets"), String.class, Tweet.class, Tweet.BY_OWN_TIME)
                .filter((key, tweet) -> tweet != null);

        // Data folders have the state and the results in the plain form. A new job needs no PlainForm.
        KTable<Windowed<String>, Tally> tallies = tweets.flatMap((key, tweet) -> tweet.engagementByHashtag())
                .groupByKey(PlainForm.grouped("by-hashtag", String.class, Long.class))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), grace))
                .aggregate(
                        () -> new Tally(0, 0),
                        (hashtag, engagement, tally) -> tally.plus(engagement),
                        PlainForm.materialized("tallies", String.class, Tally.class));

        tallies.topN(10, (hashtag, tally) -> hashtag.window().start(), MOST_USED_FIRST, Grouped.as("top-ten"))
                .mapValues(Trend::of)
                .toStream((rank, trend) -> rank.group() + "#" + rank.rank())
                .to(job.setting("trending.topic", "trending-hashtags"), PlainForm.produced(String.class, Trend.class));

        tallies.toStream((hashtag, tally) ->
                        hashtag.key() + "@" + hashtag.window().start())
                .mapValues(Tally::tweets)
                .to(job.setting("counts.topic", "hashtag-counts"), PlainForm.produced(String.class, Long.class));

        tweets.filter((key, tweet) -> tweet.popular()).copyTo(job.setting("popular.topic", "popular-tweets"));

        // Data folders of earlier releases have these topics. The ranks follow from the tallies.
        return builder.build().discarding("by-minute-repartition", "rankings-changelog");
    }

    /** The tweets with a hashtag in a minute, and the likes and replies of the popular ones. */
    record Tally(long tweets, long engagement) {

        Tally plus(long engagementOfTweet) {
            return new Tally(tweets + 1, engagement + engagementOfTweet);
        }
    }

    /** A row of the trending table. */
    record Trend(
            @JsonProperty("window_start") long windowStart, int rank, String hashtag, long tweets, long engagement) {

        static Trend of(Rank<Long> rank, Ranked<Windowed<String>, Tally> row) {
            return new Trend(
                    rank.group(),
                    rank.rank(),
                    row.key().key(),
                    row.value().tweets(),
                    row.value().engagement());
        }
    }
}
