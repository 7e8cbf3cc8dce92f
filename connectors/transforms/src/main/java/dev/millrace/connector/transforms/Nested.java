package dev.millrace.connector.transforms;

import java.util.Objects;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.transforms.Transformation;
import org.jspecify.annotations.Nullable;

/** Applies another transformation to a nested field, or to each item of an array, as if that were the record's value. */
public final class Nested<R extends ConnectRecord<R>> extends RecordPlugin implements Transformation<R> {

    private static final String PATH = "path";
    private static final String INNER = "transform.";
    private static final String TYPE = INNER + "type";
    private static final int SCHEMAS_MAX = 64;

    /** Output schemas by input schema. Transformations pass null on unchanged, but its schema must change too. */
    private final Cache<Schema, Schema> schemas = new LRUCache<>(SCHEMAS_MAX);

    private @Nullable FieldEdit edit;
    private @Nullable Transformation<R> inner;

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define(
                        PATH,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        parsedBy(Nested::path),
                        ConfigDef.Importance.HIGH,
                        "The field to transform, such as value.customer.address.")
                .define(
                        TYPE,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        parsedBy(this::create),
                        ConfigDef.Importance.HIGH,
                        "The class of a transformation of values. Its settings have the prefix transform.");
    }

    private static RecordPath path(String text) {
        RecordPath path = RecordPath.ofField(text);
        if (!path.isInKeyOrValue()) {
            throw new IllegalArgumentException("'" + text + "' is a header: write value.FIELD or key.FIELD");
        }
        return path;
    }

    @SuppressWarnings("unchecked") // A transformation of one kind of record accepts all kinds.
    private Transformation<R> create(String type) {
        if (type.endsWith("$Key")) {
            throw new IllegalArgumentException(
                    type + " would change nothing: use its $Value form, also for a path in the key");
        }
        try {
            return Class.forName(type, false, Nested.class.getClassLoader())
                    .asSubclass(Transformation.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new IllegalArgumentException(
                    "'" + type
                            + "' is not a transformation of Kafka or of this plugin: write a class such as org.apache.kafka.connect.transforms.Cast$Value",
                    e);
        }
    }

    @Override
    void configure(AbstractConfig config) {
        edit = new FieldEdit(path(config.getString(PATH)));
        inner = create(config.getString(TYPE));
        inner.configure(config.originalsWithPrefix(INNER));
    }

    @Override
    public R apply(R record) {
        return Objects.requireNonNull(edit, "not configured")
                .apply(
                        record,
                        field -> FieldEdit.eachItem(
                                field,
                                item -> item.value() == null
                                        ? absent(record, item.schema())
                                        : transform(record, item)));
    }

    private SchemaAndValue transform(R record, SchemaAndValue data) {
        R result = Objects.requireNonNull(inner).apply(RecordPath.withValue(record, data.schema(), data.value()));
        if (result == null || (data.schema() != null && result.valueSchema() == null)) {
            throw new DataException(
                    "The nested transformation drops its field or the field's schema: use ExpressionFilter or ExpressionMapping instead");
        }
        SchemaAndValue changed = new SchemaAndValue(result.valueSchema(), result.value());
        if (data.schema() != null) {
            changed = data.schema().isOptional() ? FieldAccess.optional(changed) : changed;
            schemas.put(data.schema(), changed.schema());
        }
        return changed;
    }

    private SchemaAndValue absent(R record, @Nullable Schema schema) {
        if (schema == null) {
            return SchemaAndValue.NULL;
        }
        if (schemas.get(schema) == null) {
            try {
                transform(record, new SchemaAndValue(schema, SampleValues.of(schema)));
            } catch (RuntimeException sampleRefused) {
                schemas.put(schema, schema); // The first real value replaces it.
            }
        }
        return new SchemaAndValue(schemas.get(schema), null);
    }

    @Override
    public void close() {
        if (inner != null) {
            inner.close();
        }
    }
}
