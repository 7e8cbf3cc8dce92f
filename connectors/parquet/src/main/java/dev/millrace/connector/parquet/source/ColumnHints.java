package dev.millrace.connector.parquet.source;

import dev.millrace.connector.parquet.type.LoadedType;
import dev.millrace.connector.parquet.type.ScalarTypes;
import dev.millrace.connector.parquet.type.StoredType;
import dev.millrace.connector.parquet.type.TimeTypes;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.WiderTypes.Mark;
import dev.millrace.rows.infer.NumberTraits;
import dev.millrace.rows.infer.Traits;
import dev.millrace.rows.type.LogicalType;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.schema.LogicalTypeAnnotation.UnknownLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/** Chooses the types of columns, and the values of folders, with the help of a file's footer. */
final class ColumnHints {
    /** These versions name the folder of null {@code NULL}. */
    private static final Pattern OLDER_DUCKDB = Pattern.compile("DuckDB(?! version v(1\\.([5-9]|\\d\\d)|[2-9])).*");

    private final String writer;
    private final Map<String, String> entries;
    private final long rows;
    private final boolean keepsPlainNumbers;
    private final Consumer<String> warnings;
    private final SparkCalendar calendar;
    private final Map<String, ArrowTypes.Count> counts = new HashMap<>();
    private final Set<String> withInfinity = new HashSet<>();
    private final Set<String> withValues = new HashSet<>();
    private final Set<String> withLargeNumbers = new HashSet<>();

    /** As nanoseconds, their least or greatest number has a part of a microsecond. */
    private final Set<String> withLastDigits = new HashSet<>();

    /** @param keepsPlainNumbers whether durations, periods and columns without a type are the numbers that they are stored as */
    ColumnHints(ParquetMetadata footer, boolean keepsPlainNumbers, Consumer<String> warnings) {
        this.writer = String.valueOf(footer.getFileMetaData().getCreatedBy());
        this.entries = footer.getFileMetaData().getKeyValueMetaData();
        this.rows = footer.getBlocks().stream()
                .mapToLong(BlockMetaData::getRowCount)
                .sum();
        this.keepsPlainNumbers = keepsPlainNumbers;
        this.warnings = warnings;
        this.calendar = new SparkCalendar(entries);
        footer.getBlocks().forEach(group -> group.getColumns().forEach(this::addStatistics));
        addCounts(footer.getFileMetaData().getSchema().getPaths());
    }

    private void addStatistics(ColumnChunkMetaData column) {
        String path = column.getPath().toDotString();
        Statistics<?> range = column.getStatistics();
        if (column.getValueCount() == (range == null ? 0 : Math.max(0, range.getNumNulls()))) {
            return;
        }
        withValues.add(path);
        List<Object> ends = range != null && range.hasNonNullValue()
                ? List.of(range.genericGetMin(), range.genericGetMax())
                : List.of();
        if (ends.stream().anyMatch(TimeTypes::isInfinite)) {
            withInfinity.add(path);
        }
        if (ends.stream()
                .anyMatch(end ->
                        end instanceof Long number && Traits.hasAny(NumberTraits.of(number), Traits.BEYOND_FLOAT64))) {
            withLargeNumbers.add(path);
        }
        if (ends.stream()
                .anyMatch(end -> end instanceof Long number && number % TimeUnit.MICROSECONDS.toNanos(1) != 0)) {
            withLastDigits.add(path);
        }
    }

    private void addCounts(List<String[]> paths) {
        String entry = entries.get(ArrowTypes.ENTRY);
        try {
            List<ArrowTypes.@Nullable Count> leaves = entry == null ? List.of() : ArrowTypes.of(entry);
            // A program that changes the columns may copy the entry.
            for (int i = 0; leaves.size() == paths.size() && i < paths.size(); i++) {
                ArrowTypes.Count count = leaves.get(i);
                if (count != null) {
                    counts.put(String.join(".", paths.get(i)), count);
                }
            }
        } catch (IllegalArgumentException e) {
            warnings.accept("The footer's entry " + ArrowTypes.ENTRY
                    + " is damaged, so durations and periods are plain numbers");
        }
    }

    /** Returns a folder's value as the file's writer has meant it. */
    @Nullable
    String folderValue(@Nullable String text) {
        return "NULL".equals(text) && OLDER_DUCKDB.matcher(writer).matches() ? null : text;
    }

    /** Returns the index that is in no column; null without one. */
    @Nullable
    PandasIndex index() {
        String entry = entries.get(PandasIndex.ENTRY);
        try {
            PandasIndex index = entry == null ? null : PandasIndex.of(entry);
            if (index == null || index.fits(rows)) {
                return index;
            }
            warnings.accept("The index '" + index.name()
                    + "' of pandas is left out, as its range does not fit the rows; write it with index=True");
        } catch (ValueException e) {
            warnings.accept(
                    "The footer's entry " + PandasIndex.ENTRY + " " + e.reason() + ", so an index in it is left out");
        }
        return null;
    }

    LoadedType typeOf(PrimitiveType column, String path, boolean isOptional) {
        return isUntyped(column) && !keepsPlainNumbers
                ? LoadedType.of(SchemaBuilder.string(), true, Object::toString)
                : calendar.adapt(column, ownType(column, path, isOptional));
    }

    /** Returns a column's type with the {@link Mark} that its statistics show. */
    LoadedType markedTypeOf(PrimitiveType column, String path, boolean isOptional) {
        LoadedType type = typeOf(column, path, isOptional);
        if (isUntyped(column) || !withValues.contains(path)) {
            return new LoadedType(Mark.NO_VALUES.on(type.schema()), type.toConnect());
        }
        return withLargeNumbers.contains(path) && type.schema().name() == null
                ? new LoadedType(Mark.LARGE.on(type.schema()), type.toConnect())
                : type;
    }

    private static boolean isUntyped(PrimitiveType column) {
        return column.getLogicalTypeAnnotation() instanceof UnknownLogicalTypeAnnotation;
    }

    private LoadedType ownType(PrimitiveType column, String path, boolean isOptional) {
        ArrowTypes.Count count = column.getPrimitiveTypeName() == PrimitiveTypeName.INT64 ? counts.get(path) : null;
        LoadedType counted = count == null || keepsPlainNumbers ? null : counted(count, path, isOptional);
        if (counted != null) {
            return counted;
        }
        if (count != null) {
            warnings.accept("Column '" + path + "' has durations or periods as plain numbers, "
                    + (keepsPlainNumbers
                            ? "as in its earlier rows; to convert them, read all again into a new table (in a run or copy, with --fresh)"
                            : "since their frequency is unknown; write them as text"));
        }
        LogicalType hint = StoredType.hintIn(entries, path);
        return ScalarTypes.loaded(column, isOptional, hint, withInfinity.contains(path));
    }

    /** pandas counts nanoseconds whatever its values are, and databases have no duration for them. So the statistics decide. */
    private LoadedType durations(TimeUnit unit, String path, boolean isOptional) {
        boolean keepsNanos = unit == TimeUnit.NANOSECONDS && withLastDigits.contains(path);
        return LoadedType.ofJava(
                ConnectTypes.builder(keepsNanos ? LogicalType.NANO_DURATION : LogicalType.MICRO_DURATION),
                isOptional,
                value -> {
                    Duration whole = Duration.of((Long) value, unit.toChronoUnit());
                    Duration kept = keepsNanos ? whole : whole.truncatedTo(ChronoUnit.MICROS);
                    if (!kept.equals(whole)) {
                        warnings.accept(
                                "Column '" + path
                                        + "' has durations with a part of a microsecond, which is cut; to keep it, write them as text");
                    }
                    return kept;
                });
    }

    private @Nullable LoadedType counted(ArrowTypes.Count count, String path, boolean isOptional) {
        if (count instanceof ArrowTypes.Duration duration) {
            return durations(duration.unit(), path, isOptional);
        }
        LongFunction<String> periods = PandasPeriods.of(((ArrowTypes.Period) count).frequency());
        return periods == null
                ? null
                : LoadedType.of(SchemaBuilder.string(), isOptional, value -> {
                    try {
                        return periods.apply((Long) value);
                    } catch (DateTimeException | ArithmeticException e) {
                        throw new ValueException("is beyond the range of dates");
                    }
                });
    }
}
