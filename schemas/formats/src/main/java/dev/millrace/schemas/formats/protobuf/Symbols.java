package dev.millrace.schemas.formats.protobuf;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Lists the values that the numbers of enums and booleans are read as. */
final class Symbols {

    private Symbols() {}

    /** Returns those of some fields and of all fields within them, if a field's type may change to or from an enum. */
    static Map<String, Map<Integer, String>> byField(List<FieldDescriptor> fields) {
        Map<String, Map<Integer, String>> found = new TreeMap<>();
        Set<String> seenMessages = new HashSet<>();
        Deque<FieldDescriptor> waiting = new ArrayDeque<>(fields);
        while (!waiting.isEmpty()) {
            FieldDescriptor field = waiting.remove();
            if (Compatibility.kindOf(field.getType()) == Compatibility.kindOf(FieldDescriptor.Type.ENUM)) {
                found.put(field.getFullName(), of(field));
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE
                    && seenMessages.add(field.getMessageType().getFullName())) {
                waiting.addAll(field.getMessageType().getFields());
            }
        }
        return found;
    }

    /** A number with several symbols is read as the first. */
    static Map<Integer, String> of(FieldDescriptor field) {
        Map<Integer, String> symbols = new TreeMap<>();
        if (field.getType() == FieldDescriptor.Type.ENUM) {
            field.getEnumType().getValues().forEach(value -> symbols.putIfAbsent(value.getNumber(), value.getName()));
        } else if (field.getType() == FieldDescriptor.Type.BOOL) {
            symbols.putAll(Map.of(0, "false", 1, "true"));
        }
        return symbols;
    }
}
