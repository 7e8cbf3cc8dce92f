package dev.millrace.connector.parquet.sink;

import dev.millrace.connector.parquet.type.DecimalTypes;
import dev.millrace.connector.storage.sink.FileLayout;
import dev.millrace.connector.storage.sink.RowEncoder;
import dev.millrace.connector.storage.sink.SinkConfig;
import dev.millrace.connector.storage.sink.SinkFormat;
import dev.millrace.connector.storage.sink.SinkSettings;
import dev.millrace.connector.storage.sink.row.RecordColumns;
import dev.millrace.connector.storage.sink.row.RecordFields;
import dev.millrace.connector.storage.sink.row.RowBuffer;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.connect.Widening;
import dev.millrace.rows.connect.WiderTypes;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.rows.value.Conversion;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.jspecify.annotations.Nullable;

/** Writes Parquet files. A record with other fields, or with a type that its column lacks room for, begins another file. */
public final class ParquetSinkFormat implements SinkFormat {

    private static final String CODEC = "parquet.codec";
    private static final String ROW_GROUP_BYTES = "parquet.block.size";
    private static final String DECIMAL_SCALE = "parquet.decimal.scale";
    private static final String DECIMAL_FORMAT = "parquet.decimal.format";

    public static final ConfigDef DEFINITION = SinkSettings.definition(".parquet")
            .define(
                    CODEC,
                    ConfigDef.Type.STRING,
                    "snappy",
                    ConfigDef.CaseInsensitiveValidString.in("none", "snappy", "gzip", "zstd"),
                    Importance.MEDIUM,
                    "The compression of pages: none, snappy, gzip or zstd.")
            .define(
                    SinkSettings.FOLDER_FIELDS_IN_FILES,
                    ConfigDef.Type.BOOLEAN,
                    true,
                    Importance.MEDIUM,
                    "Whether the files also have the fields of partition.field.name. pandas reads the folder only without them.")
            .define(
                    ROW_GROUP_BYTES,
                    ConfigDef.Type.INT,
                    16 << 20,
                    ConfigDef.Range.between(1 << 10, 1 << 29),
                    Importance.LOW,
                    "The size of a row group in bytes. Writing one takes up to three times as much memory. Row groups end earlier while those of all open files take over an eighth of the heap.")
            .define(
                    DECIMAL_SCALE,
                    ConfigDef.Type.INT,
                    18,
                    ConfigDef.Range.between(0, DecimalTypes.PRECISION_MAX),
                    Importance.LOW,
                    "The digits after the point, of 38, for decimals without a fixed scale.")
            .define(
                    DECIMAL_FORMAT,
                    ConfigDef.Type.STRING,
                    "decimal",
                    ConfigDef.ValidString.in("decimal", "string"),
                    Importance.LOW,
                    "The column for decimals without a precision: decimal, or string, which holds any digits.");

    /** The file of a table that has had only tombstones. */
    private static final Schema NO_ROWS =
            SchemaBuilder.struct().field("value", Schema.OPTIONAL_STRING_SCHEMA).build();

    private static final int COLUMN_BYTES = 256;
    private static final int WIDENINGS_MAX = 64;

    private final SinkConfig config;
    private final CompressionCodecName codec;
    private final long rowGroupBytes;
    private final DecimalTypes decimals;
    private final RowBuffer row = new RowBuffer();

    public ParquetSinkFormat(Map<String, String> given) {
        var settings = new AbstractConfig(DEFINITION, given, false);
        String name = settings.getString(CODEC).toUpperCase(Locale.ROOT);
        config = new SinkConfig(settings);
        codec = name.equals("NONE") ? CompressionCodecName.UNCOMPRESSED : CompressionCodecName.valueOf(name);
        rowGroupBytes = settings.getInt(ROW_GROUP_BYTES);
        decimals = new DecimalTypes(
                settings.getInt(DECIMAL_SCALE),
                settings.getString(DECIMAL_FORMAT).equals("string"));
    }

    @Override
    public SinkConfig config() {
        return config;
    }

    @Override
    public RowEncoder newEncoder(boolean isTable) {
        return new Encoder(isTable);
    }

    @Override
    public boolean takesBatches() {
        return true;
    }

    /** A full row group is copied to a buffer, which grows by doubling. */
    @Override
    public long writerBytes() {
        return 3 * rowGroupBytes;
    }

    private ParquetLayout layoutOf(Schema struct, boolean allOptional) {
        return new ParquetLayout(new FileSchema(struct, allOptional, decimals), codec, rowGroupBytes);
    }

    private final class Encoder implements RowEncoder {

        private final boolean isTable;
        private Schema schema = SchemaBuilder.struct().build();
        private boolean isLoose;

        /** The schema of the last row, if its fields are exactly the columns. */
        private @Nullable Schema fitting;

        /** To the schema, by the schemas of records. */
        private final Map<Schema, Conversion> widenings = new HashMap<>();

        private ParquetLayout layout = layoutOf(NO_ROWS, true);

        /** Of a table: the widest type of each field, and the schema that has last added to them. */
        private final Map<String, Schema> widest = new HashMap<>();

        private @Nullable Schema previewed;

        Encoder(boolean isTable) {
            this.isTable = isTable;
        }

        @Override
        public boolean widenFor(SinkRecord record) {
            if (!(record.value() instanceof Struct struct)
                    || !ValueText.isNested(struct)
                    || struct.schema().equals(previewed)) {
                return false;
            }
            previewed = struct.schema();
            boolean hasGrown = false;
            for (Field field : previewed.fields()) {
                Schema before = widest.get(field.name());
                hasGrown |= !widest.merge(field.name(), field.schema(), WiderTypes::of)
                                .equals(before)
                        && schema.field(field.name()) != null;
            }
            if (hasGrown) {
                fitting = null;
                schema = SchemaBuilder.struct().build();
            }
            return hasGrown;
        }

        @Override
        public byte[] encode(SinkRecord record, RecordColumns columns) throws BadRowException {
            try {
                try {
                    encode(record, columns, !isTable);
                } catch (ValueException e) {
                    // A wider type may round a value that its own type holds. A bad value fails again.
                    encode(record, columns, false);
                }
            } catch (ValueException e) {
                throw new BadRowException(e);
            }
            return row.toBytes();
        }

        @Override
        public @Nullable RowBatch encode(SchemaAndRows values) {
            if (isLoose || !values.schema().schema().equals(schema)) {
                return null;
            }
            try {
                return StoredVectors.of(values, layout.schema().columns());
            } catch (ValueException reportedWithItsRecord) {
                return null;
            }
        }

        private void encode(SinkRecord record, RecordColumns columns, boolean widens)
                throws ValueException, BadRowException {
            row.clear();
            if (record.value() instanceof Struct struct && hasLayout(struct, columns)) {
                Column.Group.encodeFields(layout.schema().columns(), struct, row);
            } else if (record.value() instanceof Struct struct && isWhole(struct, columns)) {
                encodeStruct(widens ? widened(struct) : struct);
            } else {
                encodeFields(RecordFields.of(record, columns), widens);
                if (isTable
                        && record.value() instanceof Struct struct
                        && ValueText.isNested(struct)
                        && struct.schema().fields().equals(schema.fields())) {
                    fitting = struct.schema();
                }
            }
        }

        @Override
        public void describe(SinkRecord blank, RecordColumns columns) throws BadRowException {
            if (blank.value() instanceof Struct struct && isWhole(struct, columns)) {
                use(struct.schema(), false, layoutFor(struct.schema(), false));
            } else {
                encode(blank, columns);
            }
        }

        /** Returns whether a struct is a row of the layout as it is, as nearly all are. */
        @SuppressWarnings("ReferenceEquality")
        private boolean hasLayout(Struct struct, RecordColumns columns) {
            return struct.schema() == fitting && columns.haveOnlyValueFields();
        }

        private boolean isWhole(Struct struct, RecordColumns columns) {
            return !isTable
                    && columns.isWholeValue()
                    && ValueText.isNested(struct)
                    && !struct.schema().fields().isEmpty();
        }

        /** A column whose type changes from row to row would otherwise begin a file at each change. */
        private Struct widened(Struct struct) throws ValueException {
            Schema own = struct.schema().schema();
            if (isLoose || own.equals(schema) || !names(own).equals(names(schema))) {
                return struct;
            }
            Conversion widening = widenings.get(own);
            if (widening == null) {
                widening = Widening.of(own, WiderTypes.of(schema, own));
                widenings.put(own, widening);
            }
            return (Struct) widening.apply(struct);
        }

        private static List<String> names(Schema struct) {
            return struct.fields().stream().map(Field::name).toList();
        }

        private void encodeStruct(Struct struct) throws ValueException {
            ParquetLayout needed = layoutFor(struct.schema().schema(), false);
            Column.Group.encodeFields(needed.schema().columns(), struct, row);
            use(struct.schema().schema(), false, needed);
        }

        private void encodeFields(Map<String, SchemaAndValue> fields, boolean widens) throws ValueException {
            for (Map.Entry<String, SchemaAndValue> field : fields.entrySet()) {
                Schema wide = widest.get(field.getKey());
                SchemaAndValue own = field.getValue();
                if (wide != null && own.schema() != null && !wide.equals(own.schema())) {
                    field.setValue(new SchemaAndValue(
                            wide,
                            own.value() == null
                                    ? null
                                    : Widening.of(own.schema(), wide).apply(own.value())));
                }
            }
            Schema extended = LooseColumns.extend(schema, fields, isTable, widens);
            ParquetLayout needed = layoutFor(extended, true);
            for (Field column : extended.fields()) {
                needed.schema()
                        .columns()
                        .get(column.index())
                        .encodeField(LooseColumns.value(column, fields.get(column.name()), widens), row);
            }
            use(extended, true, needed);
        }

        private ParquetLayout layoutFor(Schema struct, boolean loose) {
            return loose == isLoose && struct.equals(schema) ? layout : layoutOf(struct, loose);
        }

        private void use(Schema struct, boolean loose, ParquetLayout needed) {
            if (!struct.equals(schema) || widenings.size() > WIDENINGS_MAX) {
                widenings.clear();
            }
            schema = struct;
            isLoose = loose;
            fitting = loose ? null : struct;
            layout = needed;
        }

        @Override
        public FileLayout layout() {
            return layout;
        }

        @Override
        public long heldBytes() {
            return (long) schema.fields().size() * COLUMN_BYTES;
        }
    }
}
