package dev.millrace.operations.cluster.groups;

import org.jspecify.annotations.Nullable;

/**
 * A partition that a group has an offset for, or that is assigned to a member.
 *
 * @param offset the committed offset; null for none
 * @param start the partition's first offset; null while its leader does not answer
 * @param lag the offsets that are left to read; null without a committed offset
 * @param clientId of the member that reads it
 */
public record GroupPartition(
        String topic,
        int partition,
        @Nullable Long offset,
        @Nullable Long start,
        @Nullable Long end,
        @Nullable Long lag,
        @Nullable String clientId) {}
