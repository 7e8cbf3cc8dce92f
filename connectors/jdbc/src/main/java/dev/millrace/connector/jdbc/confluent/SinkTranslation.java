package dev.millrace.connector.jdbc.confluent;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.sink.config.SinkSettings;
import dev.millrace.connector.support.ForeignSettings;
import dev.millrace.connector.support.SettingException;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Translates the settings of Confluent's JDBC sink to those of ours. */
final class SinkTranslation {

    private static final String TABLE_FORMAT = "table.name.format";
    private static final String SPLIT = "table.name.split";
    private static final String EXACTLY_ONCE = "exactly.once";
    private static final String BATCH_SIZE = "batch.size";
    private static final Pattern QUOTED = Pattern.compile("([\"`])(.*?)\\1");

    private static final ForeignSettings SETTINGS = ConnectionTranslation.define(SinkSettings.DEFINITION)
            .withDefault("string.output.value.column.name", "record_value")
            .withDefault(SPLIT, "true")
            .without("topics.to.tables.mapping", "table.name.normalize")
            .withoutEffect("mssql.use.merge.holdlock", "timestamp.precision.mode")
            .lacking(
                    "timestamp.fields.list",
                    ConfigDef.Type.STRING,
                    "remove it, and convert these fields with the TimestampConverter transform")
            .define(
                    BATCH_SIZE,
                    ConfigDef.Type.INT,
                    SinkSettings.DEFINITION.defaultValues().get(BATCH_SIZE),
                    ConfigDef.Range.atLeast(0),
                    "The largest number of rows sent to the database at once; 0 is 1.")
            .define(
                    EXACTLY_ONCE,
                    ConfigDef.Type.BOOLEAN,
                    null,
                    null,
                    "Whether offsets are stored in a table of the database, so that no row is duplicated. Default: for"
                            + " plain inserts with auto.create=true.");

    static final ConfigDef DEFINITION = SETTINGS.definition();

    private SinkTranslation() {}

    static Map<String, String> translate(Map<String, String> settings, Consumer<String> warnings) {
        Map<String, String> own = SETTINGS.complete(settings);
        AbstractConfig given = new AbstractConfig(DEFINITION, own, false);
        ConnectionTranslation.translate(given, own, warnings);
        unquoteTable(given.getString(TABLE_FORMAT), own);
        own.replace(BATCH_SIZE, "0", "1");
        // Without auto.create the user may lack the right to create the table of offsets. Other modes can repeat a
        // record.
        boolean storesOffsets = given.getBoolean("auto.create")
                && given.getString("insert.mode").equalsIgnoreCase("insert");
        own.putIfAbsent(EXACTLY_ONCE, String.valueOf(storesOffsets));
        if (!own.containsKey("date.timezone") && isWestOfUtc(own)) {
            warnings.accept("Dates are written as they are, where Confluent's sink writes the day before in this"
                    + " db.timezone; set date.timezone=UTC to confirm that, or DB_TIMEZONE for the day before");
        }
        return own;
    }

    /** Quotes keep the dots of a topic in the table's name. */
    private static void unquoteTable(String format, Map<String, String> own) {
        for (MatchResult quoted : QUOTED.matcher(format).results().toList()) {
            if (quoted.group(2).contains(".")) {
                throw new SettingException(
                        TABLE_FORMAT,
                        "a dot in quotes is not supported by Millrace's connector; put that name into the topic with the"
                                + " RegexRouter transform, and write \"${topic}\"");
            }
            if (quoted.group(2).contains("${topic}")) {
                own.put(SPLIT, "false");
            }
            own.put(TABLE_FORMAT, QUOTED.matcher(format).replaceAll("$2"));
        }
    }

    private static boolean isWestOfUtc(Map<String, String> own) {
        String zone = own.getOrDefault(ConnectionConfig.DB_TIMEZONE, "UTC").strip();
        return ConnectionConfig.zone(zone).getRules().getOffset(Instant.EPOCH).getTotalSeconds() < 0;
    }
}
