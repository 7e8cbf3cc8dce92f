package dev.millrace.connector.jdbc.confluent;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.support.ForeignSettings;
import java.time.ZoneId;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Translates the settings that Confluent's source and sink share. */
final class ConnectionTranslation {

    private static final String CALENDAR = "date.calendar.system";

    private ConnectionTranslation() {}

    static ForeignSettings define(ConfigDef own) {
        return new ForeignSettings(own)
                .withDefault(ConnectionConfig.PASS_UNKNOWN, "true")
                .lacking(
                        "jdbc.credentials.provider.class",
                        ConfigDef.Type.STRING,
                        "set connection.user and connection.password, which may refer to a config provider",
                        "io.confluent.connect.jdbc.util.DefaultJdbcCredentialsProvider")
                .define(
                        CALENDAR,
                        ConfigDef.Type.STRING,
                        null,
                        null,
                        "Dates are always those of the proleptic Gregorian calendar; LEGACY gets a warning.");
    }

    /** Changes the settings in {@code own}. */
    static void translate(AbstractConfig given, Map<String, String> own, Consumer<String> warnings) {
        if (given.getString(ConnectionConfig.DIALECT).equalsIgnoreCase("GenericDatabaseDialect")) {
            own.remove(ConnectionConfig.DIALECT);
        }
        own.computeIfPresent(ConnectionConfig.DB_TIMEZONE, (name, zone) -> ZoneId.SHORT_IDS.getOrDefault(zone, zone));
        if ("LEGACY".equalsIgnoreCase(given.getString(CALENDAR))) {
            warnings.accept(CALENDAR + "=LEGACY has no effect, so dates before 1582-10-15 differ by some days from"
                    + " those of Confluent's connector; remove the setting");
        }
    }
}
