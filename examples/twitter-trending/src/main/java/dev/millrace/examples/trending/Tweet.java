package dev.millrace.examples.trending;

import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KeyValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The fields of a tweet that the job reads. */
record Tweet(Optional<Instant> createdAt, Optional<String> text, Optional<Long> likes, Optional<Long> replies) {

    /** The event time is the tweet's own, or else that of its record. */
    static final Consumed<String, Tweet> BY_OWN_TIME =
            Consumed.<String, Tweet>as("tweets").withTimestampExtractor(Tweet::eventTimeMs);

    private static final long POPULAR_ABOVE = 10;

    /** Topics refuse a time that is more than an hour ahead of the broker's clock, which may differ from this one. */
    private static final Duration AHEAD_MAX = Duration.ofMinutes(55);

    // The results get the tweet's time. If their topics refused it, the job would stop for good.
    Tweet {
        if (createdAt.filter(Instant.EPOCH::isAfter).isPresent()) {
            throw new IllegalArgumentException("created_at is before 1970");
        }
        if (createdAt.filter(Instant.now().plus(AHEAD_MAX)::isBefore).isPresent()) {
            throw new IllegalArgumentException("created_at is in the future");
        }
    }

    boolean popular() {
        return likes.orElse(0L) > POPULAR_ABOVE || replies.orElse(0L) > POPULAR_ABOVE;
    }

    /** Returns each hashtag with the sum of the tweet's likes and replies. Only those of popular tweets count. */
    List<KeyValue<String, Long>> engagementByHashtag() {
        long engagement = popular() ? likes.orElse(0L) + replies.orElse(0L) : 0;
        return Hashtags.of(text.orElse("")).stream()
                .map(hashtag -> KeyValue.pair(hashtag, engagement))
                .toList();
    }

    private static long eventTimeMs(ConsumerRecord<Object, Object> record, long partitionTimeMs) {
        return record.value() instanceof Tweet tweet
                ? tweet.createdAt.map(Instant::toEpochMilli).orElse(record.timestamp())
                : record.timestamp();
    }
}
