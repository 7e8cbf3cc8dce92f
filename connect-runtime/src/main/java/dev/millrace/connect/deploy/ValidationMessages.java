package dev.millrace.connect.deploy;

import java.util.regex.Pattern;

/** Reads the wording of Kafka's {@code ConfigException}, which keeps no field for its setting, value or reason. */
final class ValidationMessages {
    private ValidationMessages() {}

    /** Removes the setting from "Invalid value 0 for configuration batch.size: ...". The alias is another name for it. */
    static String withoutName(String message, String setting, String alias) {
        return message.replaceFirst(
                " for configuration (" + Pattern.quote(setting) + "|" + Pattern.quote(alias) + ")", "");
    }
}
