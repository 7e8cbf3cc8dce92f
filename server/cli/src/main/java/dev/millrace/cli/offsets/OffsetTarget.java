package dev.millrace.cli.offsets;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connect.deploy.PartitionRange;
import dev.millrace.server.UserError;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Decides the wanted offsets of a connector from its present ones. Throws {@link UserError} for an impossible target. */
public interface OffsetTarget {
    List<OffsetEntry> offsets(Positions present);

    /** Removes the offsets. */
    static OffsetTarget none(PartitionChoice choice) {
        return present -> choice.in(present).stream().map(OffsetEntry::none).toList();
    }

    /** Moves a sink to a place in each partition that it reads. */
    static OffsetTarget inRange(PartitionChoice choice, ToLongFunction<PartitionRange> place) {
        return present -> choice.readBySink(present).stream()
                .map(partition -> new OffsetEntry(
                        partition,
                        OffsetEntry.sinkOffset(place.applyAsLong(Objects.requireNonNull(present.range(partition))))))
                .toList();
    }

    /** Moves a sink to an offset. */
    static OffsetTarget at(PartitionChoice choice, long offset) {
        return present -> checked(
                present,
                choice.readBySink(present).stream()
                        .map(partition -> new OffsetEntry(partition, OffsetEntry.sinkOffset(offset)))
                        .toList());
    }

    /** Takes the offsets in a user's document. */
    static OffsetTarget listed(JsonNode document) {
        return present -> checked(present, OffsetEntry.in(document, present.sink()));
    }

    /** Takes offsets that the connector had before, also if they have expired since. */
    static OffsetTarget saved(JsonNode document) {
        return present -> OffsetEntry.in(document, present.sink());
    }

    /** Refuses an offset outside its partition: the consumer would silently jump to one of the ends. */
    private static List<OffsetEntry> checked(Positions present, List<OffsetEntry> wanted) {
        Set<JsonNode> seen = new HashSet<>();
        for (OffsetEntry entry : wanted) {
            String partition = OffsetText.partition(entry.partition());
            if (!seen.add(entry.partition())) {
                throw new UserError("partition " + partition + " is there twice: remove one");
            }
            if (present.ranges() == null
                    || entry.offset().isNull()
                    || entry.equals(present.offsets().get(entry.partition()))) {
                continue;
            }
            PartitionRange range = present.range(entry.partition());
            if (range == null) {
                throw new UserError("the sink does not read " + partition + ": offsets get lists its partitions");
            }
            long offset = entry.offset().path(OffsetEntry.OFFSET).asLong();
            if (offset < range.start() || offset > range.end()) {
                throw new UserError("offset " + offset + " is outside " + partition + ": choose one from "
                        + range.start() + " to " + range.end());
            }
        }
        return wanted;
    }
}
