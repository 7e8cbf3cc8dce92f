package dev.millrace.server.config;

import dev.millrace.server.UserError;

/**
 * The times of logins on HTTP.
 *
 * @param recheckMs the time for which a verified login and its role are trusted
 */
public record LoginSettings(long recheckMs, long sessionIdleMsMax, long sessionAgeMsMax) {

    /**
     * Reads the settings.
     *
     * @throws UserError when one is no positive number
     */
    public static LoginSettings of(ServerConfig settings) {
        return new LoginSettings(
                positive(settings, ServerConfig.HTTP_LOGINS_RECHECK_MS),
                positive(settings, ServerConfig.HTTP_SESSION_IDLE_TIMEOUT_MS),
                positive(settings, ServerConfig.HTTP_SESSION_MAX_AGE_MS));
    }

    private static long positive(ServerConfig settings, String name) {
        String value = settings.raw(name).strip();
        if (!value.matches("[1-9][0-9]{0,14}")) {
            throw new UserError(name + " is '" + value + "': set it to 1 or more milliseconds");
        }
        return Long.parseLong(value);
    }
}
