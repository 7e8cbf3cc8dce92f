package dev.millrace.streams.runtime;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * Loads the largest groups of classes that Kafka's clients need, on a thread of its own. Class loading is most of a start, and would
 * otherwise use one core.
 */
public final class Preloading {
    /** In the order of their first use. The first four bring about a thousand others. */
    private static final List<String> CLASSES = List.of(
            "common.protocol.ApiKeys",
            "common.requests.AbstractRequest",
            "common.requests.AbstractResponse",
            "common.protocol.Errors",
            "common.telemetry.internals.ClientTelemetryProvider",
            "shaded.io.opentelemetry.proto.resource.v1.Resource",
            "clients.consumer.internals.ClassicKafkaConsumer",
            "clients.consumer.internals.Fetcher",
            "clients.consumer.internals.ConsumerCoordinator",
            "clients.producer.KafkaProducer",
            "clients.producer.internals.Sender",
            "clients.producer.internals.TransactionManager",
            "clients.producer.internals.RecordAccumulator");

    private static final AtomicBoolean STARTED = new AtomicBoolean();

    private Preloading() {}

    /** Starts the thread, unless an earlier call has. Any thread. */
    public static void start() {
        if (!STARTED.getAndSet(true)) {
            var thread = new Thread(() -> CLASSES.forEach(Preloading::load), "millrace-preloading");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void load(String name) {
        try {
            Class.forName("org.apache.kafka." + name);
        } catch (ClassNotFoundException otherVersion) {
            LoggerFactory.getLogger(Preloading.class).debug("Class is not loaded in advance: name={}", name);
        }
    }
}
