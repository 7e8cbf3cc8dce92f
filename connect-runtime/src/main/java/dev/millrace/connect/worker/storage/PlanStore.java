package dev.millrace.connect.worker.storage;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.plan.Broadcast;
import dev.millrace.connect.plan.BroadcastRecords;
import dev.millrace.connect.plan.Plan;
import dev.millrace.connect.plan.PlanCommand;
import dev.millrace.connect.plan.PlanEvent;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.plan.PlanRecords;
import dev.millrace.connect.statemachine.Decision;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * The plan in the config topic. Commands run one at a time: each is decided, written and read back before the next. Only
 * the thread that reads the topic changes the plan. Thread-safe.
 */
public final class PlanStore implements StorageLog.Reader {

    private final String topic;
    private final Runnable onChange;
    private final Plan plan = new Plan();
    private volatile PlanImage image = PlanImage.EMPTY;
    private final List<Consumer<Broadcast>> listeners = new CopyOnWriteArrayList<>();
    private final Map<String, Long> lastOffsets = new ConcurrentHashMap<>();
    private final Map<String, Long> stateDrops = new ConcurrentHashMap<>();
    private final Object oneCommand = new Object();

    /**
     * Creates the store.
     *
     * @param onChange called on the log's thread after each change; must not block
     */
    public PlanStore(String topic, Runnable onChange) {
        this.topic = topic;
        this.onChange = onChange;
    }

    public PlanImage image() {
        return image;
    }

    @Override
    public void read(ConsumerRecord<byte[], byte[]> record) {
        String key = new String(record.key(), StandardCharsets.UTF_8);
        var event = PlanRecords.decode(key, record.value());
        if (event.isEmpty()) {
            BroadcastRecords.decode(key, record.value()).ifPresent(broadcast -> {
                listeners.forEach(listener -> listener.accept(broadcast));
                if (broadcast instanceof Broadcast.Restart restart) {
                    onRead(restart.connector(), record.offset());
                } else if (broadcast instanceof Broadcast.DropState drop) {
                    stateDrops.put(drop.applicationId(), record.offset());
                }
            });
            return;
        }
        synchronized (plan) {
            plan.apply(event.get(), record.offset());
            image = plan.image();
        }
        onRead(event.get().connector(), record.offset());
    }

    private void onRead(String connector, long offset) {
        lastOffsets.put(connector, offset);
        onChange.run();
    }

    /** Returns a text that changes whenever a job's state is dropped; empty before the first time. */
    public String stateGeneration(String applicationId) {
        return Objects.toString(stateDrops.get(applicationId), "");
    }

    /** Returns the offset of the last record about a connector. The image and the listeners have that record already. */
    public long lastOffset(String connector) {
        return lastOffsets.getOrDefault(connector, -1L);
    }

    /**
     * Runs a command. Its events are applied, and visible in {@link #image}, when this method returns.
     *
     * @return the decision
     * @throws ConnectException when the topic could not be written or read back
     */
    public Decision<PlanEvent> execute(ConfigWriter writer, PlanCommand command) {
        var last = new AtomicReference<Decision<PlanEvent>>();
        synchronized (oneCommand) {
            writer.write(() -> {
                Decision<PlanEvent> decision = decide(command);
                last.set(decision);
                return records(decision);
            });
        }
        return requireNonNull(last.get());
    }

    /** Commands for different connectors, with records for other topics. */
    public record Batch(List<PlanCommand> commands, List<ProducerRecord<byte[], byte[]>> others) {
        public static final Batch EMPTY = new Batch(List.of(), List.of());
    }

    /**
     * Runs a batch in one write.
     *
     * @param decide called when the image is up to date; see {@link ConfigWriter#write}
     * @throws ConnectException when a command is refused, or a topic could not be written or read back
     */
    public void executeAll(ConfigWriter writer, Supplier<Batch> decide) {
        synchronized (oneCommand) {
            writer.write(() -> recordsOfBatch(decide));
        }
    }

    /** Another worker's write can arrive during the decision. A command that it has outdated is decided again. */
    private List<ProducerRecord<byte[], byte[]>> recordsOfBatch(Supplier<Batch> decide) {
        long version = image.version();
        Batch batch = decide.get();
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (PlanCommand command : batch.commands()) {
            Decision<PlanEvent> decision = decide(command);
            if (decision instanceof Decision.Refused<?> refused) {
                if (image.version() != version) {
                    return recordsOfBatch(decide);
                }
                throw new ConnectException(refused.message());
            }
            records.addAll(records(decision));
        }
        records.addAll(batch.others());
        return records;
    }

    private Decision<PlanEvent> decide(PlanCommand command) {
        synchronized (plan) {
            return plan.decide(command);
        }
    }

    private List<ProducerRecord<byte[], byte[]>> records(Decision<PlanEvent> decision) {
        return decision instanceof Decision.Happens<PlanEvent> happens
                ? happens.events().stream()
                        .map(PlanRecords::encode)
                        .map(this::record)
                        .toList()
                : List.of();
    }

    private ProducerRecord<byte[], byte[]> record(PlanRecords.Entry entry) {
        return new ProducerRecord<>(topic, entry.key().getBytes(StandardCharsets.UTF_8), entry.value());
    }

    /** Sends a request to all running workers. This worker has received it when the method returns. */
    public void broadcast(ConfigWriter writer, Broadcast broadcast) {
        synchronized (oneCommand) {
            writer.write(() -> List.of(record(BroadcastRecords.encode(broadcast))));
        }
    }

    /** Passes later broadcasts to a listener, on the log's thread. It must not block. */
    public void listen(Consumer<Broadcast> listener) {
        listeners.add(listener);
    }
}
