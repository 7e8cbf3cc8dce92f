package dev.millrace.connector.social.source;

import dev.millrace.connector.social.source.feed.Cursor;
import dev.millrace.connector.social.source.feed.Post;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.connector.support.ReadAhead;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.problem.Code;
import java.util.Date;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.source.SourceRecord;

/** Puts posts into the buffer as records, and applies the policy for malformed messages. Reader thread only. */
public final class RecordWriter {

    private static final Schema POST = SchemaBuilder.struct()
            .name("dev.millrace.social.Post")
            .field("id", Schema.STRING_SCHEMA)
            .field("created_at", Timestamp.SCHEMA)
            .field("user", Schema.STRING_SCHEMA)
            .field("text", Schema.STRING_SCHEMA)
            .field("likes", Schema.INT32_SCHEMA)
            .field("replies", Schema.INT32_SCHEMA)
            .field("hashtags", SchemaBuilder.array(Schema.STRING_SCHEMA).build())
            .build();

    /** The memory of a record and its offset, without the texts. */
    private static final int RECORD_BYTES = 1_500;

    private static final int STRING_BYTES = 48;

    /** Keeps a dead letter below the producer's default size limit, also when a converter escapes every character. */
    private static final int DEAD_LETTER_LENGTH_MAX = 100_000;

    private final SocialSourceConfig config;
    private final Map<String, String> partition;
    private final ReadAhead<SourceRecord> buffer;
    private long skipped;

    public RecordWriter(SocialSourceConfig config, Map<String, String> partition, ReadAhead<SourceRecord> buffer) {
        this.config = config;
        this.partition = partition;
        this.buffer = buffer;
    }

    void write(Post post, Cursor cursor) {
        Struct value = new Struct(POST)
                .put("id", post.id())
                .put("created_at", Date.from(post.createdAt()))
                .put("user", post.user())
                .put("text", post.text())
                .put("likes", post.likes())
                .put("replies", post.replies())
                .put("hashtags", post.hashtags());
        long bytes = RECORD_BYTES + bytes(post.id()) + bytes(post.user()) + bytes(post.text());
        for (String hashtag : post.hashtags()) {
            bytes += bytes(hashtag);
        }
        buffer.put(
                new SourceRecord(
                        partition, cursor.toOffset(), config.topic(), Schema.STRING_SCHEMA, post.id(), POST, value),
                bytes);
    }

    /** Returns a record with the topic and the schemas of posts, and without key and value. */
    public static Table describe(SocialSourceConfig config) {
        return new Table(config.topic(), Schema.STRING_SCHEMA, POST);
    }

    void writeMalformed(String message, BadRowException reason, Cursor cursor) {
        switch (config.malformedMessages()) {
            case FAIL ->
                throw Code.BAD_ROW.error(
                        "{} sent a malformed message ({}): set {malformed.messages} to skip or dead-letter to read on",
                        config.url(),
                        reason);
            case SKIP -> {
                // Logs the 1st, 2nd, 4th, 8th and so on, so that a broken feed does not flood the log.
                if (Long.bitCount(++skipped) == 1) {
                    Code.BAD_ROW.warn(
                            "Malformed message skipped: connector={} skipped={} error={}",
                            config.connectorName(),
                            skipped,
                            reason);
                }
            }
            case DEAD_LETTER -> {
                String redacted = config.token().redact(message);
                String text = redacted.substring(0, Math.min(redacted.length(), DEAD_LETTER_LENGTH_MAX));
                var record = new SourceRecord(
                        partition, cursor.toOffset(), config.malformedTopic(), Schema.STRING_SCHEMA, text);
                record.headers().addString("social.reason", reason.reason());
                buffer.put(record, RECORD_BYTES + bytes(text));
            }
        }
    }

    private static long bytes(String text) {
        return STRING_BYTES + 2L * text.length();
    }
}
