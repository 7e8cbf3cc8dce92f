package dev.millrace.schemas.registry.store;

import dev.millrace.schemas.registry.log.Decision;
import dev.millrace.schemas.registry.log.Entry;
import dev.millrace.schemas.registry.log.LogException;
import dev.millrace.schemas.registry.log.SchemaLog;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The registry's log in a topic of any Kafka cluster. It has no thread and sends no request while it is idle. Any thread. */
public final class TopicSchemaLog implements SchemaLog {

    private static final Logger LOG = LoggerFactory.getLogger(TopicSchemaLog.class);

    /** Outlasts the failover of a broker. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration AVAILABLE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration UNAVAILABLE_PAUSE = Duration.ofSeconds(5);

    private final String topic;
    private final Duration timeout;
    private final Replay replay;
    private final TopicReader reader;
    private final TopicWriter writer;

    /** Until this time, {@link #readAvailable} calls no broker, so that its callers don't wait one after another. */
    private volatile long unavailableUntilNs = System.nanoTime();

    TopicSchemaLog(String topic, Supplier<Map<String, Object>> settings, Duration timeout, Consumer<Entry> state) {
        var clients = new Clients(topic, settings);
        var schemaTopic = new SchemaTopic(topic);
        this.topic = topic;
        this.timeout = timeout;
        this.replay = new Replay(state);
        this.reader = new TopicReader(clients, schemaTopic, replay);
        this.writer = new TopicWriter(clients, schemaTopic, reader, replay);
    }

    /** Returns the id that all writers of a topic share. */
    public static String transactionalId(String topic) {
        return Clients.transactionalId(topic);
    }

    /**
     * Returns a factory of logs in this topic. The first write creates the topic.
     *
     * @param settings the address and the security settings of Kafka's clients
     */
    public static Factory factory(String topic, Supplier<Map<String, Object>> settings) {
        return state -> new TopicSchemaLog(topic, settings, TIMEOUT, state);
    }

    @Override
    public <T> T read(Supplier<T> query) {
        return read(query, new Deadline(topic, timeout));
    }

    private <T> T read(Supplier<T> query, Deadline deadline) {
        deadline.retry(() -> reader.catchUp(deadline));
        return replay.query(query);
    }

    @Override
    public <T> T readAvailable(Supplier<T> query) {
        if (System.nanoTime() - unavailableUntilNs >= 0) {
            var deadline = new Deadline(topic, AVAILABLE_TIMEOUT);
            try {
                deadline.retry(() -> reader.catchUp(deadline));
            } catch (LogException e) {
                LOG.debug("Answering from the schemas read so far: topic={} error={}", topic, e.getMessage());
                unavailableUntilNs = System.nanoTime() + UNAVAILABLE_PAUSE.toNanos();
            }
        }
        return replay.query(query);
    }

    @Override
    public <T> T write(Supplier<Decision<T>> command) {
        var deadline = new Deadline(topic, timeout);
        Decision<T> decision = read(command, deadline);
        return decision.entries().isEmpty() ? decision.answer() : writer.write(command, deadline);
    }

    @Override
    public void close() {
        try (reader) {
            writer.close();
        }
    }
}
