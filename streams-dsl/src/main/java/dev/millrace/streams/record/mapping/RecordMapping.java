package dev.millrace.streams.record.mapping;

import dev.millrace.rows.NearestName;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.RecordClass;
import dev.millrace.streams.record.UnfitValueException;
import java.lang.annotation.Annotation;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the components of a record class with the fields of a topic. A component takes the field of its own name, else the
 * only one whose name has the same letters and digits in any case.
 */
public final class RecordMapping {

    /** The index for a field that no component takes. */
    public static final int NONE = -1;

    private final RecordClass recordClass;
    private final Component[] components;

    /** @param name the name of the component's field */
    private record Component(String name, String letters, DeclaredType type, boolean mayBeAbsent) {}

    public RecordMapping(DeclaredType type) {
        this.recordClass = RecordClass.of(type.raw());
        this.components = recordClass.components().stream()
                .map(each -> new Component(
                        fieldName(each),
                        lettersOf(fieldName(each)),
                        type.resolve(each.getGenericType()),
                        mayBeAbsent(each)))
                .toArray(Component[]::new);
        if (Arrays.stream(components).map(Component::name).distinct().count() < components.length) {
            throw new UnfitValueException("two components of " + type + " name the same field: correct @JsonProperty");
        }
    }

    public RecordClass recordClass() {
        return recordClass;
    }

    public int size() {
        return components.length;
    }

    public String fieldName(int component) {
        return components[component].name;
    }

    public DeclaredType type(int component) {
        return components[component].type;
    }

    /** Returns the component that a field may belong to, or {@link #NONE}. */
    public int componentOf(String field) {
        String letters = lettersOf(field);
        int found = NONE;
        for (int index = 0; index < components.length; index++) {
            if (components[index].name.equals(field)) {
                return index;
            } else if (found == NONE && !letters.isEmpty() && components[index].letters.equals(letters)) {
                found = index;
            }
        }
        return found;
    }

    /**
     * Returns the component of each field, or {@link #NONE}.
     *
     * @throws UnfitValueException if a component has no field, or several
     */
    public int[] match(List<String> fields) {
        int[] matched = new int[fields.size()];
        String[] taken = new String[components.length];
        for (int index = 0; index < matched.length; index++) {
            String field = fields.get(index);
            int component = componentOf(field);
            if (component == NONE || (!field.equals(fieldName(component)) && fields.contains(fieldName(component)))) {
                matched[index] = NONE;
            } else if (taken[component] == null) {
                matched[index] = component;
                taken[component] = field;
            } else {
                throw new UnfitValueException("the fields '" + taken[component] + "' and '" + field
                                + "' both match: choose one with @JsonProperty")
                        .at(recordClass.nameOf(component));
            }
        }
        for (int component = 0; component < taken.length; component++) {
            if (taken[component] == null && !mayBeAbsent(component)) {
                throw lacking(component, fields);
            }
        }
        return matched;
    }

    public boolean mayBeAbsent(int component) {
        return components[component].mayBeAbsent;
    }

    /** Creates a record from the values of its components. An absent one is null. */
    public Object create(@Nullable Object[] values) {
        for (int index = 0; index < values.length; index++) {
            Class<?> type = components[index].type.raw();
            if (values[index] == null && type == Optional.class) {
                values[index] = Optional.empty();
            } else if (values[index] == null && type.isPrimitive()) {
                throw new UnfitValueException("the field is null or empty, which " + type + " can't hold: use "
                                + components[index].type.boxed().getSimpleName())
                        .at(recordClass.nameOf(index));
            }
        }
        return recordClass.create(values);
    }

    /** Returns the letters and digits of a name, in lower case. */
    static String lettersOf(String name) {
        var letters = new StringBuilder();
        name.codePoints()
                .filter(Character::isLetterOrDigit)
                .map(Character::toLowerCase)
                .forEach(letters::appendCodePoint);
        return letters.toString();
    }

    private UnfitValueException lacking(int component, List<String> fields) {
        String name = fieldName(component);
        String present = fields.isEmpty()
                ? "it has none"
                : "it has " + String.join(", ", fields) + "; the nearest is '"
                        + NearestName.among(name, fields).orElseThrow() + "'";
        return new UnfitValueException("the topic has no field '" + name + "' (" + present
                        + "): rename the component, name its field with @JsonProperty, or make it an Optional")
                .at(recordClass.nameOf(component));
    }

    /** Finds the annotation by its name, since a job may bring its own Jackson. */
    private static String fieldName(RecordComponent component) {
        for (Annotation annotation : component.getAccessor().getAnnotations()) {
            if (annotation.annotationType().getName().equals("com.fasterxml.jackson.annotation.JsonProperty")) {
                try {
                    String name = (String)
                            annotation.annotationType().getMethod("value").invoke(annotation);
                    return name.isEmpty() ? component.getName() : name;
                } catch (ReflectiveOperationException e) {
                    throw new LinkageError("JsonProperty has no value.", e);
                }
            }
        }
        return component.getName();
    }

    private static boolean mayBeAbsent(RecordComponent component) {
        return component.getType() == Optional.class
                || Stream.of(
                                component.getAnnotatedType().getAnnotations(),
                                component.getAccessor().getAnnotations())
                        .flatMap(Arrays::stream)
                        .map(Annotation::annotationType)
                        .anyMatch(annotation -> annotation.getSimpleName().equals("Nullable"));
    }
}
