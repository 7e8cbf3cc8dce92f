package dev.millrace.broker.chaos;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes single records to one partition with acks=all, and measures the longest time between two acknowledgements. */
final class AcknowledgementProbe extends Load {

    /** Short, so that the time is the cluster's: a client leaves a silent broker only after this timeout. */
    private static final int TIMEOUT_MS = 1_000;

    private final KafkaProducer<String, String> producer;
    private final ProducerRecord<String, String> record;
    private final AtomicLong gapNsMax = new AtomicLong();
    private long acknowledgedAtNs = System.nanoTime();

    AcknowledgementProbe(String bootstrapServers, String topic, int partition) {
        super("probe-" + partition);
        record = new ProducerRecord<>(topic, partition, null, "probe");
        producer = producer(
                bootstrapServers,
                Map.of(
                        "request.timeout.ms",
                        TIMEOUT_MS,
                        "socket.connection.setup.timeout.ms",
                        TIMEOUT_MS,
                        "socket.connection.setup.timeout.max.ms",
                        TIMEOUT_MS));
    }

    @Override
    void step() throws Exception {
        producer.send(record).get();
        long nowNs = System.nanoTime();
        gapNsMax.accumulateAndGet(nowNs - acknowledgedAtNs, Math::max);
        acknowledgedAtNs = nowNs;
    }

    /** Returns the longest gap that has ended since the last call. */
    long takeGapMsMax() {
        return TimeUnit.NANOSECONDS.toMillis(gapNsMax.getAndSet(0));
    }

    @Override
    void finish() {
        producer.close();
    }
}
