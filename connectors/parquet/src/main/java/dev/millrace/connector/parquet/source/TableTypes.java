package dev.millrace.connector.parquet.source;

import dev.millrace.connector.storage.source.format.KeyShape;
import dev.millrace.connector.storage.source.format.OffsetText;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.Printable;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.connect.WiderTypes;
import dev.millrace.rows.type.LogicalType;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the columns of a source's records: those of all files so far, each with its widest type. One thread at a time. */
final class TableTypes {
    private static final Logger LOG = LoggerFactory.getLogger(TableTypes.class);

    private static final String TYPES = "types";

    /** Is false in the offsets of a topic that began with plain numbers for durations and periods. Older offsets lack it. */
    private static final String HAS_UNITS = "units";

    private final KeyShape key;
    private final @Nullable String timestampField;
    private final Consumer<String> warnings;
    private final Set<String> warned = new HashSet<>();
    private boolean keepsPlainNumbers;

    /** With marks. */
    private Schema widest = SchemaBuilder.struct().build();

    private @Nullable RecordShape shape;
    private @Nullable Map<String, Object> formatState;

    /** @param warns false for a look at one file, whose reading warns later */
    TableTypes(KeyShape key, @Nullable String timestampField, boolean warns) {
        this.key = key;
        this.timestampField = timestampField;
        this.warnings = warns ? LOG::warn : LOG::debug;
    }

    void restore(Map<String, Object> stored) {
        keepsPlainNumbers |= !Boolean.TRUE.equals(stored.get(HAS_UNITS));
        if (stored.get(TYPES) instanceof String text) {
            OffsetText.unpack(text, types -> widen(TableDescription.parse(types).columns()));
        }
    }

    ColumnHints hints(Location file, ParquetMetadata footer) {
        return new ColumnHints(footer, keepsPlainNumbers, problem -> warnOnce(problem, file));
    }

    /** @param columns with marks */
    void add(Location file, Schema columns) {
        for (Field field : columns.fields()) {
            Field known = widest.field(field.name());
            if (ConnectTypes.logicalType(field.schema()) == LogicalType.NANO_DURATION) {
                warnOnce(
                        "Column '" + field.name()
                                + "' has durations finer than microseconds, so a database gets counts of nanoseconds, unlike any rows of an earlier run",
                        file);
            }
            if (known != null && WiderTypes.losesKind(known.schema(), field.schema())) {
                warnOnce(
                        "Column '" + field.name()
                                + "' is text, or has text within, since its type differs from file to file",
                        file);
            }
        }
        widen(columns);
    }

    private void widen(Schema columns) {
        Schema wider = WiderTypes.of(widest, columns);
        if (!wider.equals(widest)) {
            widest = wider;
            shape = null;
            formatState = null;
        }
    }

    private void warnOnce(String problem, Location file) {
        if (warned.add(problem)) {
            warnings.accept(Printable.line(problem) + " (first in " + file + ")");
        }
    }

    List<String> untyped() {
        return widest.fields().stream()
                .filter(field -> WiderTypes.Mark.NO_VALUES.isOn(field.schema()))
                .map(Field::name)
                .toList();
    }

    boolean isEmpty() {
        return widest.fields().isEmpty();
    }

    /** @throws ConnectException naming the file, when the fields for key and time are missing */
    RecordShape shape(Location file) {
        if (shape == null) {
            try {
                shape = new RecordShape(WiderTypes.withoutMarks(widest), key, timestampField);
            } catch (IllegalArgumentException e) {
                throw new ConnectException(file + ": " + Printable.line(String.valueOf(e.getMessage())), e);
            }
        }
        return shape;
    }

    Map<String, Object> formatState() {
        if (formatState == null) {
            formatState = Map.of(
                    TYPES,
                    OffsetText.packed(new TableDescription(widest, List.of()).text()),
                    HAS_UNITS,
                    !keepsPlainNumbers);
        }
        return formatState;
    }
}
