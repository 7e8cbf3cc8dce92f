package dev.millrace.pipeline.job;

import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.streams.Topology;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.testing.TestRecord;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Drives a job of {@code streams-dsl}. */
final class DslJobDriver implements JobDriver {

    private final TopologyDriver driver;
    private final boolean readsClock;
    private long nowMs;

    DslJobDriver(Topology topology, Map<String, Object> config) {
        this.driver = new TopologyDriver(topology, config, 1);
        this.readsClock = topology.plan().readsClock();
    }

    @Override
    public void write(ProducerRecord<byte[], byte[]> record) {
        if (readsClock) {
            long nextMs = Math.max(nowMs, record.timestamp() == 0 ? System.currentTimeMillis() : record.timestamp());
            driver.advanceWallClockTime(Duration.ofMillis(nextMs - nowMs));
            nowMs = nextMs;
        }
        driver.createInputTopic(record.topic(), new ByteArraySerializer(), new ByteArraySerializer())
                .pipeInput(new TestRecord<>(record.key(), record.value(), record.headers(), record.timestamp()));
    }

    @Override
    public void endInput() {
        driver.endInput();
    }

    @Override
    public List<TestRecord<byte[], byte[]>> read(String topic) {
        return driver.createOutputTopic(topic, new ByteArrayDeserializer(), new ByteArrayDeserializer())
                .readRecordsToList();
    }

    @Override
    public JobFigures.Dropped dropped() {
        Counters counters = driver.counters();
        return new JobFigures.Dropped(
                counters.droppedLate.sum(), counters.droppedUnmatched.sum(), counters.droppedInvalid.sum());
    }

    @Override
    public void close() {
        driver.close();
    }
}
