package dev.millrace.connector.files.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import org.apache.kafka.connect.data.SchemaBuilder;

/** Names nested structs after their place. Avro would number them, and a new one would change the names of those after it. */
public final class NestedStructs {

    private NestedStructs() {}

    /** @param place the same in each version of the schema */
    public static SchemaBuilder at(String place) {
        return SchemaBuilder.struct()
                .name("Struct_"
                        + Long.toHexString(
                                UUID.nameUUIDFromBytes(place.getBytes(UTF_8)).getLeastSignificantBits()));
    }
}
