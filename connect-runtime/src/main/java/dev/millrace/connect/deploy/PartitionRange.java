package dev.millrace.connect.deploy;

import org.jspecify.annotations.Nullable;

/**
 * The offsets in a partition that a sink reads.
 *
 * @param initial the offset at which the sink starts without a committed one; null if that is neither end
 * @param atTime the first offset at or after the requested time; the end when there is none
 */
public record PartitionRange(
        String topic,
        int partition,
        long start,
        long end,
        @Nullable Long initial,
        long atTime) {}
