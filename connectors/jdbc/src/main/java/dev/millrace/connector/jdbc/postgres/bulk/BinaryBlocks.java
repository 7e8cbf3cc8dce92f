package dev.millrace.connector.jdbc.postgres.bulk;

import dev.millrace.connector.jdbc.sink.row.RowBlock;
import dev.millrace.connector.jdbc.sink.row.value.FittedColumn;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/** Sends blocks of rows in the binary format of COPY. */
final class BinaryBlocks {

    private BinaryBlocks() {}

    /** @param types of those columns that have a binary form */
    static boolean fit(BinaryType[] types, List<RowBlock> blocks) {
        return blocks.stream()
                .allMatch(block -> types.length == block.columns().size()
                        && IntStream.range(0, types.length)
                                .allMatch(i -> fits(types[i], block.columns().get(i), block.size())));
    }

    private static boolean fits(BinaryType type, FittedColumn column, int rows) {
        return column instanceof FittedColumn.Primitive values
                ? type.takes(values, rows)
                : IntStream.range(0, rows).mapToObj(column::get).allMatch(value -> value == null || type.takes(value));
    }

    /** @param into the quoted table with its list of columns */
    static void send(Connection connection, String into, BinaryType[] types, List<RowBlock> blocks)
            throws SQLException {
        try (CopyStream out = new CopyStream(connection, "COPY " + into + " FROM STDIN (FORMAT binary)")) {
            out.write(CopyFormats.HEADER, 0, CopyFormats.HEADER.length);
            for (RowBlock block : blocks) {
                FittedColumn[] columns = block.columns().toArray(FittedColumn[]::new);
                for (int row = 0; row < block.size(); row++) {
                    write(types, columns, row, out);
                }
            }
            out.reserve(Short.BYTES).putShort(CopyFormats.TRAILER);
            out.finish();
        }
    }

    private static void write(BinaryType[] types, FittedColumn[] columns, int row, CopyStream out) throws SQLException {
        out.reserve(Short.BYTES).putShort((short) types.length);
        for (int i = 0; i < types.length; i++) {
            if (columns[i] instanceof FittedColumn.Primitive values
                    && !values.vector().isNull(row)) {
                types[i].write(values.vector(), row, out);
            } else {
                CopyFormats.binaryValue(types[i], columns[i].get(row), out);
            }
        }
    }
}
