package dev.millrace.streams.operator.processor;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.errors.StreamsException;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.operator.TaskTime;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.processor.Processor;
import dev.millrace.streams.processor.Record;
import dev.millrace.streams.state.ProcessorStore;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.header.Headers;

/** Runs a processor of the program. */
public final class ProcessOperator extends Operator {

    private final Processor<Object, Object, Object, Object> processor;
    private final Map<String, ProcessorStore> stores = new LinkedHashMap<>();
    private final TimerService timers;
    private final TaskTime time;
    private boolean running;

    public ProcessOperator(OperatorSetup setup, StreamStep.RunProcessor step) {
        super(setup);
        this.processor = step.supplier().get();
        this.time = setup.taskTime();
        this.timers = new TimerService(setup, step.timers(), this::runBetweenRecords);
        step.ownStores().forEach(spec -> stores.put(spec.name(), setup.openStore(spec, ProcessorStore::new)));
        step.sharedStores().forEach((store, owner) -> stores.put(store, (ProcessorStore) setup.store(owner, store)));
    }

    @Override
    public void start() {
        setTimestampMs(Math.max(0, time.streamTime().timeMs()));
        try {
            processor.init(new TaskServices(this, context, time, timers));
        } catch (DeliveryException | TopologyException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new StreamsException("Processor '" + name + "' failed in init: " + e, e);
        }
        running = true;
        timers.requireCallbacks();
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        timers.onRecord(key, timestampMs);
        setTimestampMs(timestampMs);
        processor.process(new Record<>(key, value, timestampMs, context.origin().headers()));
        timers.fireOnEventTime();
    }

    @Override
    public void afterStep() {
        timers.fireOnWallClock();
        timers.fireOnEventTime();
        stores.values().forEach(ProcessorStore::closeIterators);
    }

    @Override
    public void onIdle(Idleness idleness) {
        timers.onIdle(idleness);
    }

    @Override
    public boolean onWatermark(long watermarkMs, BooleanSupplier timeIsUp) {
        return timers.onWatermark(watermarkMs, timeIsUp);
    }

    @Override
    public long earliestHeldMs(long timeMs) {
        return timers.earliestHeldMs(timeMs);
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        stores.values().forEach(ProcessorStore::flush);
        timers.flush();
        return true;
    }

    @Override
    public void close() {
        try {
            if (running) {
                running = false;
                processor.close();
            }
        } finally {
            stores.values().forEach(ProcessorStore::closeIterators);
        }
    }

    boolean isRunning() {
        return running;
    }

    ProcessorStore store(String store) {
        ProcessorStore found = stores.get(store);
        if (found == null) {
            throw new TopologyException("Processor '" + name + "' has no store '" + store + "', only " + stores.keySet()
                    + ": pass Materialized.as(\"" + store + "\") to process.");
        }
        return found;
    }

    void send(Object key, Object value, long timestampMs, Headers headers) {
        if (!running) {
            throw new IllegalStateException("A processor can't forward in init or close: use a punctuator or a timer.");
        }
        Origin current = context.origin();
        context.setOrigin(current.withHeaders(headers));
        forward(key, value, timestampMs);
        context.setOrigin(current);
    }

    /** Runs a punctuator or the callback of a timer. The current record is not at fault if it fails. */
    void runBetweenRecords(Runnable callback) {
        Origin current = context.origin();
        context.setOrigin(Origin.NONE);
        setTimestampMs(Math.max(0, time.streamTime().timeMs()));
        try {
            callback.run();
        } catch (RuntimeException e) {
            context.processingFailed(name, null, null, e);
        }
        context.setOrigin(current);
    }

    private void setTimestampMs(long timestampMs) {
        for (ProcessorStore store : stores.values()) {
            store.setTimestampMs(timestampMs);
        }
    }
}
