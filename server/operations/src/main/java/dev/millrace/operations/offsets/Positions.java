package dev.millrace.operations.offsets;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connect.deploy.PartitionRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The committed offsets of a connector.
 *
 * @param offsets by partition; includes a sink's partitions without an offset, if they are known
 * @param ranges by partition; null for a source, and on Kafka Connect
 */
public record Positions(
        boolean sink,
        Map<JsonNode, OffsetEntry> offsets,
        @Nullable Map<JsonNode, PartitionRange> ranges) {
    /** A committed offset, with the range of a sink's partition where it is known. */
    public record Row(
            JsonNode partition,
            JsonNode offset,
            @Nullable Long start,
            @Nullable Long end,
            @Nullable Long lag) {}

    /**
     * A change of an offset.
     *
     * @param distance the number of offsets to skip, or if negative to replay; null if unknown
     */
    public record Move(
            JsonNode partition,
            JsonNode from,
            JsonNode to,
            @Nullable Long distance) {

        /** Returns the effect in a few words. */
        public String effect() {
            if (distance == null) {
                return to.isNull() ? "starts as a new connector does" : "continues from there";
            }
            return distance == 0 ? "none" : (distance < 0 ? "replays " : "skips ") + Math.abs(distance);
        }
    }

    public static Positions of(boolean sink, List<OffsetEntry> committed, @Nullable List<PartitionRange> partitions) {
        Map<JsonNode, PartitionRange> ranges = new HashMap<>();
        if (partitions != null) {
            partitions.forEach(range -> ranges.put(OffsetEntry.sinkPartition(range.topic(), range.partition()), range));
        }
        Map<JsonNode, OffsetEntry> offsets = new LinkedHashMap<>();
        Stream.concat(committed.stream(), ranges.keySet().stream().map(OffsetEntry::none))
                .sorted(Comparator.comparing((OffsetEntry entry) ->
                                entry.partition().path(OffsetEntry.TOPIC).asText())
                        .thenComparing(entry ->
                                entry.partition().path(OffsetEntry.PARTITION).asInt())
                        .thenComparing(entry -> entry.partition().toString()))
                .forEachOrdered(entry -> offsets.putIfAbsent(entry.partition(), entry));
        return new Positions(sink, offsets, partitions == null ? null : ranges);
    }

    public List<Row> rows() {
        return offsets.values().stream()
                .map(entry -> {
                    PartitionRange range = range(entry.partition());
                    Long next = next(entry);
                    return range == null
                            ? new Row(entry.partition(), entry.offset(), null, null, null)
                            : new Row(
                                    entry.partition(),
                                    entry.offset(),
                                    range.start(),
                                    range.end(),
                                    next == null ? null : Math.max(0, range.end() - next));
                })
                .toList();
    }

    /** Returns the moves to these offsets, without those that change nothing. */
    List<Move> movesTo(List<OffsetEntry> wanted) {
        List<Move> moves = new ArrayList<>();
        for (OffsetEntry entry : wanted) {
            // The stored partition is sent back, since the order of its fields is a part of the record's key.
            OffsetEntry present = offsets.getOrDefault(entry.partition(), OffsetEntry.none(entry.partition()));
            if (!present.offset().equals(entry.offset())) {
                Long from = next(present);
                Long to = next(entry);
                moves.add(new Move(
                        present.partition(),
                        present.offset(),
                        entry.offset(),
                        from == null || to == null ? null : to - from));
            }
        }
        return moves;
    }

    @Nullable
    PartitionRange range(JsonNode partition) {
        return ranges == null ? null : ranges.get(partition);
    }

    /** Returns the offset that a sink reads next. An expired offset counts as none. */
    private @Nullable Long next(OffsetEntry entry) {
        PartitionRange range = range(entry.partition());
        long offset = sink ? entry.offset().path(OffsetEntry.OFFSET).asLong(-1) : -1;
        if (offset >= (range == null ? 0 : range.start())) {
            return offset;
        }
        return range == null ? null : range.initial();
    }
}
