package dev.millrace.schemas.registry.model;

import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The writes that a subject takes. */
public enum Mode {
    READWRITE,
    READONLY,
    /** As the registry's mode, it also holds for subjects that have a mode of their own. */
    READONLY_OVERRIDE,
    /** Schemas come with their ids, and compatibility is not checked. */
    IMPORT;

    public static Mode named(@Nullable String name) {
        for (Mode mode : values()) {
            if (mode.name().equalsIgnoreCase(name)) {
                return mode;
            }
        }
        throw new RegistryException(
                ErrorCode.INVALID_MODE, "The mode is unknown: use one of " + Arrays.toString(values()));
    }

    public boolean isReadOnly() {
        return this == READONLY || this == READONLY_OVERRIDE;
    }
}
