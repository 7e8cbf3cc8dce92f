package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.sink.offset.KeyChanges;
import dev.millrace.connector.jdbc.sink.offset.Partitions;
import dev.millrace.connector.jdbc.sink.row.ColumnarRows;
import dev.millrace.connector.jdbc.sink.row.Item;
import dev.millrace.connector.jdbc.sink.row.RowBlock;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Gathers records and their rows, as single rows or as blocks of columns, until they are sent to the database together. Task's thread only. */
final class WriteBuffer {

    private sealed interface Part {
        List<SinkRecord> records();
    }

    private record Singles(List<SinkRecord> records, List<Item> items) implements Part {}

    private record Block(List<SinkRecord> records, RowBlock rows) implements Part {}

    private final List<Part> parts = new ArrayList<>();

    private int size;
    private long heapBytes;
    private boolean hasDeletes;

    /** The first block, as long as all parts are blocks with the same target and action; else null. */
    private @Nullable RowBlock model;

    static WriteBuffer of(List<Item> items) {
        var buffer = new WriteBuffer();
        List<SinkRecord> records = new ArrayList<>(items.size());
        for (Item item : items) {
            SinkRow row = item.row();
            records.add(item.record());
            buffer.heapBytes += row == null ? SinkRow.RECORD_BYTES : row.heapBytes();
            buffer.hasDeletes |= row != null && row.action() == SinkRow.Action.DELETE;
        }
        if (!items.isEmpty()) {
            buffer.parts.add(new Singles(records, items));
        }

        buffer.size = items.size();
        return buffer;
    }

    static WriteBuffer of(ColumnarSinkRecords records, RowBlock rows) {
        var buffer = new WriteBuffer();
        buffer.parts.add(new Block(records, rows));
        buffer.size = rows.size();
        buffer.model = rows;
        buffer.heapBytes = rows.heapBytes();
        return buffer;
    }

    void add(WriteBuffer next) {
        model = isEmpty() ? next.model : staysColumnarWith(next) ? model : null;
        parts.addAll(next.parts);
        size += next.size;
        heapBytes += next.heapBytes;
        hasDeletes |= next.hasDeletes;
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns whether the buffer has only blocks of columns with the same target and action, so that one statement can write all its rows. */
    boolean isColumnar() {
        return model != null;
    }

    @SuppressWarnings("ReferenceEquality") // Rows with the same columns share one Target.
    boolean staysColumnarWith(WriteBuffer next) {
        return model != null
                && (next.isEmpty()
                        || (next.model != null
                                && next.model.target() == model.target()
                                && next.model.action() == model.action()));
    }

    long heapBytes() {
        return heapBytes;
    }

    boolean hasDeletes() {
        return hasDeletes;
    }

    /** Returns the items of a buffer without blocks. */
    List<Item> items() {
        List<Item> items = new ArrayList<>(size);
        parts.forEach(part -> items.addAll(((Singles) part).items()));
        return items;
    }

    /**
     * Returns the change of the stored offsets that takes them past all buffered records, without storing it yet. For a {@link Block}, the last record is
     * enough to find the new offset.
     */
    Partitions.Move moveIn(Partitions partitions) {
        List<SinkRecord> ends = new ArrayList<>();
        for (Part part : parts) {
            List<SinkRecord> records = part.records();
            ends.addAll(part instanceof Block ? List.of(records.get(records.size() - 1)) : records);
        }
        return partitions.movePast(ends, parts.stream().map(Part::records).toList());
    }

    void addKeysTo(KeyChanges keys) {
        for (Part part : parts) {
            if (part instanceof Block block) {
                keys.add(block.records().get(0), block.rows());
            } else {
                keys.add(((Singles) part).items());
            }
        }
    }

    List<SinkRow> rows(NetChanges net) {
        if (model != null) {
            return new ColumnarRows(
                    parts.stream().map(part -> ((Block) part).rows()).toList(),
                    net.ofWrites(model.target().table()));
        }
        List<SinkRow> rows = new ArrayList<>(size);
        for (Part part : parts) {
            if (part instanceof Block block) {
                block.rows().addRowsTo(rows);
            } else {
                rows.addAll(Item.rows(((Singles) part).items()));
            }
        }
        return net.of(rows);
    }
}
