package dev.millrace.rows.connect.document;

import dev.millrace.rows.infer.Traits;
import dev.millrace.rows.infer.Typing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The traits of one place in the records, and of the places below it. Immutable.
 *
 * @param path the names from the record down, joined by dots. The elements of an array have the array's path
 * @param top the field of the record that this place is in
 * @param isSettled whether records have been made with this kind of type, which then must stay
 * @param members the fields of an object in their order, or the {@link #ELEMENTS} of an array
 */
record TypeTree(String path, String top, int depth, long traits, boolean isSettled, Map<String, TypeTree> members) {

    static final TypeTree NO_FIELDS = new TypeTree("", "", 0, Traits.OBJECT, false, Map.of());

    /** No field has this name. */
    static final String ELEMENTS = "";

    /** Returns a member, which has no traits if it is new. */
    TypeTree member(String name) {
        TypeTree known = members.get(name);
        if (known != null) {
            return known;
        }
        String below = depth == 0 || name.equals(ELEMENTS) ? path + name : path + "." + name;
        return new TypeTree(below, depth == 0 ? name : top, depth + 1, Traits.NONE, false, Map.of());
    }

    TypeTree join(long more, Map<String, TypeTree> wider) {
        return new TypeTree(
                path, top, depth, traits | more, isSettled, Traits.isMixed(traits | more) ? Map.of() : wider);
    }

    String typeName() {
        return Typing.DOCUMENTS.typeName(traits, true);
    }

    /** Returns the tree in which each place has chosen its type. */
    TypeTree settled(boolean isComplete) {
        long ofType = Traits.ofType(Typing.DOCUMENTS.typeName(traits, isComplete || isSettled));
        Map<String, TypeTree> settled = new LinkedHashMap<>();
        members.forEach((name, member) -> settled.put(name, member.settled(isComplete)));
        return new TypeTree(path, top, depth, ofType, ofType != Traits.NONE, settled);
    }

    /** Returns the number of fields at all depths. */
    int fieldCount() {
        int below = members.values().stream().mapToInt(TypeTree::fieldCount).sum();
        return traits == Traits.OBJECT ? below + members.size() : below;
    }

    /** Returns the form for a source offset, such as <code>{"id":"int64","tags":["string"]}</code>. */
    Object stored() {
        if (traits == Traits.OBJECT) {
            Map<String, Object> fields = new LinkedHashMap<>();
            members.forEach((name, field) -> fields.put(name, field.stored()));
            return fields;
        }
        return traits == Traits.ARRAY ? List.of(member(ELEMENTS).stored()) : typeName();
    }

    /** Adds a result of {@link #stored}. */
    TypeTree joinStored(@Nullable Object stored, TypeRules rules) {
        Map<String, TypeTree> wider = new LinkedHashMap<>(members);
        if (stored instanceof Map<?, ?> fields) {
            fields.forEach((name, field) ->
                    wider.put((String) name, member((String) name).joinStored(field, rules)));
            return join(Traits.OBJECT, wider);
        } else if (stored instanceof List<?> list) {
            list.forEach(element -> wider.put(ELEMENTS, member(ELEMENTS).joinStored(element, rules)));
            return join(Traits.ARRAY, wider);
        }
        long more = Traits.ofType(String.valueOf(stored));
        // A document whose fields are needed by now gets its types from the next records.
        return more == Traits.DOCUMENT && !rules.keepsDocuments(top) ? this : join(more, wider);
    }
}
