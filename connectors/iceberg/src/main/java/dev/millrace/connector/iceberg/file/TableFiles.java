package dev.millrace.connector.iceberg.file;

import static java.util.Objects.requireNonNull;

import dev.millrace.connector.iceberg.catalog.StagedCommit;
import dev.millrace.connector.iceberg.catalog.StoreIO;
import dev.millrace.connector.parquet.sink.PhysicalLayout;
import dev.millrace.connector.parquet.source.PhysicalRows;
import dev.millrace.connector.storage.source.file.FileBytes;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.value.Conversion;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.MetricsConfig;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.io.DeleteSchemaUtil;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.parquet.ParquetSchemaUtil;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.util.PropertyUtil;
import org.apache.kafka.connect.data.Struct;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/** Names, reads and stores the Parquet files of a table. One thread. */
public final class TableFiles {

    /** Takes the rows of a file. */
    public interface Rows {
        void accept(int position, @Nullable Object[] row) throws IOException, ValueException;
    }

    /** Smaller than Iceberg's default, since merging files holds up the sink. */
    private static final long TARGET_BYTES = 128 << 20;

    private static final int ROW_GROUP_BYTES = 16 << 20;

    private final Supplier<BaseTable> table;

    /** @param table returns a recent version, whose credentials are valid */
    public TableFiles(Supplier<BaseTable> table) {
        this.table = table;
    }

    public long targetBytes() {
        return PropertyUtil.propertyAsLong(
                table.get().properties(), TableProperties.WRITE_TARGET_FILE_SIZE_BYTES, TARGET_BYTES);
    }

    public FileLayout dataLayout(Schema schema) {
        return layout(schema, MetricsConfig.from(table.get().properties(), schema, SortOrder.unsorted()));
    }

    /** Readers find the data file of position deletes by the whole path in their statistics. */
    public FileLayout deleteLayout() {
        return layout(DeleteSchemaUtil.pathPosSchema(), MetricsConfig.forPositionDelete());
    }

    private FileLayout layout(Schema schema, MetricsConfig metrics) {
        CompressionCodecName codec = switch (table.get()
                .properties()
                .getOrDefault(TableProperties.PARQUET_COMPRESSION, "")
                .toLowerCase(Locale.ROOT)) {
            case "uncompressed" -> CompressionCodecName.UNCOMPRESSED;
            case "snappy" -> CompressionCodecName.SNAPPY;
            case "gzip" -> CompressionCodecName.GZIP;
            default -> CompressionCodecName.ZSTD;
        };
        return new FileLayout(
                schema,
                new PhysicalLayout(ParquetSchemaUtil.convert(schema, "table"), codec, ROW_GROUP_BYTES),
                metrics);
    }

    /** The manifests have each file's partition, so no value of a row becomes a part of a path. */
    String newUrl() {
        return table.get()
                .locationProvider()
                .newDataLocation(StagedCommit.filePrefix(table.get()) + UUID.randomUUID() + ".parquet");
    }

    public Location locate(String url) {
        return ((StoreIO) table.get().io()).locate(url);
    }

    /**
     * Reads some columns of a file that any engine has written.
     *
     * @param former see {@link dev.millrace.connector.iceberg.type.Columns#former}
     */
    public void read(
            ContentFile<?> file,
            List<NestedField> fields,
            Map<Integer, NestedField> former,
            IntPredicate positions,
            Rows rows)
            throws IOException {
        if (file.format() != FileFormat.PARQUET || file.content() == FileContent.EQUALITY_DELETES) {
            throw unreadable(file, file.format() == FileFormat.PARQUET ? "has equality deletes" : "is no Parquet");
        }
        Set<Integer> ids = Stream.concat(fields.stream(), former.values().stream())
                .map(NestedField::fieldId)
                .collect(Collectors.toSet());
        try (FileBytes bytes = FileBytes.open(locate(file.location()))) {
            var stored = new PhysicalRows(
                    bytes,
                    column -> column.getId() == null
                            || ids.contains(column.getId().intValue()));
            Conversion load = StoredValues.rowLoader(fields, withIds(stored, file), former, partitionValues(file));
            for (int position = 0; position < file.recordCount(); position++) {
                Struct row = requireNonNull(stored.next(), "a file has fewer rows than its manifest says");
                if (positions.test(position)) {
                    rows.accept(position, (Object[]) load.apply(row));
                }
            }
        } catch (PhysicalRows.DamagedException e) {
            throw unreadable(
                    file,
                    "is damaged, or has an unknown compression (" + Printable.line(String.valueOf(e.getCause())) + ")");
        } catch (ValueException e) {
            if (!former.isEmpty()) {
                throw new UnfitRowsException(e.getMessage());
            }
            throw Code.TABLE_MISMATCH.error(
                    "a stored row of {} does not fit its columns, as {}; write the table again",
                    table.get().name(),
                    e);
        }
    }

    /** An imported file has no field ids, and its table maps the names to them. */
    private MessageType withIds(PhysicalRows stored, ContentFile<?> file) {
        if (ParquetSchemaUtil.hasIds(stored.footer().getSchema())) {
            return stored.columns();
        }
        String mapping = table.get().properties().get(TableProperties.DEFAULT_NAME_MAPPING);
        if (mapping == null) {
            throw unreadable(file, "has no field ids");
        }
        return ParquetSchemaUtil.applyNameMapping(stored.columns(), NameMappingParser.fromJson(mapping));
    }

    /** Returns the values that a file's partition gives its columns, by their ids. A file from Hive lacks those columns. */
    private Map<Integer, @Nullable Object> partitionValues(ContentFile<?> file) {
        Map<Integer, @Nullable Object> values = new HashMap<>();
        PartitionSpec spec = requireNonNull(table.get().specs().get(file.specId()));
        for (int i = 0; i < spec.fields().size(); i++) {
            if (spec.fields().get(i).transform().isIdentity()) {
                Object value = file.partition().get(i, Object.class);
                values.put(
                        spec.fields().get(i).sourceId(), value instanceof CharSequence text ? text.toString() : value);
            }
        }
        return values;
    }

    private static RuntimeException unreadable(ContentFile<?> file, String reason) {
        return Code.TABLE_MISMATCH.error(
                "{} {}, so Millrace can't read it; let another engine rewrite it as Parquet with zstd",
                file.location(),
                reason);
    }
}
