package dev.millrace.cli.offsets;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.cli.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Formats offsets and their changes as tables. */
public final class OffsetText {
    private OffsetText() {}

    public static List<String> of(Positions positions) {
        int columns = positions.ranges() == null ? 2 : 5;
        var table = new TextTable(
                List.of("partition", "offset", "start", "end", "lag").subList(0, columns));
        positions
                .rows()
                .forEach(row -> table.add(List.of(
                                partition(row.partition()),
                                offset(row.offset()),
                                Objects.toString(row.start(), ""),
                                Objects.toString(row.end(), ""),
                                Objects.toString(row.lag(), ""))
                        .subList(0, columns)));
        return positions.offsets().isEmpty()
                ? List.of("no offsets")
                : table.render().lines().toList();
    }

    public static List<String> of(List<Positions.Move> moves) {
        if (moves.isEmpty()) {
            return List.of("no changes");
        }
        var table = new TextTable(List.of("partition", "from", "to", "effect"));
        moves.forEach(move ->
                table.add(List.of(partition(move.partition()), offset(move.from()), offset(move.to()), effect(move))));
        List<String> lines = new ArrayList<>(table.render().lines().toList());
        List<Long> distances = moves.stream()
                .map(Positions.Move::distance)
                .filter(Objects::nonNull)
                .toList();
        if (distances.size() == moves.size()) {
            lines.add("offsets to replay: "
                    + distances.stream()
                            .mapToLong(distance -> Math.max(0, -distance))
                            .sum() + ", to skip: "
                    + distances.stream()
                            .mapToLong(distance -> Math.max(0, distance))
                            .sum());
        }
        return lines;
    }

    private static String effect(Positions.Move move) {
        Long distance = move.distance();
        if (distance == null) {
            return move.to().isNull() ? "starts as a new connector does" : "continues from there";
        }
        return distance == 0 ? "none" : (distance < 0 ? "replays " : "skips ") + Math.abs(distance);
    }

    static String partition(JsonNode partition) {
        return partition.size() == 2 && partition.has(OffsetEntry.TOPIC)
                ? partition.path(OffsetEntry.TOPIC).asText() + "-" + partition.path(OffsetEntry.PARTITION)
                : partition.toString();
    }

    private static String offset(JsonNode offset) {
        return offset.isNull() ? "none" : offset.path(OffsetEntry.OFFSET).asText(offset.toString());
    }
}
