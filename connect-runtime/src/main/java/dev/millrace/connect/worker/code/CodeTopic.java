package dev.millrace.connect.worker.code;

import static dev.millrace.connect.json.LenientJson.JSON;

import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.connect.worker.storage.StorageTopics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps code in a compacted topic. Partition 0 has each upload as JSON under its id. Partition 1 has the pieces under
 * {@code ID/NUMBER}, so a look-up reads no code. Any thread.
 */
final class CodeTopic implements CodeLog {

    private static final int PARTITIONS = 2;
    private static final Duration CLOSE = Duration.ofSeconds(2);

    private final CodeCluster cluster;
    private final String name;
    private final TopicPartition index;
    private final TopicPartition pieces;
    private @Nullable Producer<byte[], byte[]> producer;
    private boolean closed;

    CodeTopic(CodeCluster cluster) {
        this.cluster = cluster;
        this.name = cluster.configTopic().name() + CodeCluster.TOPIC_SUFFIX;
        this.index = new TopicPartition(name, 0);
        this.pieces = new TopicPartition(name, 1);
    }

    @Override
    public List<Upload> uploads() {
        try (BoundedReader topic = cluster.readers().get()) {
            if (topic.partitions(name).isEmpty()) {
                return List.of();
            }
            return topic.newestValues(List.of(index)).entrySet().stream()
                    .map(record -> parse(record.getKey(), record.getValue()))
                    .toList();
        }
    }

    private Upload parse(String key, byte[] value) {
        try {
            return JSON.readValue(value, Upload.class);
        } catch (IOException e) {
            throw new ConnectException(
                    "The record " + key + " in partition " + index + " is damaged: write a tombstone for that key", e);
        }
    }

    @Override
    public long prepare() {
        if (new StorageTopics(cluster.admin()).ensure(cluster.configTopic().as(name, PARTITIONS)) < PARTITIONS) {
            throw new ConnectException("Topic " + name + " has one partition: raise the number to " + PARTITIONS);
        }
        try (BoundedReader topic = cluster.readers().get()) {
            return topic.ends(List.of(pieces)).getOrDefault(pieces, 0L);
        }
    }

    @Override
    public void write(Upload upload) {
        await(send(index, upload.id(), JSON.valueToTree(upload).toString().getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void writePiece(Upload upload, int piece, byte[] bytes) {
        await(send(pieces, piecePrefix(upload) + piece, bytes));
    }

    @Override
    public void readPieces(Upload upload, PieceReader reader) {
        // In a topic that was copied from another cluster, the pieces may have lower offsets.
        if (scan(upload, upload.firstOffset(), reader) && upload.firstOffset() > 0) {
            scan(upload, 0, reader);
        }
    }

    /** Returns whether the reader wants more pieces. */
    private boolean scan(Upload upload, long fromOffset, PieceReader reader) {
        String prefix = piecePrefix(upload);
        var wantsMore = new AtomicBoolean(true);
        try (BoundedReader topic = cluster.readers().get()) {
            topic.read(pieces, fromOffset, record -> {
                String key = new String(record.key(), StandardCharsets.UTF_8);
                if (key.startsWith(prefix) && record.value() != null) {
                    wantsMore.set(reader.read(Integer.parseInt(key.substring(prefix.length())), record.value()));
                }
                return wantsMore.get();
            });
        }
        return wantsMore.get();
    }

    @Override
    public void remove(Upload upload) {
        IntStream.range(0, upload.pieces())
                .mapToObj(piece -> send(pieces, piecePrefix(upload) + piece, null))
                .toList()
                .forEach(this::await);
        await(send(index, upload.id(), null));
    }

    private static String piecePrefix(Upload upload) {
        return upload.id() + "/";
    }

    private Future<RecordMetadata> send(TopicPartition partition, String key, byte @Nullable [] value) {
        return producer()
                .send(new ProducerRecord<>(name, partition.partition(), key.getBytes(StandardCharsets.UTF_8), value));
    }

    private void await(Future<RecordMetadata> sent) {
        Futures.get(sent, "write to topic " + name);
    }

    private synchronized Producer<byte[], byte[]> producer() {
        if (closed) {
            throw new ConnectException("The worker is stopping.");
        }
        if (producer == null) {
            producer = cluster.producers().get();
        }
        return producer;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (producer != null) {
            producer.close(CLOSE);
        }
    }
}
