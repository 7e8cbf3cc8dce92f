package dev.millrace.schemas.client;

import java.util.List;

/**
 * A schema as a registry stores it.
 *
 * @param id {@link #NO_ID} where the registry's answer has none
 * @param type {@code AVRO}, {@code PROTOBUF} or {@code JSON}
 * @param references the schemas that define the names which the text uses
 */
public record StoredSchema(int id, String type, String text, List<Reference> references) {

    public static final int NO_ID = -1;
    public static final String AVRO = "AVRO";

    public record Reference(String subject, int version) {}
}
