package dev.millrace.streams.processor;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The services of a task for its processors. The task's thread only. */
public interface ProcessingContext {

    /** Returns the {@code KeyValueStore} that was declared for this processor with {@code Materialized.as(name)}. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // The signature is that of Kafka Streams.
    <S extends StateStore> S getStateStore(String name);

    /** Returns the timers that were declared for this processor with {@code Timers}, and sets their callback. Call it in {@code init}. */
    <K> TimerStore<K> getTimerStore(String name, TimerCallback<K> callback);

    /**
     * Calls the punctuator periodically, and skips missed intervals. Stream time is divided into intervals from 1970 on; the wall clock from now
     * on. A schedule is not stored, so make it in {@code init}.
     */
    Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback);

    /** Calls the punctuator at the start and after each further interval. Times in the past are skipped. */
    Cancellable schedule(Instant start, Duration interval, PunctuationType type, Punctuator callback);

    /** Returns the position of the current input record. Punctuators, timers and results that were held back have none. */
    Optional<RecordMetadata> recordMetadata();

    /** Returns the highest event time of the task's input, or -1 before its first record. */
    long currentStreamTimeMs();

    long currentSystemTimeMs();

    /** Asks for a commit before the commit interval is over, and returns at once. */
    void commit();
}
