package dev.millrace.streams.record.mapping;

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

/** The components of a record class, with their types and the {@linkplain FieldNames names of their fields}. */
public final class RecordMapping {

    /** The index for a field that no component takes. */
    public static final int NONE = -1;

    private final RecordClass recordClass;
    private final Component[] components;

    private final FieldNames names;

    private record Component(FieldNames.Name name, DeclaredType type) {}

    public RecordMapping(DeclaredType type) {
        this.recordClass = RecordClass.of(type.raw());
        this.components = new Component[recordClass.components().size()];
        for (int index = 0; index < components.length; index++) {
            RecordComponent each = recordClass.components().get(index);
            components[index] = new Component(
                    new FieldNames.Name(recordClass.nameOf(index), fieldName(each), mayBeAbsent(each)),
                    type.resolve(each.getGenericType()));
        }
        this.names =
                new FieldNames(Arrays.stream(components).map(Component::name).toList());
        if (Arrays.stream(components).map(each -> each.name.field()).distinct().count() < components.length) {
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
        return name(component).field();
    }

    public FieldNames.Name name(int component) {
        return components[component].name;
    }

    public DeclaredType type(int component) {
        return components[component].type;
    }

    /** Returns the component that a field may belong to, or {@link #NONE}. */
    public int componentOf(String field) {
        return names.componentOf(field);
    }

    /**
     * Returns the component of each field, or {@link #NONE}.
     *
     * @throws UnfitValueException if a component has no field, or several
     */
    public int[] match(List<String> fields) {
        return names.match(fields, problem -> {
            throw problem;
        });
    }

    public boolean mayBeAbsent(int component) {
        return name(component).mayBeAbsent();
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
