package dev.millrace.operations.offsets;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connect.deploy.PartitionRange;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.operations.cluster.groups.Place;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides the wanted offsets of a connector from its present ones. Throws {@link RequestRefusedException} for an impossible target. */
public interface OffsetTarget {

    List<OffsetEntry> offsets(Positions present);

    /** Returns the time whose offsets the positions must have; null for none. */
    default @Nullable Long timeMs() {
        return null;
    }

    /** Removes the offsets. */
    static OffsetTarget none(PartitionChoice choice) {
        return present -> choice.in(present).stream().map(OffsetEntry::none).toList();
    }

    static OffsetTarget place(PartitionChoice choice, Place place) {
        return new ToPlace(choice, place);
    }

    /** Moves a sink to a place. An end or a time needs the partitions' ranges, which only Millrace's workers list. */
    record ToPlace(PartitionChoice choice, Place place) implements OffsetTarget {

        @Override
        public @Nullable Long timeMs() {
            return place instanceof Place.Time time ? time.timeMs() : null;
        }

        @Override
        public List<OffsetEntry> offsets(Positions present) {
            List<OffsetEntry> wanted = choice.readBySink(present).stream()
                    .map(partition -> new OffsetEntry(partition, OffsetEntry.sinkOffset(in(present.range(partition)))))
                    .toList();
            return place instanceof Place.Offset ? checked(present, wanted) : wanted;
        }

        private long in(@Nullable PartitionRange known) {
            if (place instanceof Place.Offset exact) {
                return exact.offset();
            }
            PartitionRange range = Objects.requireNonNull(known);
            if (place instanceof Place.Time) {
                return range.atTime();
            }
            return place == Place.End.EARLIEST ? range.start() : range.end();
        }
    }

    /** Takes the offsets in a user's document. */
    static OffsetTarget listed(JsonNode document) {
        return present -> checked(present, OffsetEntry.in(document, present.sink()));
    }

    /**
     * Takes the offsets that the connector had before a change, also if they have expired since.
     *
     * @param changes the saved offsets in the connector's history
     * @param number null for the last change
     */
    static OffsetTarget saved(String connector, JsonNode changes, @Nullable Integer number) {
        JsonNode document = changes.valueStream()
                .filter(saved -> number == null || saved.path("number").asInt() == number)
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> RequestRefusedException.notFound("connector " + connector + " has no offset change "
                        + (number == null ? "to undo" : number) + ": millrace history lists them"));
        return present -> OffsetEntry.in(document, present.sink());
    }

    /** Refuses an offset outside its partition: the consumer would silently jump to one of the ends. */
    private static List<OffsetEntry> checked(Positions present, List<OffsetEntry> wanted) {
        Set<JsonNode> seen = new HashSet<>();
        for (OffsetEntry entry : wanted) {
            String partition = OffsetEntry.partitionText(entry.partition());
            if (!seen.add(entry.partition())) {
                throw RequestRefusedException.badRequest("partition " + partition + " is there twice: remove one");
            }
            if (present.ranges() == null
                    || entry.offset().isNull()
                    || entry.equals(present.offsets().get(entry.partition()))) {
                continue;
            }
            PartitionRange range = present.range(entry.partition());
            if (range == null) {
                throw RequestRefusedException.badRequest(
                        "the sink does not read " + partition + ": offsets get lists its partitions");
            }
            long offset = entry.offset().path(OffsetEntry.OFFSET).asLong();
            if (offset < range.start() || offset > range.end()) {
                throw RequestRefusedException.badRequest("offset " + offset + " is outside " + partition
                        + ": choose one from " + range.start() + " to " + range.end());
            }
        }
        return wanted;
    }
}
