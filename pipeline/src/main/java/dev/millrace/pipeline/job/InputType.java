package dev.millrace.pipeline.job;

import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.mapping.FieldNames;
import dev.millrace.streams.record.mapping.RecordMapping;
import java.util.ArrayList;
import java.util.List;

/**
 * A type that a job reads, in the JDK's classes alone, so that a worker needs no code of the job for it.
 *
 * @param text as the job declares it
 * @param raw {@code Record} for a record, and {@code Object} for a type that is not checked
 */
public record InputType(
        String text, String raw, boolean takesNull, List<InputType> arguments, List<Component> components) {

    public record Component(FieldNames.Name name, InputType type) {}

    /** Bounds the size of the job's config. Deeper components are checked with each row. */
    private static final int DEPTH_MAX = 6;

    static InputType of(Class<?> record) {
        return of(DeclaredType.of(record), List.of());
    }

    private static InputType of(DeclaredType declared, List<Class<?>> enclosing) {
        DeclaredType type = declared.withoutOptional();
        Class<?> raw = type.boxed();
        List<InputType> arguments = new ArrayList<>();
        List<Component> components = new ArrayList<>();
        if (raw.isRecord() && !enclosing.contains(raw) && enclosing.size() < DEPTH_MAX) {
            List<Class<?>> path = new ArrayList<>(enclosing);
            path.add(raw);
            var mapping = new RecordMapping(type);
            for (int i = 0; i < mapping.size(); i++) {
                components.add(new Component(mapping.name(i), of(mapping.type(i), path)));
            }
            raw = Record.class;
        } else if (raw.isEnum()) {
            raw = String.class;
        } else if (raw.getClassLoader() == null) {
            type.arguments().forEach(argument -> arguments.add(of(argument, enclosing)));
        } else {
            raw = Object.class;
        }
        return new InputType(type.toString(), raw.getName(), !type.raw().isPrimitive(), arguments, components);
    }

    InputType argument(int index) {
        return index < arguments.size() ? arguments.get(index) : of(Object.class);
    }

    Class<?> load() {
        try {
            return Class.forName(raw, false, null);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(StateSetting.NAME + " names the unknown class " + raw, e);
        }
    }
}
