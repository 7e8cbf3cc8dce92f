package dev.millrace.operations.records.read;

import dev.millrace.connect.worker.config.RequestRefusedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Writes and reads the numbers that a client keeps between requests: a row for each partition. Stateless. */
final class Cursors {

    private Cursors() {}

    static String write(Collection<long[]> rows) {
        return rows.stream()
                .map(row -> Arrays.stream(row).mapToObj(Long::toString).collect(Collectors.joining(":")))
                .collect(Collectors.joining(","));
    }

    static List<long[]> read(String text, int columns) {
        List<long[]> rows = new ArrayList<>();
        try {
            for (String row : text.split(",", -1)) {
                rows.add(Arrays.stream(row.split(":", -1))
                        .mapToLong(Long::parseLong)
                        .toArray());
            }
        } catch (NumberFormatException e) {
            throw damaged();
        }
        if (rows.stream().anyMatch(row -> row.length != columns)) {
            throw damaged();
        }
        return rows;
    }

    static RequestRefusedException damaged() {
        return RequestRefusedException.badRequest("the cursor is not from this search: start the search again");
    }
}
