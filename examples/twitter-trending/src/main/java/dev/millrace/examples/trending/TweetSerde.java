package dev.millrace.examples.trending;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.streams.serde.JsonSerde;
import java.time.Duration;
import java.time.InstantSource;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Reads and writes tweets as JSON. Writes the original bytes, including unknown fields. */
final class TweetSerde implements Serde<Tweet> {

    /** Topics refuse a time that is more than an hour ahead of the broker's clock, which may differ from this one. */
    private static final Duration AHEAD_MAX = Duration.ofMinutes(55);

    private final InstantSource clock;
    private final Deserializer<Fields> fields = JsonSerde.of(Fields.class).deserializer();

    /** The parsed fields. Missing ones are null. */
    record Fields(
            @JsonProperty("created_at") @Nullable Long createdAt,
            @JsonProperty("text") @Nullable String text,
            @JsonProperty("likes") @Nullable Long likes,
            @JsonProperty("replies") @Nullable Long replies) {}

    TweetSerde(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public Serializer<Tweet> serializer() {
        return (topic, tweet) -> tweet.json();
    }

    @Override
    @SuppressWarnings("NullAway") // JSON's null is no tweet.
    public Deserializer<Tweet> deserializer() {
        return (topic, json) -> {
            Fields read = fields.deserialize(topic, json);
            if (read != null && read.createdAt() != null) {
                requireUsable(read.createdAt());
            }
            return read == null ? null : Tweet.of(read, json);
        };
    }

    /** The time of a tweet becomes the timestamp of the job's records. A time that a topic refuses would stop the job for good. */
    private void requireUsable(long createdAtMs) {
        if (createdAtMs < 0 || createdAtMs > clock.millis() + AHEAD_MAX.toMillis()) {
            throw new SerializationException("created_at is " + (createdAtMs < 0 ? "before 1970" : "in the future"));
        }
    }
}
