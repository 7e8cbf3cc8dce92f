package dev.millrace.connector.jdbc.confluent;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.Dialects;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.support.ForeignSettings;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Translates the settings of Confluent's JDBC source to those of ours. */
final class SourceTranslation {

    private static final String NUMERIC_MAPPING = "numeric.mapping";
    private static final String GRANULARITY = "timestamp.granularity";

    private static final ForeignSettings SETTINGS = ConnectionTranslation.define(SourceSettings.DEFINITION)
            .withDefault(NUMERIC_MAPPING, "none")
            .without("pk.mode", "pk.fields", "incrementing.initial", "timestamp.initial.ms")
            .withoutEffect("max.buffer.size", "poll.linger.ms", "table.monitoring.startup.polling.limit.ms");

    static final ConfigDef DEFINITION = SETTINGS.definition();

    private SourceTranslation() {}

    static Map<String, String> translate(Map<String, String> settings, Consumer<String> warnings) {
        Map<String, String> own = SETTINGS.complete(settings);
        AbstractConfig given = new AbstractConfig(DEFINITION, own, false);
        ConnectionTranslation.translate(given, own, warnings);
        own.put(NUMERIC_MAPPING, numericMapping(settings, given, warnings));
        // Confluent's text is the local time of db.timezone, without a zone.
        own.put(GRANULARITY, lower(given, GRANULARITY).replace("_iso_", "_local_"));
        return own;
    }

    private static String numericMapping(
            Map<String, String> settings, AbstractConfig given, Consumer<String> warnings) {
        String mapping = settings.get(NUMERIC_MAPPING) == null && given.getBoolean("numeric.precision.mapping")
                ? "precision_only"
                : lower(given, NUMERIC_MAPPING);
        Dialect dialect = Dialects.of(given.getString(ConnectionConfig.URL));
        if (mapping.matches("precision_only|best_fit|best_fit_eager_double")
                && dialect != null
                && !dialect.types().hasNumeric()) {
            warnings.accept(NUMERIC_MAPPING + "=" + mapping + " has no effect on MySQL and MariaDB, as in Confluent's"
                    + " source; set best_fit_or_string to map their decimals");
            return "none";
        }
        if (mapping.equals("none")
                && "false".equalsIgnoreCase(settings.get("value.converter.schemas.enable"))
                && String.valueOf(settings.get("value.converter")).contains("Json")
                && !"numeric".equalsIgnoreCase(settings.get("value.converter.decimal.format"))) {
            warnings.accept("Any decimal columns become Base64 without their scale, as in Confluent's source; set"
                    + " value.converter.decimal.format=NUMERIC for numbers");
        }
        return mapping;
    }

    private static String lower(AbstractConfig given, String name) {
        return given.getString(name).toLowerCase(Locale.ROOT);
    }
}
