package dev.millrace.operations.records.format;

import dev.millrace.rows.json.SchemaHeader;
import dev.millrace.schemas.client.WireFormat;
import java.util.Locale;

/** The parts of a record that may have a schema. */
enum Part {
    KEY(WireFormat.KEY_HEADER, SchemaHeader.name(true)),
    VALUE(WireFormat.VALUE_HEADER, SchemaHeader.name(false));

    /** The header that names a schema of the registry, in place of a prefix. */
    final String idHeader;

    /** The header with the Connect schema of plain JSON. */
    final String schemaHeader;

    Part(String idHeader, String schemaHeader) {
        this.idHeader = idHeader;
        this.schemaHeader = schemaHeader;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
