package dev.millrace.rows.producer;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a producer has to flush, so that no batch has both a tiny record and a possibly oversized record.
 *
 * <p>Kafka's producer splits a refused batch into batches that have room for its largest record. It overestimates that record by a few
 * bytes, so a tiny neighbor stays with it. The splits go on until the stack overflows, and no callback comes.
 *
 * <p>One thread at a time.
 */
public final class SplitGuard {

    /** The estimate is too high by at most this. */
    private static final int TINY_BYTES = 16;

    /** Every usable topic takes a record of this size. */
    private static final int SMALL_BYTES = 256;

    /** Stands in for a limit that can't be read. A lower one would cost flushes between ordinary rows and their tombstones. */
    public static final int ASSUMED_LIMIT_BYTES = 16 << 10;

    private static final int LOOK_UP_TIMEOUT_MS = 10_000;
    private static final long LIMIT_AGE_NS_MAX = Duration.ofMinutes(1).toNanos();

    private final ToIntFunction<String> limits;
    private final Map<String, Topic> topics = new HashMap<>();

    /** A topic's limit, and its records since the last flush that it needed. */
    private static final class Topic {
        boolean holdsTiny;
        long largestBytes;
        int limitBytes;
        long limitSinceNs;
    }

    /** @param limits returns the {@linkplain #limitOf limit} of a topic; called only for one with both tiny and larger records */
    public SplitGuard(ToIntFunction<String> limits) {
        this.limits = limits;
    }

    /** Returns a topic's {@code max.message.bytes}, or {@link #ASSUMED_LIMIT_BYTES}. */
    public static int limitOf(Admin admin, String topic) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var options = new DescribeConfigsOptions().timeoutMs(LOOK_UP_TIMEOUT_MS);
        try {
            Config config =
                    admin.describeConfigs(Set.of(resource), options).all().get().get(resource);
            ConfigEntry limit = config == null ? null : config.get(TopicConfig.MAX_MESSAGE_BYTES_CONFIG);
            return limit == null || limit.value() == null ? ASSUMED_LIMIT_BYTES : Integer.parseInt(limit.value());
        } catch (ExecutionException withoutPermissionOrTopic) {
            return ASSUMED_LIMIT_BYTES;
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Notes the next record, and returns whether a flush has to precede it. */
    public boolean needsFlushBefore(ProducerRecord<byte[], byte[]> record) {
        Topic topic = topics.computeIfAbsent(record.topic(), name -> new Topic());
        long bytes = sizeOf(record);
        boolean isTiny = bytes < TINY_BYTES;
        boolean needsFlush = isTiny
                ? mayBeTooLarge(record.topic(), topic, topic.largestBytes)
                : topic.holdsTiny && mayBeTooLarge(record.topic(), topic, bytes);
        topic.holdsTiny = isTiny || (topic.holdsTiny && !needsFlush);
        topic.largestBytes = needsFlush ? bytes : Math.max(bytes, topic.largestBytes);
        return needsFlush;
    }

    /** Half of the limit leaves room for the fixed fields, and for data that compression enlarges. */
    private boolean mayBeTooLarge(String name, Topic topic, long bytes) {
        if (bytes <= SMALL_BYTES) {
            return false;
        }
        if (topic.limitBytes == 0 || System.nanoTime() - topic.limitSinceNs > LIMIT_AGE_NS_MAX) {
            topic.limitBytes = Math.max(1, limits.applyAsInt(name));
            topic.limitSinceNs = System.nanoTime();
        }
        return bytes > topic.limitBytes / 2;
    }

    /** Returns the bytes of a record's key, value and headers. */
    public static long sizeOf(ProducerRecord<byte[], byte[]> record) {
        long bytes = length(record.key()) + length(record.value());
        for (Header header : record.headers().toArray()) {
            bytes += 2 + header.key().length() + length(header.value());
        }
        return bytes;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
