package dev.millrace.streams.process;

import static dev.millrace.streams.process.count.DroppedRecords.SAMPLES_MAX;

import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.process.count.DroppedRecords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Passes the dropped records of a task to the {@link DroppedRecords} a few times a second. Only the last ones become text, so a join that drops
 * most records stays fast. The task's thread only.
 */
final class RecentDrops {

    private static final long INTERVAL_MS = 250;
    private static final int TEXT_LENGTH_MAX = 1_000;

    /** @param origin null if the operator has held the record back */
    record Drop(
            @Nullable Object key,
            @Nullable Object value,
            long timestampMs,
            @Nullable ConsumerRecord<byte[], byte[]> origin) {}

    private static final class Ring {
        final Drop[] drops = new Drop[SAMPLES_MAX];
        long count;
    }

    private final DroppedRecords shared;
    private final Map<String, Ring> lateByOperator = new HashMap<>();
    private final Map<String, Ring> unmatchedByOperator = new HashMap<>();

    private long nextMs = Long.MIN_VALUE;

    RecentDrops(DroppedRecords shared) {
        this.shared = shared;
    }

    void add(String operator, boolean late, Drop drop) {
        Ring ring = (late ? lateByOperator : unmatchedByOperator).computeIfAbsent(operator, first -> new Ring());
        ring.drops[(int) (ring.count++ % SAMPLES_MAX)] = drop;
    }

    void maybePublish(long nowMs) {
        if (nowMs >= nextMs) {
            nextMs = nowMs + INTERVAL_MS;
            publish();
        }
    }

    void publish() {
        publish(lateByOperator, DroppedRecords.Reason.LATE);
        publish(unmatchedByOperator, DroppedRecords.Reason.UNMATCHED);
    }

    private void publish(Map<String, Ring> rings, DroppedRecords.Reason reason) {
        rings.forEach((operator, ring) -> {
            var samples = new ArrayList<DroppedRecords.Sample>();
            for (long number = ring.count - 1; number >= Math.max(0, ring.count - SAMPLES_MAX); number--) {
                samples.add(sample(ring.drops[(int) (number % SAMPLES_MAX)]));
            }
            shared.add(new DroppedRecords.Tally(operator, reason, ring.count, List.copyOf(samples)));
        });
        rings.clear();
    }

    private static DroppedRecords.Sample sample(Drop drop) {
        ConsumerRecord<byte[], byte[]> read = drop.origin() instanceof LocalRecord local ? local.input : drop.origin();
        return new DroppedRecords.Sample(
                text(drop.key()),
                text(drop.value()),
                drop.timestampMs(),
                read == null ? null : new DroppedRecords.Position(read.topic(), read.partition(), read.offset()));
    }

    /** Never fails the task: the program's {@code toString} may throw. */
    private static @Nullable String text(@Nullable Object given) {
        if (given == null) {
            return null;
        }
        try {
            Object part = given instanceof OperatorContext.Unread unread ? unread.read() : given;
            String text = part instanceof byte[] bytes
                    ? "0x" + HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, TEXT_LENGTH_MAX))
                    : String.valueOf(part);
            return text.length() <= TEXT_LENGTH_MAX
                    ? text
                    : text.substring(0, text.offsetByCodePoints(TEXT_LENGTH_MAX + 1, -1)) + "…";
        } catch (RuntimeException | StackOverflowError e) {
            return "(no text: " + e.getClass().getSimpleName() + ")";
        }
    }
}
