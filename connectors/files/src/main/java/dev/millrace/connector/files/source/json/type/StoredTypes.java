package dev.millrace.connector.files.source.json.type;

import dev.millrace.connector.files.source.OffsetText;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.value.Conversions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** The types in a source offset, such as <code>{"id":"int64","tags":["string"]}</code>. */
final class StoredTypes {

    private StoredTypes() {}

    static String text(TypeNode root) {
        try {
            return OffsetText.packed(ValueText.COMPACT.of(null, tree(root)));
        } catch (ValueException e) {
            throw new ConnectException(
                    "the names of the fields are too long to be stored; name those to read in fields", e);
        }
    }

    private static Object tree(TypeNode node) {
        if (node.traits == Traits.OBJECT) {
            Map<String, Object> fields = new LinkedHashMap<>();
            node.fields.forEach((name, field) -> fields.put(name, tree(field)));
            return fields;
        }
        return node.traits == Traits.ARRAY ? List.of(tree(node.elements())) : node.typeName();
    }

    static void addTo(TypeNode root, String text, TypeRules rules, Predicate<String> wanted) {
        try {
            Map<?, ?> fields = new LinkedHashMap<>(Conversions.toMap(OffsetText.unpacked(text)));
            fields.keySet().removeIf(name -> !wanted.test(String.valueOf(name)));
            add(root, fields, rules);
        } catch (ValueException | IllegalArgumentException e) {
            throw OffsetText.damaged(e);
        }
    }

    private static void add(TypeNode node, @Nullable Object tree, TypeRules rules) {
        if (tree instanceof Map<?, ?> fields) {
            node.traits |= Traits.OBJECT;
            fields.forEach((name, field) -> add(node.field(String.valueOf(name)), field, rules));
        } else if (tree instanceof List<?> list) {
            node.traits |= Traits.ARRAY;
            list.forEach(element -> add(node.elements(), element, rules));
        } else if (!"document".equals(tree) || rules.keepsDocuments(node.top)) {
            // A document whose fields are needed by now gets its types from the next records.
            node.traits |= Traits.ofType(String.valueOf(tree));
            if ((node.traits & Traits.SCALARS) == Traits.SCALARS && Traits.areScalarsWithText(node.traits)) {
                node.traits = Traits.SCALARS; // An earlier file may have had only numbers.
            }
        }
    }
}
