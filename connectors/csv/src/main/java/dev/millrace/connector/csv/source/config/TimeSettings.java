package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.storage.text.TimeFormat;
import dev.millrace.connector.support.SettingException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.config.AbstractConfig;
import org.jspecify.annotations.Nullable;

/**
 * The zone and the formats of times.
 *
 * @param format for fields without a format of their own
 */
record TimeSettings(ZoneId zone, TimeFormat format) {

    /** A pattern for a time of day only, which every field of type time can be written in. */
    private static final String TIME_OF_DAY = "[HhKkmsSa:.' ]+";

    static TimeSettings of(AbstractConfig settings) {
        ZoneId zone = zone(settings.getString(CsvSourceSettings.TIMEZONE));
        String formats = settings.getString(SchemaSettings.DATE_FORMATS);
        return new TimeSettings(zone, ofAll(formats, zone));
    }

    /** Returns the formats of a field. */
    TimeFormat format(String setting, String formats) {
        return parse(setting, TimeFormat.split(formats), zone);
    }

    /** ISO 8601 has one meaning only, so it is understood beside any other format. */
    private static TimeFormat ofAll(@Nullable String formats, ZoneId zone) {
        List<String> all = new ArrayList<>();
        if (formats != null) {
            List<String> dates = Arrays.stream(formats.split(","))
                    .map(String::strip)
                    .filter(format -> !format.matches(TIME_OF_DAY))
                    .toList();
            all.addAll(dates.isEmpty() ? dates : TimeFormat.split(String.join(",", dates)));
        }
        all.remove(TimeFormat.ISO_8601);
        all.add(TimeFormat.ISO_8601);
        return parse(SchemaSettings.DATE_FORMATS, all, zone);
    }

    private static TimeFormat parse(String setting, List<String> formats, ZoneId zone) {
        try {
            return TimeFormat.firstOf(formats, zone);
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    setting,
                    "'" + String.join(",", formats)
                            + "' is neither epoch-ms, epoch-s, snowflake, iso-8601 nor a pattern: " + e.getMessage());
        }
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new SettingException(
                    CsvSourceSettings.TIMEZONE,
                    "no time zone '" + name + "'; take one such as UTC, Europe/Berlin or +02:00");
        }
    }
}
