package dev.millrace.streams.runtime.input;

import dev.millrace.streams.process.progress.Watermarks;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The latest findings of the {@link dev.millrace.streams.runtime.InputWatcher}.
 *
 * @param caughtUpMs see {@link dev.millrace.streams.process.progress.CaughtUpTimes}; empty unless windows close by it
 * @param watermarks see {@link dev.millrace.streams.process.progress.WatermarkTracker}
 * @param tablesLoading whether the tables that go first have yet to catch up with the start of this instance
 * @param finite whether the end of the input is declared or expected
 */
public record InputStatus(
        Map<TopicPartition, Long> caughtUpMs,
        Map<TopicPartition, Watermarks> watermarks,
        boolean tablesLoading,
        boolean finite) {

    public static final InputStatus NONE = new InputStatus(Map.of(), Map.of(), false, false);
}
