package dev.millrace.examples.trending;

import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.KeyValue;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a tweet that the topology needs, and the original tweet.
 *
 * @param createdAt event time in milliseconds since the epoch; null if missing
 * @param likes 0 if missing, as for {@code replies}
 */
record Tweet(@Nullable Long createdAt, String text, long likes, long replies, byte[] json) {

    /** Reads tweets with their own time. */
    static final Consumed<byte[], Tweet> FROM_JSON = Consumed.with(
                    Serdes.ByteArray(), new TweetSerde(InstantSource.system()))
            .withTimestampExtractor(Tweet::eventTime);

    private static final long POPULAR_ABOVE = 10;

    static Tweet of(TweetSerde.Fields fields, byte[] json) {
        String text = fields.text() == null ? "" : fields.text();
        return new Tweet(fields.createdAt(), text, orZero(fields.likes()), orZero(fields.replies()), json);
    }

    /** Returns the time of the tweet, or the record's timestamp if the tweet has none. */
    private static long eventTime(ConsumerRecord<Object, Object> record, long partitionTimeMs) {
        return record.value() instanceof Tweet tweet && tweet.createdAt != null ? tweet.createdAt : record.timestamp();
    }

    boolean popular() {
        return likes > POPULAR_ABOVE || replies > POPULAR_ABOVE;
    }

    /** Returns each hashtag with the sum of the tweet's likes and replies. Only those of popular tweets count. */
    List<KeyValue<String, Long>> engagementByHashtag() {
        Long engagement = popular() ? likes + replies : 0;
        return hashtags().stream()
                .map(hashtag -> KeyValue.pair(hashtag, engagement))
                .toList();
    }

    /** Returns the distinct hashtags in lower case, without '#'. */
    Set<String> hashtags() {
        return Hashtags.of(text);
    }

    private static long orZero(@Nullable Long number) {
        return number == null ? 0 : number;
    }
}
