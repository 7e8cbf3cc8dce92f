package dev.millrace.connect.worker.client;

import dev.millrace.rows.producer.SplitGuard;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Kafka's producer with a {@link SplitGuard}. One thread at a time may send. */
class SourceProducer extends KafkaProducer<byte[], byte[]> {

    private static final Logger LOG = LoggerFactory.getLogger(SourceProducer.class);

    private final Supplier<Admin> admins;
    private final SplitGuard guard = new SplitGuard(this::limitOf);

    /** @param admins creates a client for the producer's cluster. Most sources have no tiny records, and never need one */
    SourceProducer(Map<String, Object> settings, Supplier<Admin> admins) {
        super(settings, new ByteArraySerializer(), new ByteArraySerializer());
        this.admins = admins;
    }

    @Override
    public final Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
        maybeFlushBefore(record);
        return append(record, callback);
    }

    /** Returns whether it has flushed. */
    final boolean maybeFlushBefore(ProducerRecord<byte[], byte[]> record) {
        boolean isNeeded = guard.needsFlushBefore(record);
        if (isNeeded) {
            flush();
        }
        return isNeeded;
    }

    Future<RecordMetadata> append(ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
        return super.send(record, callback);
    }

    private int limitOf(String topic) {
        try (Admin admin = admins.get()) {
            return SplitGuard.limitOf(admin, topic);
        } catch (KafkaException e) {
            LOG.debug("The limit of a topic is not known: topic={} error={}", topic, e.toString());
            return SplitGuard.ASSUMED_LIMIT_BYTES;
        }
    }
}
