package dev.millrace.rows.avro;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Numbers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.EncoderFactory;

/** Answers the questions about Avro schemas that readers and writers share. */
public final class AvroTypes {

    private AvroTypes() {}

    /** Returns the branches of a union, or else the type itself. */
    public static List<Schema> branches(Schema type) {
        return type.isUnion() ? type.getTypes() : List.of(type);
    }

    /** Returns the branches that the field has in records of this version. */
    public static List<Schema> usedBranches(Schema.Field field) {
        return usedBranches(field.schema(), field);
    }

    /** Returns the branches of a type that its field or array uses in this version. */
    public static List<Schema> usedBranches(Schema type, JsonProperties holder) {
        List<Schema> branches = branches(type);
        return holder.getObjectProp(Props.USED_BRANCHES) instanceof List<?> used
                ? branches.stream()
                        .filter(branch -> used.contains(branch.getFullName()))
                        .toList()
                : branches;
    }

    /** Returns the branches that are not null. */
    public static List<Schema> members(List<Schema> branches) {
        return branches.stream()
                .filter(branch -> branch.getType() != Schema.Type.NULL)
                .toList();
    }

    /** Returns the first branch that is not null, or else the type itself. */
    public static Schema withoutNull(Schema type) {
        return members(branches(type)).stream().findFirst().orElse(type);
    }

    /** Returns a new type for a carrier without parts. */
    public static Schema create(ValueType carrier) {
        return Schema.create(
                switch (carrier) {
                    case INT8, INT16, INT32 -> Schema.Type.INT;
                    case INT64 -> Schema.Type.LONG;
                    case FLOAT32 -> Schema.Type.FLOAT;
                    case FLOAT64 -> Schema.Type.DOUBLE;
                    default -> Schema.Type.valueOf(carrier.name());
                });
    }

    /** Returns the position of null among branches, or -1. */
    public static int nullIndex(List<Schema> branches) {
        return branches.stream().map(Schema::getType).toList().indexOf(Schema.Type.NULL);
    }

    /** Returns the name that a field has in Connect. */
    public static String connectName(Schema.Field field) {
        return Objects.requireNonNullElse(field.getProp(Props.FIELD_NAME), field.name());
    }

    /** Returns whether a type is an array that stands for a map with other keys than text. */
    public static boolean isEntryList(Schema type) {
        if (!hasEntries(type)) {
            return false;
        }
        Schema entry = type.getElementType();
        boolean hasEntryName = entry.getFullName().equals(Props.NAMESPACE + "." + Props.MAP_ENTRY)
                && entry.getProp(Props.NAME) == null;
        return hasEntryName || Props.MAP_ENTRY.equals(entry.getProp(Props.INTERNAL_TYPE));
    }

    /** Returns whether a type is an array of records with a key and a value, whatever their name. */
    public static boolean hasEntries(Schema type) {
        return type.getType() == Schema.Type.ARRAY
                && type.getElementType().getType() == Schema.Type.RECORD
                && type.getElementType().getFields().stream()
                        .map(Schema.Field::name)
                        .toList()
                        .equals(List.of(Props.KEY, Props.VALUE));
    }

    /** Returns a whole number among a decimal's properties. Some writers put it in quotes. */
    public static int number(Schema type, String property, int fallback) throws ValueException {
        Object given = type.getObjectProp(property);
        try {
            return given == null ? fallback : Numbers.toInt32(given);
        } catch (ValueException e) {
            throw new ValueException("is a decimal without a whole number in its schema's property " + property);
        }
    }

    /** Returns the default of a field in the binary encoding. */
    public static byte[] encodedDefault(Schema.Field field) throws ValueException {
        try {
            // Avro's fast reader would create the class that a property java-class names.
            GenericData model = new GenericData().setFastReaderEnabled(false);
            var bytes = new ByteArrayOutputStream();
            new GenericDatumWriter<>(field.schema())
                    .write(model.getDefaultValue(field), EncoderFactory.get().directBinaryEncoder(bytes, null));
            return bytes.toByteArray();
        } catch (IOException | RuntimeException e) {
            throw new ValueException("has a default that does not fit its type");
        }
    }

    /** Returns the position of null in a union with one other type; -1 for any other type. */
    public static int nullIndexOfOptional(Schema type) {
        return type.isUnion() && type.getTypes().size() == 2 ? nullIndex(type.getTypes()) : -1;
    }
}
