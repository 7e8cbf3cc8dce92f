package dev.millrace.broker.log.disk;

import java.util.Locale;

/** Recognizes EMFILE and ENFILE, for which Java has no type. They are no fault of the disk. */
public final class TooManyOpenFiles {
    private TooManyOpenFiles() {}

    public static boolean isReportedBy(Throwable error) {
        return String.valueOf(error.getMessage()).toLowerCase(Locale.ROOT).contains("too many open files");
    }
}
