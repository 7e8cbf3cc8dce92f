package dev.millrace.streams.process.progress;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Stores the highest event time of a partition, and the clocks of its task's operators, in the metadata of its committed offset, so that a restart
 * treats the same records as late. The format is Kafka Streams': an application can move between the two. It is Base64 of a version byte and the
 * time; version 2 adds a count and that many names, each with its length before it and a number after it.
 * Version 3 is Millrace's own, for large queries: it adds {@link PackedNumbers}.
 */
public final class OffsetMetadata {

    private static final byte TIME_ONLY = 1;
    private static final byte WITH_NUMBERS = 2;
    private static final byte WITH_PACKED = 3;
    private static final long UNKNOWN = -1;

    /** The name of a number that is present while the task has results left for the end of its step. */
    static final String AWAITS_POSITION = "~";

    private OffsetMetadata() {}

    /** @param packed returns the number of a name; null before version 3 */
    record Content(
            long partitionTimeMs,
            Map<String, Long> numbers,
            @Nullable Function<String, Long> packed) {
        static final Content NONE = new Content(UNKNOWN, Map.of(), null);
    }

    public static String of(long partitionTimeMs) {
        return of(partitionTimeMs, Map.of());
    }

    /** Returns the metadata with named numbers. The names are ASCII. */
    static String of(long partitionTimeMs, Map<String, Long> numbers) {
        return of(partitionTimeMs, numbers, new byte[0]);
    }

    static String of(long partitionTimeMs, Map<String, Long> numbers, byte[] packed) {
        byte version = packed.length > 0 ? WITH_PACKED : numbers.isEmpty() ? TIME_ONLY : WITH_NUMBERS;
        int numbersBytes = numbers.keySet().stream()
                .mapToInt(name -> Integer.BYTES + name.length() + Long.BYTES)
                .sum();
        ByteBuffer out = ByteBuffer.allocate(
                1 + Long.BYTES + (version == TIME_ONLY ? 0 : Integer.BYTES + numbersBytes + packed.length));
        out.put(version).putLong(partitionTimeMs);
        if (version != TIME_ONLY) {
            out.putInt(numbers.size());
            numbers.forEach((name, number) -> out.putInt(name.length())
                    .put(name.getBytes(StandardCharsets.US_ASCII))
                    .putLong(number));
        }
        return Base64.getEncoder().encodeToString(out.put(packed).array());
    }

    /** Returns the event time, or -1 if the metadata holds none. */
    public static long partitionTimeMs(@Nullable OffsetAndMetadata committed) {
        return read(committed).partitionTimeMs();
    }

    /** Returns whether the task holds results of the records before this offset until its step ends. */
    public static boolean awaitsPosition(@Nullable OffsetAndMetadata committed) {
        return numbers(committed).containsKey(AWAITS_POSITION);
    }

    /** Returns whether the task has yet to send results of the records before this offset: at the end of its step, or as deferred work. */
    public static boolean holdsResults(OffsetAndMetadata committed) {
        return awaitsPosition(committed) || CaughtUpTimes.hasDeferredWork(committed);
    }

    static Map<String, Long> numbers(@Nullable OffsetAndMetadata committed) {
        return read(committed).numbers();
    }

    static Content read(@Nullable OffsetAndMetadata committed) {
        if (committed == null || committed.metadata().isEmpty()) {
            return Content.NONE;
        }
        try {
            ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(committed.metadata()));
            byte version = in.get();
            if (version < TIME_ONLY || version > WITH_PACKED) {
                return Content.NONE;
            }
            long timeMs = in.getLong();
            Map<String, Long> numbers = version != TIME_ONLY && in.hasRemaining() ? readNumbers(in) : Map.of();
            return new Content(timeMs, numbers, version == WITH_PACKED ? PackedNumbers.unpack(in) : null);
        } catch (IOException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | BufferUnderflowException foreign) {
            return Content.NONE;
        }
    }

    private static Map<String, Long> readNumbers(ByteBuffer in) {
        var numbers = new HashMap<String, Long>();
        for (int left = in.getInt(); left > 0; left--) {
            int length = in.getInt();
            String name = StandardCharsets.UTF_8
                    .decode(in.slice(in.position(), length))
                    .toString();
            numbers.put(name, in.position(in.position() + length).getLong());
        }
        return numbers;
    }
}
