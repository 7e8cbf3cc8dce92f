package dev.millrace.connector.support;

import dev.millrace.rows.contract.problem.Problem;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Locale;
import java.util.function.Supplier;
import org.apache.kafka.common.config.AbstractConfig;
import org.jspecify.annotations.Nullable;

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

    /** Returns the constant for a validated choice, such as {@code DEAD_LETTER} for {@code dead-letter}. */
    public static <E extends Enum<E>> E choice(AbstractConfig settings, String setting, Class<E> type) {
        return Enum.valueOf(
                type, settings.getString(setting).toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Returns null for a setting that is missing or blank. */
    public static @Nullable String text(AbstractConfig settings, String setting) {
        String value = settings.getString(setting);
        return value == null || value.isBlank() ? null : value.strip();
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
