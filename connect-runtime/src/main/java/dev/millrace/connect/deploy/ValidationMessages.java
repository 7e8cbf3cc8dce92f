package dev.millrace.connect.deploy;

import java.util.regex.Pattern;

/** Reads the errors of Kafka's {@code ConfigDef}, which keeps only the text of a validator's exception. */
public final class ValidationMessages {
    private ValidationMessages() {}

    /** Returns whether an error is about null, which is validated in place of a value that is missing or can't be parsed. */
    public static boolean isAboutNull(String message) {
        return message.startsWith("Invalid value null ");
    }

    /** Removes the name of a setting. A transform's validator knows it without the prefix of the transform. */
    static String withoutName(String message, String setting) {
        String inTransform = setting.replaceFirst("^transforms\\.[^.]+\\.", "");
        String names = "(" + Pattern.quote(setting) + "|" + Pattern.quote(inTransform) + ")";
        return message.replaceFirst("^" + names + ": | for configuration " + names, "");
    }
}
