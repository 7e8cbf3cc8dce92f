package dev.millrace.schemas.formats.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.millrace.rows.type.LogicalType;
import java.time.temporal.ValueRange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the fields of a generated message. Readers with compiled classes know a field only by its number. So a field has the number that
 * it has had in any earlier version, and a number never goes to another field, or to a type that is written differently.
 */
final class FieldNumbers {

    /** Protobuf keeps these numbers for itself. */
    static final ValueRange OF_PROTOBUF = ValueRange.of(19_000, 19_999);

    private FieldNumbers() {}

    /** Gives a number to each field that has none. Returns the parameters that tell the next version of the dropped fields. */
    static Map<String, String> assign(DescriptorProto.Builder message, @Nullable Descriptor latest) {
        Map<String, Integer> former = latest == null ? Map.of() : formerNumbers(latest);
        Set<Integer> used = new HashSet<>();
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.hasNumber() && !used.add(field.getNumber())) {
                field.clearNumber();
            }
        }
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            Meta meta = Meta.of(field.getOptions());
            String plain = identity(meta.nameOf(field.getName()), field.build(), isMap(field, message));
            // Confluent's converter does not write the names of Debezium's types.
            Integer number = former.getOrDefault(plain + suffix(meta), former.get(plain));
            if (!field.hasNumber() && number != null && used.add(number)) {
                field.setNumber(number);
            }
        }
        int highest = Stream.of(used.stream(), former.values().stream(), reservedEnds(latest))
                .flatMap(numbers -> numbers)
                .reduce(0, Math::max);
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (!field.hasNumber()) {
                highest = OF_PROTOBUF.isValidValue(highest + 1L) ? (int) OF_PROTOBUF.getMaximum() + 1 : highest + 1;
                field.setNumber(highest);
            }
        }
        Stream.concat(former.values().stream(), reservedEnds(latest))
                .filter(number -> !used.contains(number))
                .distinct()
                .sorted()
                .forEach(number ->
                        message.addReservedRangeBuilder().setStart(number).setEnd(number + 1));
        return former.entrySet().stream()
                .filter(field -> !used.contains(field.getValue()))
                .collect(Collectors.toMap(
                        field -> Parameters.DROPPED + field.getKey(),
                        field -> field.getValue().toString()));
    }

    private static Map<String, Integer> formerNumbers(Descriptor latest) {
        Map<String, Integer> numbers = new HashMap<>();
        Meta ofMessage = Meta.of(latest.getOptions());
        ofMessage.parameters().keySet().stream()
                .filter(name -> name.startsWith(Parameters.DROPPED))
                .forEach(name -> numbers.put(name.substring(Parameters.DROPPED.length()), ofMessage.number(name)));
        for (FieldDescriptor field : latest.getFields()) {
            Meta meta = Meta.of(field.getOptions());
            FieldDescriptorProto.Builder proto = field.toProto().toBuilder();
            Qualified.field(field, proto);
            numbers.put(
                    identity(meta.nameOf(field.getName()), proto.build(), MessageType.isMap(field)) + suffix(meta),
                    field.getNumber());
        }
        return numbers;
    }

    /** A range that a person has reserved may be huge. Its end is enough to keep new numbers above it. */
    private static Stream<Integer> reservedEnds(@Nullable Descriptor latest) {
        return Stream.ofNullable(latest)
                .flatMap(message -> message.toProto().getReservedRangeList().stream())
                .map(range -> range.getEnd() - 1)
                .filter(last -> last < TextReader.FIELD_NUMBER_MAX);
    }

    private static boolean isMap(FieldDescriptorProto.Builder field, DescriptorProto.Builder message) {
        return field.hasTypeName()
                && message.getNestedTypeList().stream()
                        .anyMatch(type -> type.getOptions().getMapEntry()
                                && field.getTypeName().endsWith("." + type.getName()));
    }

    /** Returns a text that is equal for the fields of one name that are written alike. */
    private static String identity(String name, FieldDescriptorProto field, boolean isMap) {
        String kind = field.getType() == FieldDescriptorProto.Type.TYPE_MESSAGE
                ? field.getTypeName()
                : Declarations.keyword(Compatibility.kindOf(FieldDescriptor.Type.valueOf(field.getType()))
                        .toProto());
        return name + " " + (isMap ? "map" : kind + (field.getLabel() == Label.LABEL_REPEATED ? "[]" : ""));
    }

    /** Days and microseconds are both whole numbers, but a reader must not take one for the other. */
    private static String suffix(Meta meta) {
        LogicalType logical = meta.logicalType();
        return logical != null && logical.isCount() ? " " + logical.schemaName() : "";
    }
}
