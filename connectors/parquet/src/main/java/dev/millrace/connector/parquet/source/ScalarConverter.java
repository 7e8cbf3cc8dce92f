package dev.millrace.connector.parquet.source;

import dev.millrace.connector.parquet.type.LoadedType;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Conversion;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.connect.data.Schema;
import org.apache.parquet.column.Dictionary;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.schema.PrimitiveType;
import org.jspecify.annotations.Nullable;

/** Converts the values of one column. A failure must not interrupt Parquet's reader, so it is passed on like a value. */
final class ScalarConverter extends PrimitiveConverter {

    private final Conversion conversion;
    private final boolean isText;
    private final Consumer<Object> parent;
    private final Consumer<ValueException> failures;
    private @Nullable Dictionary dictionary;
    private @Nullable Object[] converted = new Object[0];

    ScalarConverter(PrimitiveType column, LoadedType type, Consumer<Object> parent, Consumer<ValueException> failures) {
        this.conversion = type.toConnect();
        this.isText = column.getPrimitiveTypeName() == PrimitiveType.PrimitiveTypeName.BINARY
                && type.schema().type() == Schema.Type.STRING;
        this.parent = parent;
        this.failures = failures;
    }

    private @Nullable Object add(Object raw) {
        try {
            Object value = conversion.apply(raw);
            parent.accept(value);
            return value;
        } catch (ValueException e) {
            failures.accept(e);
            return null;
        }
    }

    /** Records can share text, which never changes. */
    @Override
    public boolean hasDictionarySupport() {
        return isText;
    }

    @Override
    public void setDictionary(Dictionary ofChunk) {
        dictionary = ofChunk;
        converted = new Object[ofChunk.getMaxId() + 1];
    }

    @Override
    public void addValueFromDictionary(int id) {
        Object known = converted[id];
        if (known == null) {
            converted[id] = add(Objects.requireNonNull(dictionary).decodeToBinary(id));
        } else {
            parent.accept(known);
        }
    }

    @Override
    public void addBinary(Binary value) {
        add(value);
    }

    @Override
    public void addBoolean(boolean value) {
        add(value);
    }

    @Override
    public void addInt(int value) {
        add(value);
    }

    @Override
    public void addLong(long value) {
        add(value);
    }

    @Override
    public void addFloat(float value) {
        add(value);
    }

    @Override
    public void addDouble(double value) {
        add(value);
    }
}
