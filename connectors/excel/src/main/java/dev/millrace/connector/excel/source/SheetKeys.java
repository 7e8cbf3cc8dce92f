package dev.millrace.connector.excel.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.excel.table.SheetTable;
import dev.millrace.connector.excel.workbook.BadCell;
import dev.millrace.connector.excel.workbook.SheetRow;
import dev.millrace.rows.contract.problem.Code;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Finds rows of a sheet that share a key. It keeps only hashes, since a sheet may have a million rows. One use. */
final class SheetKeys {

    private final List<Integer> columns;
    private final LongStream.Builder hashes = LongStream.builder();
    private final IntStream.Builder rowNumbers = IntStream.builder();

    SheetKeys(SheetTable table, List<String> key) {
        this.columns = table.columns().stream()
                .filter(column -> key.contains(column.name))
                .map(column -> column.index)
                .toList();
    }

    /** Ignores a row without a whole key, which is a bad row. */
    void add(SheetRow row) {
        if (columns.isEmpty()
                || columns.stream().map(row::get).anyMatch(cell -> SheetRow.isBlank(cell) || cell instanceof BadCell)) {
            return;
        }
        String key =
                columns.stream().map(column -> row.get(column) + "\0").toList().toString();
        UUID digest = UUID.nameUUIDFromBytes(key.getBytes(UTF_8));
        hashes.add(digest.getMostSignificantBits() ^ digest.getLeastSignificantBits());
        rowNumbers.add(row.number());
    }

    /** Names the first two rows with the same key. */
    void warnOfRepeat(String place) {
        long[] keys = hashes.build().toArray();
        int[] numbers = rowNumbers.build().toArray();
        long[] sorted = LongStream.of(keys).sorted().toArray();
        int[] firstNumbers = new int[keys.length];
        for (int i = 0; i < keys.length; i++) {
            int slot = Arrays.binarySearch(sorted, keys[i]);
            if (firstNumbers[slot] != 0) {
                Code.MISSING_KEY.warn(
                        "{}: rows {} and {} have the same key, and a table keeps only the last row of a key; correct them, or choose other {key.fields}",
                        place,
                        firstNumbers[slot],
                        numbers[i]);
                return;
            }
            firstNumbers[slot] = numbers[i];
        }
    }
}
