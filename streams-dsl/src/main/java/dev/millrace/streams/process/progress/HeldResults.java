package dev.millrace.streams.process.progress;

import dev.millrace.streams.operator.CommittedLong;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The mark of an operator that holds results back, in one task: the time up to which it has sent them. The mark is committed with the offsets,
 * where tasks downstream see it on any instance. They close no window beyond it.
 */
public final class HeldResults {

    private static final char TAG = '!';

    private final CommittedLong markMs;
    private final boolean feedsTopic;

    /** @param feedsTopic whether the application reads the results again; if not, only the end of the input is worth a commit */
    public HeldResults(String operator, CommittedNumbers numbers, boolean feedsTopic) {
        this.markMs = numbers.open(operator, TAG, CaughtUpTimes.UNKNOWN);
        this.feedsTopic = feedsTopic;
    }

    /** Returns the mark that an offset was committed with. */
    static long markMs(String operator, @Nullable OffsetAndMetadata committed) {
        return CommittedNumbers.read(committed, operator, TAG);
    }

    public void onSent(long timeMs) {
        if ((feedsTopic || timeMs == CaughtUpTimes.END) && timeMs > markMs.get()) {
            markMs.set(timeMs);
        }
    }

    /** Takes back the end of the input, since a record has come. */
    public void onRecords() {
        if (markMs.get() == CaughtUpTimes.END) {
            markMs.set(CaughtUpTimes.UNKNOWN);
        }
    }
}
