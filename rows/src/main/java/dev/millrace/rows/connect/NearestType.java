package dev.millrace.rows.connect;

import dev.millrace.rows.type.LogicalType;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Marks the schemas whose column gets the database's nearest type in place of the usual one, as the types of SQL do. */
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
