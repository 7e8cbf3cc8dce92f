package dev.millrace.streams.operator;

import org.jspecify.annotations.Nullable;

/** A value that an operator has encoded for another one, and sends through a repartition topic. Its key is a byte array, or null. */
public interface Message {

    byte[] toBytes();

    /** Returns the partition, or null to have the key decide it. */
    default @Nullable Integer partition() {
        return null;
    }
}
