package dev.millrace.connector.csv.source.config;

import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/** The definitions of settings for files that were made for spooldir's parser. Names and meanings are those of spooldir. */
final class ParserSettings {

    static final String STRICT_QUOTES = "csv.strict.quotes";
    static final String IGNORE_QUOTATIONS = "csv.ignore.quotations";
    static final String KEEP_CARRIAGE_RETURN = "csv.keep.carriage.return";
    static final String RFC_4180_PARSER = "csv.rfc.4180.parser.enabled";
    static final String CASE_SENSITIVE_NAMES = "csv.case.sensitive.field.names";

    private ParserSettings() {}

    static ConfigDef define(ConfigDef definition) {
        flag(definition, STRICT_QUOTES, "Whether only quoted text counts: characters outside quotes are dropped.");
        flag(
                definition,
                IGNORE_QUOTATIONS,
                "Whether quotes protect nothing: a separator splits the row in quotes too, and quotes around a column are dropped.");
        flag(
                definition,
                KEEP_CARRIAGE_RETURN,
                "Whether the carriage return at the end of a row belongs to its last column.");
        flag(definition, RFC_4180_PARSER, "Whether there is no escape character, whatever csv.escape.char says.");
        flag(definition, CASE_SENSITIVE_NAMES, "Whether settings find a column only by the exact letters of its name.");
        return definition;
    }

    static void flag(ConfigDef definition, String name, String documentation) {
        definition.define(name, ConfigDef.Type.BOOLEAN, false, ConfigDef.Importance.LOW, documentation);
    }

    static void text(ConfigDef definition, String name, @Nullable String usual, String documentation) {
        definition.define(name, ConfigDef.Type.STRING, usual, ConfigDef.Importance.LOW, documentation);
    }
}
