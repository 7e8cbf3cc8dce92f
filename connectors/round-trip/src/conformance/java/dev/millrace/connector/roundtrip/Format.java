package dev.millrace.connector.roundtrip;

import java.util.Map;

/** The settings of the JSON converter between a source and a sink. */
enum Format {
    WITH_SCHEMAS,
    PLAIN;

    Map<String, String> converterSettings() {
        return this == WITH_SCHEMAS ? Map.of() : Map.of("schemas.enable", "false", "decimal.format", "NUMERIC");
    }
}
