package dev.millrace.operations.cluster.groups;

import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.operations.cluster.Ranges;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The change of a group's offset in a partition.
 *
 * @param from null without a committed offset
 * @param distance the number of offsets to skip, or if negative to read again; null without a committed offset
 * @param note the reason why the offset differs from the requested place
 */
public record OffsetMove(
        String topic,
        int partition,
        @Nullable Long from,
        long to,
        @Nullable Long distance,
        @Nullable String note) {

    /**
     * Decides the move to a place.
     *
     * @param atTime the broker's answer for a time: an offset, or -1 for none
     */
    static OffsetMove to(Place place, TopicPartition partition, @Nullable Long from, Ranges.Range range, long atTime) {
        String name = "partition " + partition.partition() + " of topic " + partition.topic();
        Long next = from == null ? null : Math.max(from, range.start());
        long to;
        String note = null;
        if (place instanceof Place.Offset exact) {
            // A consumer would silently jump to one of the ends.
            if (exact.offset() < range.start() || exact.offset() > range.end()) {
                throw ClusterException.refused("offset " + exact.offset() + " is outside " + name + ": choose one from "
                        + range.start() + " to " + range.end());
            }
            to = exact.offset();
        } else if (place instanceof Place.Shift shift) {
            if (next == null) {
                throw ClusterException.refused("the group has no offset to shift in " + name + ": reset it to a place");
            }
            long wanted = next + shift.offsets();
            to = Math.max(range.start(), Math.min(range.end(), wanted));
            note = to == wanted ? null : "stops at the " + (wanted < to ? "start" : "end");
        } else if (place instanceof Place.Time) {
            to = atTime < 0 ? range.end() : atTime;
            note = atTime < 0 ? "no record at or after that time" : null;
        } else {
            to = place == Place.End.EARLIEST ? range.start() : range.end();
        }
        return new OffsetMove(
                partition.topic(), partition.partition(), from, to, next == null ? null : to - next, note);
    }
}
