package dev.millrace.schemas.formats.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import com.google.protobuf.UninitializedMessageException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.FirstWarnings;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads a message as maps, lists and the Java values that {@link ValueType} names. A field that records its presence is null while it is
 * absent, and any other has its default. Any thread.
 */
final class MessageReader {

    private final Function<Descriptor, MessageType> types;

    private final boolean decodes;
    private final boolean intEnums;
    private final FirstWarnings warnings = new FirstWarnings();

    /** @param decodes whether the carrier of one of Debezium's types becomes the value that it stands for */
    MessageReader(Function<Descriptor, MessageType> types, boolean decodes, boolean intEnums) {
        this.types = types;
        this.decodes = decodes;
        this.intEnums = intEnums;
    }

    @Nullable
    Object read(MessageIndexes.Payload payload) throws ValueException {
        try {
            return message(payload.parse().build());
        } catch (UninitializedMessageException e) {
            throw new ValueException("is required, and absent")
                    .in(e.getMissingFields().get(0));
        } catch (IOException e) {
            throw new ValueException("is damaged, is nested more than 100 levels deep, or is no "
                    + payload.type().getFullName());
        }
    }

    private @Nullable Object message(Message message) throws ValueException {
        MessageType type = types.apply(message.getDescriptorForType());
        if (!message.getUnknownFields().isEmpty()) {
            message.getUnknownFields()
                    .asMap()
                    .keySet()
                    .forEach(number -> onUnread(message.getDescriptorForType(), number));
        }
        WellKnown known = type.wellKnown();
        if (known != null && known.isScalar()) {
            return known.read(type.members().stream()
                    .map(member -> message.getField(member.field()))
                    .toList());
        } else if (known == WellKnown.VALUE) {
            return document(message);
        } else if (type.isWrapped()) {
            return field(message, type.members().get(0));
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (MessageType.Member member : type.members()) {
            try {
                fields.put(member.name(), field(message, member));
            } catch (ValueException e) {
                throw e.in(member.name());
            }
        }
        return fields;
    }

    private void onUnread(Descriptor type, int number) {
        warnings.raiseOnce(List.of(type, number), () -> {
            FieldDescriptor field = type.findFieldByNumber(number);
            String reason = field != null
                    ? "its value is none of those that " + field.getName() + " has in the schema"
                    : type.isExtensionNumber(number) ? "it is an extension" : "the schema lacks it";
            return Code.LEFT_OUT.of(
                    "Field number {} of {} is left out, since {}; declare it in that message as it is written.",
                    number,
                    type.getFullName(),
                    reason);
        });
    }

    private @Nullable Object document(Message value) throws ValueException {
        FieldDescriptor kind =
                value.getAllFields().keySet().stream().findFirst().orElse(null);
        return kind == null || kind.getJavaType() == JavaType.ENUM ? null : single(kind, null, value.getField(kind));
    }

    private @Nullable Object field(Message message, MessageType.Member member) throws ValueException {
        FieldDescriptor field = member.field();
        if (member.isMap()) {
            FieldDescriptor key = field.getMessageType().getFields().get(0);
            FieldDescriptor value = field.getMessageType().getFields().get(1);
            Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
            for (Object each : (List<?>) message.getField(field)) {
                Message entry = (Message) each;
                entries.put(
                        single(key, null, entry.getField(key)), single(value, member.logical(), entry.getField(value)));
            }
            if (!field.isMapField() && entries.size() < message.getRepeatedFieldCount(field)) {
                warnings.raiseOnce(
                        field,
                        () -> Code.LEFT_OUT.of(
                                "The list {} is read as a map, and keeps only the last item of a repeated key; give its message a name that does not end in Entry.",
                                field.getFullName()));
            }
            return entries;
        } else if (field.isRepeated()) {
            List<@Nullable Object> items = new ArrayList<>();
            for (Object item : (List<?>) message.getField(field)) {
                items.add(single(field, member.logical(), item));
            }
            return items;
        }
        boolean isAbsent = field.hasPresence()
                && !message.hasField(field)
                && (!field.hasDefaultValue() || field.getContainingOneof() != null);
        return isAbsent ? null : single(field, member.logical(), message.getField(field));
    }

    private @Nullable Object single(FieldDescriptor field, @Nullable LogicalType logical, Object value)
            throws ValueException {
        Object plain = switch (field.getType()) {
            case MESSAGE -> message((Message) value);
            case UINT32, FIXED32 -> Long.valueOf(Integer.toUnsignedLong((Integer) value));
            case UINT64, FIXED64 -> (Long) value >= 0 ? value : new BigDecimal(Long.toUnsignedString((Long) value));
            case BYTES -> ((ByteString) value).toByteArray();
            case ENUM -> symbol(field, (EnumValueDescriptor) value);
            default -> value;
        };
        if (!decodes || logical == null || plain == null) {
            return plain;
        }
        // A field that does not record its presence has empty text for a null.
        return "".equals(plain) && !field.hasPresence() ? null : logical.decode(plain, 0);
    }

    /** A number that the enum lacks is kept as its digits. */
    private String symbol(FieldDescriptor field, EnumValueDescriptor value) {
        if (value.getType().findValueByNumber(value.getNumber()) != null) {
            return value.getName();
        } else if (!intEnums) {
            warnings.raiseOnce(
                    field,
                    () -> Code.CHANGED_VALUE.of(
                            "The field {} has the number {}, which has no symbol in its record's schema. It is read as digits, and so differs from its symbol in other versions; update the writer's schema.",
                            field.getFullName(),
                            value.getNumber()));
        }
        return String.valueOf(value.getNumber());
    }
}
