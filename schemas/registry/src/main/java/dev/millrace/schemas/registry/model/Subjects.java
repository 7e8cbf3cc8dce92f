package dev.millrace.schemas.registry.model;

import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;

/**
 * The syntax of subjects. Confluent's registry keeps {@code :.eu:orders} in the context {@code :.eu:}, which has ids of its own. Such
 * subjects are served, but not changed.
 */
public final class Subjects {

    public static final int CHARS_MAX = 1_000;

    /** The default context, and in place of a subject the scope of its config and mode. */
    public static final String DEFAULT_CONTEXT = "";

    /** In place of a context: all contexts. */
    public static final String ANY_CONTEXT = ":*:";

    private static final String DEFAULT_CONTEXT_PREFIX = ":.:";

    private Subjects() {}

    /** Removes the prefix of the default context. */
    public static String normalize(String subject) {
        return subject.startsWith(DEFAULT_CONTEXT_PREFIX)
                ? subject.substring(DEFAULT_CONTEXT_PREFIX.length())
                : subject;
    }

    public static String context(String subject) {
        if (!subject.startsWith(":.")) {
            return DEFAULT_CONTEXT;
        }
        int end = subject.indexOf(':', 1);
        return end < 0 ? subject : subject.substring(0, end + 1);
    }

    public static String withoutContext(String subject) {
        return subject.substring(context(subject).length());
    }

    /** Refuses a subject that no entry may be written for. */
    public static void requireWritable(String subject) {
        if (subject.length() > CHARS_MAX) {
            throw invalid("The subject has " + subject.length() + " characters: use at most " + CHARS_MAX);
        }
        if (!context(subject).equals(DEFAULT_CONTEXT) || subject.startsWith(ANY_CONTEXT)) {
            throw invalid("Subject '" + subject
                    + "' names a context, and contexts can only be read: use a subject without that prefix");
        }
        if (subject.equals("__GLOBAL") || subject.equals("__EMPTY")) {
            throw invalid("Subject '" + subject + "' is reserved: use another name");
        }
        for (int i = 0; i < subject.length(); i++) {
            if (Character.isISOControl(subject.charAt(i))) {
                throw invalid("The subject has a control character at index " + i + ": remove it");
            }
        }
    }

    private static RegistryException invalid(String message) {
        return new RegistryException(ErrorCode.INVALID_SUBJECT, message);
    }
}
