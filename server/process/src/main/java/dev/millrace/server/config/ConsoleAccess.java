package dev.millrace.server.config;

import dev.millrace.server.UserError;
import java.util.Locale;

/** The clients that the console answers. */
public enum ConsoleAccess {
    LOOPBACK,
    OPEN,
    OFF;

    /**
     * Reads the setting.
     *
     * @param hasLogins makes {@code open} the default
     * @throws UserError when it has another value
     */
    public static ConsoleAccess of(ServerConfig settings, boolean hasLogins) {
        String value = settings.raw(ServerConfig.CONSOLE_ACCESS).strip();
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "" -> hasLogins ? OPEN : LOOPBACK;
            case "loopback" -> LOOPBACK;
            case "open" -> OPEN;
            case "off" -> OFF;
            default ->
                throw new UserError(
                        ServerConfig.CONSOLE_ACCESS + " is '" + value + "': set it to loopback, open or off");
        };
    }
}
