package dev.millrace.connector.support;

import dev.millrace.rows.contract.problem.Problem;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.function.Supplier;
import org.apache.kafka.common.config.AbstractConfig;

/** Reads settings whose text has a syntax of its own. A failure is a {@link SettingException}. */
public final class SettingValues {

    private SettingValues() {}

    /** @param reader explains a wrong value with an {@link IllegalArgumentException} */
    public static <T> T read(String setting, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (IllegalArgumentException e) {
            throw new SettingException(setting, Problem.from(e));
        }
    }

    public static ZoneId zone(AbstractConfig settings, String setting) {
        String name = settings.getString(setting);
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new SettingException(
                    setting, "no time zone '" + name + "'; take one such as UTC, Europe/Berlin or +02:00");
        }
    }
}
