package dev.millrace.operations.records.format;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A header of a record. Its name may occur several times. */
public record ShownHeader(String name, @Nullable Payload value) {

    public ShownHeader {
        Objects.requireNonNull(name, "name");
    }
}
