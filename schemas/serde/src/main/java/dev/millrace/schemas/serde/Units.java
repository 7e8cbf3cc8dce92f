package dev.millrace.schemas.serde;

import dev.millrace.schemas.client.BadRecordException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Resolver;
import org.apache.avro.Resolver.Action;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Compares the units of two schemas. Avro's resolution ignores logical types: it would take cents for thousandths, and
 * milliseconds for microseconds.
 */
final class Units {

    private final String topic;
    private final Set<Action> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private Units(String topic) {
        this.topic = topic;
    }

    /** Throws if a value of one schema would mean another in the schema that it is resolved to. */
    static void requireSame(String topic, Schema written, Schema wanted) {
        if (written.equals(wanted)) {
            return;
        }
        try {
            new Units(topic).compare(Resolver.resolve(written, wanted, RecordReader.genericModel()), "the value");
        } catch (AvroRuntimeException e) {
            throw new BadRecordException(
                    topic, "the schema " + wanted.getFullName() + " has a default that does not fit: correct it", e);
        }
    }

    private void compare(Action action, String place) {
        if (action.type == Action.Type.SKIP || action.type == Action.Type.ERROR || !seen.add(action)) {
            return;
        }
        if (action instanceof Resolver.RecordAdjust record) {
            for (Schema.Field field : record.writer.getFields()) {
                compare(record.fieldActions[field.pos()], "field " + field.name());
            }
        } else if (action instanceof Resolver.WriterUnion union) {
            for (Action branch : union.actions) {
                compare(branch, place);
            }
        } else if (action instanceof Resolver.ReaderUnion union) {
            compare(union.actualAction, place);
        } else if (action instanceof Resolver.Container container) {
            compare(container.elementAction, place);
        } else {
            String written = unit(action.writer);
            String wanted = unit(action.reader);
            if (written != null && wanted != null && !written.equals(wanted)) {
                throw new BadRecordException(
                        topic,
                        place + " is a " + written + ", and would be taken for a " + wanted
                                + ": use the record's own schema, and convert the value");
            }
        }
    }

    private static @Nullable String unit(Schema type) {
        String logicalType = type.getProp("logicalType");
        return "decimal".equals(logicalType)
                ? "decimal of scale " + Objects.requireNonNullElse(type.getObjectProp("scale"), 0)
                : logicalType;
    }
}
