package dev.millrace.operations.offsets;

import dev.millrace.connect.deploy.PartitionRange;
import dev.millrace.operations.cluster.groups.Place;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Moves a sink to a place in each partition that it reads. Needs the partitions' ranges, which only Millrace's workers list. */
public record RangeTarget(
        PartitionChoice choice,
        ToLongFunction<PartitionRange> place,
        @Nullable Long timeMs) implements OffsetTarget {

    /** Returns the target for an end or a time. */
    static OffsetTarget of(PartitionChoice choice, Place place) {
        if (place instanceof Place.Time time) {
            return new RangeTarget(choice, PartitionRange::atTime, time.timeMs());
        }
        return new RangeTarget(choice, place == Place.End.EARLIEST ? PartitionRange::start : PartitionRange::end, null);
    }

    @Override
    public List<OffsetEntry> offsets(Positions present) {
        return choice.readBySink(present).stream()
                .map(partition -> new OffsetEntry(
                        partition,
                        OffsetEntry.sinkOffset(place.applyAsLong(Objects.requireNonNull(present.range(partition))))))
                .toList();
    }
}
