package dev.millrace.pipeline.job;

import dev.millrace.streams.JobContext;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.streams.kafka.test.MillraceTestDriver;
import dev.millrace.streams.testing.TestRecord;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Drives a job with the API of Kafka Streams. */
record KafkaJobDriver(MillraceTestDriver driver) implements JobDriver {

    static JobDriver of(KafkaJob job, JobContext context, Map<String, Object> settings) {
        var config = new Properties();
        config.putAll(settings);
        return new KafkaJobDriver(new MillraceTestDriver(job.build(context, config), config));
    }

    @Override
    public void write(ProducerRecord<byte[], byte[]> record) {
        driver.createInputTopic(record.topic(), new ByteArraySerializer(), new ByteArraySerializer())
                .pipeInput(new org.apache.kafka.streams.test.TestRecord<>(
                        record.key(), record.value(), record.headers(), record.timestamp()));
    }

    /** The operators of Kafka Streams know no end of the input. */
    @Override
    public void endInput() {}

    @Override
    public List<TestRecord<byte[], byte[]>> read(String topic) {
        return driver
                .createOutputTopic(topic, new ByteArrayDeserializer(), new ByteArrayDeserializer())
                .readRecordsToList()
                .stream()
                .map(record -> new TestRecord<>(record.key(), record.value(), record.headers(), record.timestamp()))
                .toList();
    }

    @Override
    public void close() {
        driver.close();
    }
}
