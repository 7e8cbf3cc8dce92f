package dev.millrace.connector.parquet.type;

import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Conversion;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;
import org.jspecify.annotations.Nullable;

/**
 * The column for the scalar values of a schema.
 *
 * @param hint the type that Parquet lacks, which the file's footer names for Millrace's source
 * @param toParquet returns a boolean, a number or a {@code byte[]}
 */
public record StoredType(
        PrimitiveTypeName physical,
        @Nullable LogicalTypeAnnotation annotation,
        @Nullable LogicalType hint,
        Conversion toParquet) {

    /** Begins the keys of hints. The column's path follows. */
    public static final String HINT_PREFIX = "millrace.type.";

    /** The length of UUIDs and of long decimals. */
    public static final int FIXED_BYTES = 16;

    StoredType(PrimitiveTypeName physical, @Nullable LogicalTypeAnnotation annotation, Conversion toParquet) {
        this(physical, annotation, null, toParquet);
    }

    /** Returns the hint for a column among the entries of a footer. */
    public static @Nullable LogicalType hintIn(Map<String, String> entries, String path) {
        String name = entries.get(HINT_PREFIX + path);
        return Stream.of(LogicalType.values())
                .filter(type -> type.schemaName().equals(name))
                .findFirst()
                .orElse(null);
    }

    StoredType withHint(@Nullable LogicalType type) {
        return new StoredType(physical, annotation, type, toParquet);
    }

    public Type column(String name, Type.Repetition repetition) {
        return Types.primitive(physical, repetition)
                .length(physical == PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY ? FIXED_BYTES : 0)
                .as(annotation)
                .named(name);
    }
}
