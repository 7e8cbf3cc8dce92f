package dev.millrace.schemas.converter.write;

import dev.millrace.rows.avro.AvroTypes;
import dev.millrace.rows.avro.Props;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/**
 * Extends a schema so that it reads the records of an older one. A new field without a default gets null, and a field of
 * another type gets the older types, as further branches of a union. The field names the branches that its own records use, so
 * they are read with the Connect schema that they were written with. The elements of an array are extended in the same way.
 */
public final class Widening {

    private final Map<String, Schema> ownTypes = new HashMap<>();
    private final Map<String, Schema> olderTypes = new HashMap<>();
    private final Map<String, Schema> widenedRecords = new HashMap<>();
    private final List<String> mixedFields = new ArrayList<>();
    private final Schema schema;

    public Widening(Schema own, Schema older) {
        collectNamed(own, ownTypes);
        collectNamed(older, olderTypes);
        schema = widen(own);
    }

    /** Returns the extended schema. It equals the own one if nothing could be added. */
    public Schema schema() {
        return schema;
    }

    /** Returns the names of the fields that got another type than null. */
    public List<String> mixedFields() {
        return List.copyOf(mixedFields);
    }

    private Schema widen(Schema type) {
        return switch (type.getType()) {
            case RECORD -> record(type);
            case ARRAY -> withProperties(Schema.createArray(widen(type.getElementType())), type);
            case MAP -> withProperties(Schema.createMap(widen(type.getValueType())), type);
            case UNION ->
                Schema.createUnion(type.getTypes().stream().map(this::widen).toList());
            default -> type;
        };
    }

    private Schema record(Schema own) {
        Schema known = widenedRecords.get(own.getFullName());
        if (known != null) {
            return known;
        }
        Schema record = withProperties(Schema.createRecord(own.getFullName(), own.getDoc(), null, false), own);
        widenedRecords.put(own.getFullName(), record);
        Schema older = olderTypes.get(own.getFullName());
        List<Schema.Field> fields = new ArrayList<>();
        for (Schema.Field field : own.getFields()) {
            Schema.Field copy = new Schema.Field(field, widen(field.schema()));
            fields.add(older != null && older.getType() == Schema.Type.RECORD ? field(copy, older) : copy);
        }
        record.setFields(fields);
        return record;
    }

    private Schema.Field field(Schema.Field given, Schema olderRecord) {
        Schema.Field older = olderRecord.getField(given.name());
        Schema.Field own = older == null
                ? given
                : new Schema.Field(given, withOlderElements(given.schema(), older.schema(), given));
        if (older == null ? own.hasDefaultValue() : reads(own.schema(), older.schema())) {
            return own;
        }
        List<Schema> branches = new ArrayList<>(AvroTypes.branches(own.schema()));
        List<String> used = branches.stream().map(Schema::getFullName).toList();
        List<Schema> added =
                older == null ? List.of(Schema.create(Schema.Type.NULL)) : otherBranches(older.schema(), used);
        if (added.isEmpty()) {
            return own;
        }
        if (added.stream().anyMatch(branch -> branch.getType() != Schema.Type.NULL)) {
            mixedFields.add(AvroTypes.connectName(own));
        }
        branches.addAll(added);
        int nullIndex = AvroTypes.nullIndex(branches);
        Schema.Field field;
        if (own.hasDefaultValue() || nullIndex < 0) {
            field = new Schema.Field(own, Schema.createUnion(branches));
        } else {
            branches.add(0, branches.remove(nullIndex));
            field = new Schema.Field(own.name(), Schema.createUnion(branches), own.doc(), JsonProperties.NULL_VALUE);
            field.addAllProps(own);
        }
        field.addProp(Props.USED_BRANCHES, used);
        return field;
    }

    /** A union has one array at most, so that array must read the older one's elements. */
    private Schema withOlderElements(Schema own, Schema older, Schema.Field field) {
        if (own.isUnion()) {
            return Schema.createUnion(own.getTypes().stream()
                    .map(branch -> withOlderElements(branch, older, field))
                    .toList());
        }
        Optional<Schema> olderArray = AvroTypes.branches(older).stream()
                .filter(branch -> branch.getType() == Schema.Type.ARRAY)
                .findFirst();
        if (own.getType() != Schema.Type.ARRAY
                || AvroTypes.isEntryList(own)
                || olderArray.isEmpty()
                || reads(own, olderArray.get())) {
            return own;
        }
        Schema olderElements = olderArray.get().getElementType();
        List<Schema> branches =
                new ArrayList<>(AvroTypes.branches(withOlderElements(own.getElementType(), olderElements, field)));
        List<String> used = branches.stream().map(Schema::getFullName).toList();
        if (branches.addAll(otherBranches(olderElements, used))) {
            mixedFields.add(AvroTypes.connectName(field));
        }
        Schema array = withProperties(Schema.createArray(Schema.createUnion(branches)), own);
        array.addProp(Props.USED_BRANCHES, used);
        return array;
    }

    private List<Schema> otherBranches(Schema older, List<String> used) {
        return AvroTypes.branches(older).stream()
                .filter(branch -> !used.contains(branch.getFullName()) && hasFreeNames(branch))
                .toList();
    }

    /** Another field may have the same named type, such as a decimal with a variable scale. */
    private boolean hasFreeNames(Schema older) {
        Map<String, Schema> named = new HashMap<>();
        collectNamed(older, named);
        return named.values().stream().allMatch(type -> type.equals(ownTypes.getOrDefault(type.getFullName(), type)));
    }

    static boolean reads(Schema reader, Schema writer) {
        return SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                        .getType()
                == SchemaCompatibility.SchemaCompatibilityType.COMPATIBLE;
    }

    private static Schema withProperties(Schema copy, Schema original) {
        copy.addAllProps(original);
        return copy;
    }

    private static void collectNamed(Schema type, Map<String, Schema> named) {
        switch (type.getType()) {
            case RECORD -> {
                if (named.putIfAbsent(type.getFullName(), type) == null) {
                    type.getFields().forEach(field -> collectNamed(field.schema(), named));
                }
            }
            case ENUM, FIXED -> named.put(type.getFullName(), type);
            case ARRAY -> collectNamed(type.getElementType(), named);
            case MAP -> collectNamed(type.getValueType(), named);
            case UNION -> type.getTypes().forEach(branch -> collectNamed(branch, named));
            default -> {}
        }
    }
}
