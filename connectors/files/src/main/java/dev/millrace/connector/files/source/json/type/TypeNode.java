package dev.millrace.connector.files.source.json.type;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values that one place in the records has had. */
final class TypeNode {

    /** The names from the record down, joined by dots. The elements of an array have the array's path. */
    final String path;

    /** The field of the record that this place is in. */
    final String top;

    final int depth;
    final Map<String, TypeNode> fields = new LinkedHashMap<>();
    long traits;
    /** Whether records have this kind of type, which then must stay. */
    boolean isSettled;

    private @Nullable TypeNode elements;

    TypeNode(String path, String top, int depth) {
        this.top = top;
        this.path = path;
        this.depth = depth;
    }

    TypeNode elements() {
        if (elements == null) {
            elements = new TypeNode(path, top, depth + 1);
        }
        return elements;
    }

    TypeNode field(String name) {
        return fields.computeIfAbsent(
                name,
                missing -> depth == 0 ? new TypeNode(name, name, 1) : new TypeNode(path + "." + name, top, depth + 1));
    }

    String typeName() {
        return Traits.typeName(traits, true);
    }

    /** Fixes the types of this node and those below it. */
    void settle(boolean isComplete) {
        traits = Traits.ofType(Traits.typeName(traits, isComplete || isSettled));
        isSettled = traits != 0;
        if (traits != Traits.OBJECT) {
            fields.clear();
        }
        fields.values().forEach(field -> field.settle(isComplete));
        if (traits == Traits.ARRAY) {
            elements().settle(isComplete);
        }
    }

    /** Returns the number of fields below this node. */
    int fieldCount() {
        if (traits == Traits.ARRAY) {
            return elements().fieldCount();
        }
        return traits == Traits.OBJECT
                ? fields.values().stream()
                        .mapToInt(field -> 1 + field.fieldCount())
                        .sum()
                : 0;
    }
}
