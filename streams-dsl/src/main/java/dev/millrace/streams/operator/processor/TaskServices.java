package dev.millrace.streams.operator.processor;

import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.operator.Punctuations.Schedule;
import dev.millrace.streams.operator.TaskTime;
import dev.millrace.streams.processor.Cancellable;
import dev.millrace.streams.processor.FixedKeyProcessorContext;
import dev.millrace.streams.processor.FixedKeyRecord;
import dev.millrace.streams.processor.ProcessorContext;
import dev.millrace.streams.processor.PunctuationType;
import dev.millrace.streams.processor.Punctuator;
import dev.millrace.streams.processor.Record;
import dev.millrace.streams.processor.RecordMetadata;
import dev.millrace.streams.processor.StateStore;
import dev.millrace.streams.processor.TimerCallback;
import dev.millrace.streams.processor.TimerStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Implements the context of one processor. */
final class TaskServices implements ProcessorContext<Object, Object>, FixedKeyProcessorContext<Object, Object> {

    private final ProcessOperator operator;
    private final OperatorContext task;
    private final TaskTime time;
    private final TimerService timers;

    TaskServices(ProcessOperator operator, OperatorContext task, TaskTime time, TimerService timers) {
        this.operator = operator;
        this.task = task;
        this.time = time;
        this.timers = timers;
    }

    @Override
    public <K, V> void forward(Record<K, V> record) {
        operator.send(record.key(), record.value(), record.timestamp(), record.headers());
    }

    @Override
    public <K, V> void forward(FixedKeyRecord<K, V> record) {
        operator.send(record.key(), record.value(), record.timestamp(), record.headers());
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <S extends StateStore> S getStateStore(String name) {
        return (S) operator.store(name);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <K> TimerStore<K> getTimerStore(String name, TimerCallback<K> callback) {
        return (TimerStore<K>) timers.connect(name, (TimerCallback<Object>) callback);
    }

    @Override
    public Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback) {
        return add(
                type,
                type == PunctuationType.STREAM_TIME
                        ? Schedule.onStreamTime(interval, action(callback))
                        : Schedule.onWallClock(interval, currentSystemTimeMs(), action(callback)));
    }

    @Override
    public Cancellable schedule(Instant start, Duration interval, PunctuationType type, Punctuator callback) {
        long nowMs = type == PunctuationType.STREAM_TIME ? currentStreamTimeMs() : currentSystemTimeMs();
        return add(type, Schedule.from(start, interval, nowMs, action(callback)));
    }

    private LongConsumer action(Punctuator callback) {
        return timeMs -> operator.runBetweenRecords(() -> callback.punctuate(timeMs));
    }

    private Cancellable add(PunctuationType type, Schedule schedule) {
        if (type == PunctuationType.WALL_CLOCK_TIME) {
            time.onWallClock().add(schedule);
            return schedule::cancel;
        }
        if (!operator.isRunning()) {
            // The calls up to the committed stream time were made before the restart.
            schedule.advancePast(currentStreamTimeMs());
        }
        time.onStreamTime().add(schedule);
        return schedule::cancel;
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return Optional.ofNullable(task.origin().record())
                .map(record -> new RecordMetadata(record.topic(), record.partition(), record.offset()));
    }

    @Override
    public long currentStreamTimeMs() {
        return time.streamTime().timeMs();
    }

    @Override
    public long currentSystemTimeMs() {
        return task.wallClockMs();
    }

    @Override
    public void commit() {
        task.requestCommit();
    }
}
