package dev.millrace.examples.trending;

import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a tweet that the topology needs, and the original tweet.
 *
 * @param createdAt event time in milliseconds since the epoch; null if missing
 * @param likes 0 if missing, as for {@code replies}
 */
record Tweet(@Nullable Long createdAt, String text, long likes, long replies, byte[] json) {

    private static final long POPULAR_ABOVE = 10;

    static Tweet of(TweetSerde.Fields fields, byte[] json) {
        String text = fields.text() == null ? "" : fields.text();
        return new Tweet(fields.createdAt(), text, orZero(fields.likes()), orZero(fields.replies()), json);
    }

    /** Returns the time of the tweet, or the record's timestamp if the tweet has none. */
    static long eventTime(ConsumerRecord<Object, Object> record, long partitionTimeMs) {
        return record.value() instanceof Tweet tweet && tweet.createdAt != null ? tweet.createdAt : record.timestamp();
    }

    boolean popular() {
        return likes > POPULAR_ABOVE || replies > POPULAR_ABOVE;
    }

    /** Returns the sum of likes and replies. Only those of popular tweets count. */
    long engagement() {
        return popular() ? likes + replies : 0;
    }

    /** Returns the distinct hashtags in lower case, without '#'. */
    Set<String> hashtags() {
        return Hashtags.of(text);
    }

    private static long orZero(@Nullable Long number) {
        return number == null ? 0 : number;
    }
}
