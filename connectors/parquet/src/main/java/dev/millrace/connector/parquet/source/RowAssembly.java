package dev.millrace.connector.parquet.source;

import dev.millrace.connector.parquet.type.LoadedType;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.contract.batch.FieldSetter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.hadoop.metadata.FileMetaData;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.RecordMaterializer;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.ListLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapKeyValueTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Builds the structs of a file's rows. Knows the older forms of lists and maps in Parquet's specification. One thread. */
final class RowAssembly extends RecordMaterializer<Struct> {

    interface ColumnTypes {
        LoadedType of(PrimitiveType column, String path, boolean isOptional);
    }

    /** A field with a value from outside the columns. */
    record Added(String name, Schema schema, Supplier<@Nullable Object> value) {}

    /** A converter, and the schema of the values that it passes to its parent. */
    private record Node(Schema schema, Converter converter) {}

    /** Holds a value while its parent is being built. */
    private static final class Slot implements Consumer<Object> {

        private @Nullable Object value;

        @Override
        public void accept(Object read) {
            value = read;
        }

        @Nullable
        Object take() {
            Object taken = value;
            value = null;
            return taken;
        }
    }

    private static final class Group extends GroupConverter {

        private final List<Converter> children;
        private final Runnable onEnd;

        Group(List<Converter> children, Runnable onEnd) {
            this.children = children;
            this.onEnd = onEnd;
        }

        @Override
        public Converter getConverter(int index) {
            return children.get(index);
        }

        @Override
        public void start() {}

        @Override
        public void end() {
            onEnd.run();
        }
    }

    private final MessageType columns;
    private final ColumnTypes types;
    private final Slot row = new Slot();
    private final Node root;
    private @Nullable ValueException failure;

    /** @param added the fields that the file has no column for */
    RowAssembly(MessageType columns, ColumnTypes types, List<Added> added) {
        this.columns = columns;
        this.types = types;
        root = struct(columns, "", SchemaBuilder.struct(), added, row);
    }

    Schema schema() {
        return root.schema();
    }

    RecordReader<Struct> reader(FileMetaData file, PageReadStore rowGroup) {
        return new ColumnIOFactory(file.getCreatedBy())
                .getColumnIO(columns, file.getSchema())
                .getRecordReader(rowGroup, this);
    }

    /** Returns the reason why the last row is incomplete, once. */
    @Nullable
    ValueException takeFailure() {
        ValueException taken = failure;
        failure = null;
        return taken;
    }

    @Override
    public Struct getCurrentRecord() {
        return (Struct) Objects.requireNonNull(row.take());
    }

    @Override
    public GroupConverter getRootConverter() {
        return root.converter().asGroupConverter();
    }

    /** Returns the node for one value of a type, also of a repeated one. */
    private Node value(Type type, String prefix, Consumer<Object> parent) {
        return value(type, prefix, type.isRepetition(Type.Repetition.OPTIONAL), parent);
    }

    private Node value(Type type, String prefix, boolean isOptional, Consumer<Object> parent) {
        String path = prefix + type.getName();
        if (type.isPrimitive()) {
            LoadedType loaded = types.of(type.asPrimitiveType(), path, isOptional);
            return new Node(
                    loaded.schema(),
                    new ScalarConverter(type.asPrimitiveType(), loaded, parent, cause -> failure = cause.in(path)));
        }
        GroupType group = type.asGroupType();
        LogicalTypeAnnotation annotation = group.getLogicalTypeAnnotation();
        boolean isMap =
                annotation instanceof MapLogicalTypeAnnotation || annotation instanceof MapKeyValueTypeAnnotation;
        boolean hasEntries = group.getFieldCount() == 1 && group.getType(0).isRepetition(Type.Repetition.REPEATED);
        if (hasEntries && isMap && fieldCount(group.getType(0)) == 2) {
            return map(group.getType(0).asGroupType(), path + ".", isOptional, parent);
        }
        if (hasEntries && (isMap || annotation instanceof ListLogicalTypeAnnotation)) {
            return list(group, path + ".", isOptional, parent);
        }
        return struct(group, path + ".", optional(ConnectTypes.nestedStruct(path), isOptional), List.of(), parent);
    }

    /** All fields are optional, since other files of the topic may lack them. */
    private Node struct(
            GroupType group, String prefix, SchemaBuilder builder, List<Added> added, Consumer<Object> parent) {
        List<Converter> children = new ArrayList<>();
        List<Supplier<@Nullable Object>> values = new ArrayList<>();
        for (Type field : group.getFields()) {
            boolean isList = field.isRepetition(Type.Repetition.REPEATED);
            Slot slot = new Slot();
            List<@Nullable Object> elements = new ArrayList<>();
            Node node = value(field, prefix, !isList, isList ? elements::add : slot);
            builder.field(
                    field.getName(),
                    isList ? SchemaBuilder.array(node.schema()).optional().build() : node.schema());
            children.add(node.converter());
            values.add(isList ? () -> take(elements) : slot::take);
        }
        for (Added extra : added) {
            if (builder.fields().stream().noneMatch(field -> field.name().equalsIgnoreCase(extra.name()))) {
                builder.field(extra.name(), extra.schema());
                values.add(extra.value());
            }
        }
        Schema schema = builder.build();
        FieldSetter[] setters = FieldSetter.of(schema.fields());
        return new Node(schema, new Group(children, () -> {
            Struct struct = new Struct(schema);
            for (int i = 0; i < setters.length; i++) {
                setters[i].setUnchecked(struct, values.get(i).get());
            }
            parent.accept(struct);
        }));
    }

    private Node list(GroupType list, String prefix, boolean isOptional, Consumer<Object> parent) {
        Type repeated = list.getType(0);
        List<@Nullable Object> elements = new ArrayList<>();
        Node entry;
        if (isElement(repeated, list.getName())) {
            entry = value(repeated, prefix, elements::add);
        } else {
            Slot slot = new Slot();
            Node element = value(repeated.asGroupType().getType(0), prefix + repeated.getName() + ".", slot);
            entry = new Node(
                    element.schema(), new Group(List.of(element.converter()), () -> elements.add(slot.take())));
        }
        return new Node(
                optional(SchemaBuilder.array(entry.schema()), isOptional).build(),
                new Group(List.of(entry.converter()), () -> parent.accept(take(elements))));
    }

    private static boolean isElement(Type repeated, String listName) {
        return fieldCount(repeated) != 1
                || repeated.asGroupType().getType(0).isRepetition(Type.Repetition.REPEATED)
                || repeated.getName().equals("array")
                || repeated.getName().equals(listName + "_tuple");
    }

    private Node map(GroupType entry, String prefix, boolean isOptional, Consumer<Object> parent) {
        Slot key = new Slot();
        Slot value = new Slot();
        Node keys = value(entry.getType(0), prefix + entry.getName() + ".", key);
        Node values = value(entry.getType(1), prefix + entry.getName() + ".", value);
        Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
        Converter entryConverter =
                new Group(List.of(keys.converter(), values.converter()), () -> entries.put(key.take(), value.take()));
        return new Node(
                optional(SchemaBuilder.map(keys.schema(), values.schema()), isOptional)
                        .build(),
                new Group(List.of(entryConverter), () -> {
                    parent.accept(new LinkedHashMap<>(entries));
                    entries.clear();
                }));
    }

    private static List<@Nullable Object> take(List<@Nullable Object> elements) {
        List<@Nullable Object> taken = new ArrayList<>(elements);
        elements.clear();
        return taken;
    }

    private static int fieldCount(Type type) {
        return type.isPrimitive() ? 0 : type.asGroupType().getFieldCount();
    }

    private static SchemaBuilder optional(SchemaBuilder schema, boolean isOptional) {
        return isOptional ? schema.optional() : schema;
    }
}
