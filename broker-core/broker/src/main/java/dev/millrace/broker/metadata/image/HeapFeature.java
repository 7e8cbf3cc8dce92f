package dev.millrace.broker.metadata.image;

/**
 * Carries a broker's heap to the controllers. A registration has no field for it, but Kafka's controller stores the
 * range of any feature that starts at level 0. The highest level is the heap, in units of 4 MiB.
 */
public final class HeapFeature {
    public static final String NAME = "millrace.heap";

    private static final long UNIT_BYTES = 4L << 20;

    private HeapFeature() {}

    public static short levelOf(long heapBytes) {
        return (short) Math.min(Short.MAX_VALUE, heapBytes / UNIT_BYTES);
    }

    public static long bytesOf(short level) {
        return level * UNIT_BYTES;
    }
}
