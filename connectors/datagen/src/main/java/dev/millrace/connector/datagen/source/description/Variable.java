package dev.millrace.connector.datagen.source.description;

import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** A field with its value in the current record, for templates and the key. Not thread-safe. */
final class Variable {

    private final Generator generator;
    private final Schema schema;
    private @Nullable Object value;

    Variable(Generator generator) {
        this.generator = generator;
        this.schema = generator.schema().build();
    }

    void advance() {
        value = generator.next();
    }

    @Nullable
    Object value() {
        return value;
    }

    Schema schema() {
        return schema;
    }

    long bytesMax() {
        return generator.bytesMax();
    }
}
