package dev.millrace.cli.offsets;

import static dev.millrace.operations.offsets.OffsetEntry.offsetText;
import static dev.millrace.operations.offsets.OffsetEntry.partitionText;

import dev.millrace.cli.TextTable;
import dev.millrace.operations.offsets.Positions;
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
                                partitionText(row.partition()),
                                offsetText(row.offset()),
                                Objects.toString(row.start(), ""),
                                Objects.toString(row.end(), ""),
                                Objects.toString(row.lag(), ""))
                        .subList(0, columns)));
        return positions.offsets().isEmpty() ? List.of("no offsets") : table.lines();
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    public static List<String> of(List<Positions.Move> moves) {
        if (moves.isEmpty()) {
            return List.of("no changes");
        }
        var table = new TextTable("partition", "from", "to", "effect");
        moves.forEach(move -> table.add(
                partitionText(move.partition()), offsetText(move.from()), offsetText(move.to()), move.effect()));
        List<String> lines = new ArrayList<>(table.lines());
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
}
