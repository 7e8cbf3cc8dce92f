package dev.millrace.streams.record.stored;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.streams.record.UnfitValueException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.utils.Utils;

/**
 * Finds the record class or enum that a stored name stands for. No other class is ever initialized or instantiated. Any
 * thread.
 */
public final class StoredClasses {

    private final List<ClassLoader> loaders;
    /** A job has few classes, so comparing the bytes of their names is faster than hashing them. */
    private volatile NamedForm[] known = {};

    StoredClasses(List<ClassLoader> loaders) {
        this.loaders = loaders;
    }

    /**
     * Returns the classes that the calling program sees: those of the thread's context class loader, then those of the
     * callers' loaders. A program that runs from a source file has its classes only there.
     */
    public static StoredClasses ofCaller() {
        var loaders = new LinkedHashSet<ClassLoader>();
        loaders.add(Utils.getContextOrKafkaClassLoader());
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .forEach(frame -> loaders.add(frame.getDeclaringClass().getClassLoader()));
        return new StoredClasses(loaders.stream().filter(Objects::nonNull).toList());
    }

    /** Reads the name of a class, and returns its form. */
    NamedForm read(BinaryInput in) throws ValueException {
        for (NamedForm form : known) {
            if (in.skipIfNext(form.storedName())) {
                return form;
            }
        }
        return add(load(in.readString()));
    }

    /** Returns the form of a class that is being written. Reading finds the class from then on, whatever its loader. */
    NamedForm of(Class<?> type) {
        for (NamedForm form : known) {
            if (form.type() == type) {
                return form;
            }
        }
        return add(type);
    }

    private synchronized NamedForm add(Class<?> type) {
        NamedForm form = NamedForm.ALL.get(type);
        var all = new LinkedHashSet<>(List.of(known));
        all.add(form);
        known = all.toArray(NamedForm[]::new);
        return form;
    }

    private Class<?> load(String name) {
        Throwable failure = null;
        for (ClassLoader loader : loaders) {
            try {
                Class<?> type = Class.forName(name, false, loader);
                if (type.isRecord() || type.isEnum()) {
                    return type;
                }
            } catch (ClassNotFoundException | NoClassDefFoundError e) {
                failure = e;
            }
        }
        throw new UnfitValueException(
                "the stored class " + name + " is gone, or is not a record or enum: restore it under this name"
                        + StoredReader.OR_START_OVER,
                failure);
    }
}
