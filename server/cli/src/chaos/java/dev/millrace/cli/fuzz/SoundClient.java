package dev.millrace.cli.fuzz;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Writes a record, reads it back, and calls the REST API, again and again. Any failure ends the test. */
final class SoundClient implements Fuzzer, AutoCloseable {

    private static final int RECORD_BYTES = 10_000;

    private final FuzzedNode node;
    private final KafkaProducer<byte[], byte[]> producer;
    private final KafkaConsumer<byte[], byte[]> consumer;

    SoundClient(FuzzedNode node) {
        this.node = node;
        Map<String, Object> settings = node.clientSettings();
        settings.put("linger.ms", 20);
        settings.put("auto.offset.reset", "earliest");
        this.producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        this.consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(List.of(new TopicPartition(FuzzedNode.SOUND_TOPIC, 0)));
    }

    @Override
    public void step(Answers answers) throws Exception {
        long begun = System.nanoTime();
        producer.send(new ProducerRecord<>(FuzzedNode.SOUND_TOPIC, 0, null, new byte[RECORD_BYTES]))
                .get();
        answers.add("Produce", "written", begun);
        begun = System.nanoTime();
        if (consumer.poll(Duration.ofMillis(Answers.SILENCE_MS_MAX)).count() != 1) {
            throw new AssertionError("The written record is not read back once");
        }
        answers.add("Fetch", "read", begun);
        begun = System.nanoTime();
        HttpFuzzer.get(node, "/connectors");
        answers.add("GET /connectors", "200", begun);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        consumer.close();
    }
}
