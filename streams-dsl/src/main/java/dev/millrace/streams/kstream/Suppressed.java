package dev.millrace.streams.kstream;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Options for {@link KTable#suppress}. The name becomes that of the operator, and part of the name of its buffer's changelog.
 *
 * @param timeLimit null to hold each row until its window closes
 * @param <K> the keys that these options apply to
 */
public record Suppressed<K>(@Nullable String name, @Nullable Duration timeLimit, BufferConfig buffer) {

    public Suppressed {
        TopologyNames.check(name);
        if (timeLimit != null) {
            WindowLengths.check("time limit of suppress", timeLimit.toMillis());
        } else if (buffer.emitsEarly()) {
            throw new IllegalArgumentException("A buffer of final results can't send them early when it is full: "
                    + "use BufferConfig.unbounded(), or add shutDownWhenFull().");
        }
    }

    /** Sends one result for each key and window, when the window closes. Deleted rows have none. */
    public static Suppressed<Windowed<?>> untilWindowCloses(BufferConfig buffer) {
        return new Suppressed<>(null, null, buffer);
    }

    /** Holds a key's first change for that much event time, and then sends its latest value. */
    public static <K> Suppressed<K> untilTimeLimit(Duration timeToWaitForMoreEvents, BufferConfig buffer) {
        return new Suppressed<>(null, timeToWaitForMoreEvents, buffer);
    }

    public Suppressed<K> withName(String other) {
        return new Suppressed<>(other, timeLimit, buffer);
    }

    /**
     * Options for the buffer of each task. It is a store that may exceed the memory, so it needs no bound.
     *
     * @param bytesMax bounds the serialized keys and values
     * @param emitsEarly whether a full buffer sends its oldest rows; else it stops the application
     */
    public record BufferConfig(
            long recordsMax, long bytesMax, boolean emitsEarly, boolean logged, Map<String, String> topicConfig) {

        public BufferConfig {
            if (recordsMax < 0 || bytesMax < 0) {
                throw new IllegalArgumentException("The bound of a buffer is " + Math.min(recordsMax, bytesMax)
                        + ": set it to 0 or more, or use BufferConfig.unbounded().");
            }
            topicConfig = Map.copyOf(topicConfig);
        }

        public static BufferConfig unbounded() {
            return new BufferConfig(Long.MAX_VALUE, Long.MAX_VALUE, false, true, Map.of());
        }

        /** Returns a buffer that sends its oldest rows when it holds more keys. */
        public static BufferConfig maxRecords(long recordLimit) {
            return unbounded().withMaxRecords(recordLimit).emitEarlyWhenFull();
        }

        /** Returns a buffer that sends its oldest rows when it holds more bytes. */
        public static BufferConfig maxBytes(long byteLimit) {
            return unbounded().withMaxBytes(byteLimit).emitEarlyWhenFull();
        }

        public BufferConfig withMaxRecords(long recordLimit) {
            return new BufferConfig(recordLimit, bytesMax, emitsEarly, logged, topicConfig);
        }

        public BufferConfig withMaxBytes(long byteLimit) {
            return new BufferConfig(recordsMax, byteLimit, emitsEarly, logged, topicConfig);
        }

        public BufferConfig withNoBound() {
            return new BufferConfig(Long.MAX_VALUE, Long.MAX_VALUE, false, logged, topicConfig);
        }

        public BufferConfig shutDownWhenFull() {
            return new BufferConfig(recordsMax, bytesMax, false, logged, topicConfig);
        }

        public BufferConfig emitEarlyWhenFull() {
            return new BufferConfig(recordsMax, bytesMax, true, logged, topicConfig);
        }

        public BufferConfig withLoggingEnabled(Map<String, String> changelogTopicConfig) {
            return new BufferConfig(recordsMax, bytesMax, emitsEarly, true, changelogTopicConfig);
        }

        /** Disables the changelog: the held rows are lost when their task moves. */
        public BufferConfig withLoggingDisabled() {
            return new BufferConfig(recordsMax, bytesMax, emitsEarly, false, Map.of());
        }
    }
}
