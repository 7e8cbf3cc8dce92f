package dev.millrace.streams.record;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the components of a record class and calls its constructor, through cached method handles. Any thread. */
public final class RecordClass {

    private static final ClassValue<RecordClass> ALL = new ClassValue<>() {
        @Override
        protected RecordClass computeValue(Class<?> type) {
            try {
                return new RecordClass(type);
            } catch (ReflectiveOperationException | InaccessibleObjectException e) {
                throw new UnfitValueException(
                        "record " + type.getName() + " is not accessible: open its package in module-info.java", e);
            }
        }
    };

    private final Class<?> type;
    private final List<RecordComponent> components;
    private final MethodHandle[] accessors;
    private final MethodHandle constructor;

    private RecordClass(Class<?> type) throws ReflectiveOperationException {
        this.type = type;
        this.components = List.of(type.getRecordComponents());
        this.accessors = new MethodHandle[components.size()];
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        for (int index = 0; index < accessors.length; index++) {
            Method accessor = components.get(index).getAccessor();
            accessor.setAccessible(true);
            accessors[index] = lookup.unreflect(accessor).asType(MethodType.genericMethodType(1));
        }
        Constructor<?> canonical = type.getDeclaredConstructor(
                components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
        canonical.setAccessible(true);
        this.constructor = lookup.unreflectConstructor(canonical)
                .asFixedArity()
                .asType(MethodType.genericMethodType(accessors.length))
                .asSpreader(Object[].class, accessors.length);
    }

    public static RecordClass of(Class<?> type) {
        return ALL.get(type);
    }

    public List<RecordComponent> components() {
        return components;
    }

    /** Returns a component's name for messages, such as {@code Order.amount}. */
    public String nameOf(int component) {
        return type.getSimpleName() + "." + components.get(component).getName();
    }

    public @Nullable Object get(Object record, int component) {
        try {
            return (Object) accessors[component].invokeExact(record);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new UnfitValueException("the accessor " + nameOf(component) + " threw " + e, e);
        }
    }

    public Object create(@Nullable Object[] values) {
        try {
            return (Object) constructor.invokeExact(values);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new UnfitValueException("the constructor of " + type.getSimpleName() + " threw " + e, e);
        }
    }
}
