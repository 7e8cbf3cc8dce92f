package dev.millrace.rows.connect;

import dev.millrace.rows.type.LogicalType;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Marks a schema whose column gets the closest type of the database, such as PostgreSQL's uuid in place of text. */
public final class NearestType {

    private NearestType() {}

    public static boolean isWanted(@Nullable Schema type) {
        return type != null && type.parameters() != null && type.parameters().containsKey(LogicalType.NEAREST_TYPE);
    }

    /** Returns a copy with the mark as its only parameter. */
    public static Schema mark(Schema type) {
        return ConnectTypes.copy(type, type.isOptional(), Map.of(LogicalType.NEAREST_TYPE, "true"));
    }
}
