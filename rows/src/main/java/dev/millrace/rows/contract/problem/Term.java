package dev.millrace.rows.contract.problem;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A piece of a problem's text: plain words, or a thing or action that a front end may call by another name. It is one record for all kinds,
 * so a reader of its JSON can show a kind that it does not know.
 *
 * @param text the words for a user of Connect's settings and REST API
 * @param name as the kind says; otherwise empty
 * @param value of a setting if the text names one, or as the kind says
 * @param position of a row in its topic
 */
public record Term(
        Kind kind,
        String text,
        String name,
        @Nullable String value,
        @Nullable Position position) {
    public static final Term TOLERANCE =
            of(Kind.TOLERANCE, "errors.tolerance=all and errors.deadletterqueue.topic.name", "");
    public static final Term START_AGAIN =
            of(Kind.START_AGAIN, "reset the connector's offsets (in a run or copy, with --fresh)", "");

    /** The worker adds the name of the connector that warns; see {@link Problem#verifying}. */
    public static final Term VERIFY = of(Kind.VERIFY, "millrace verify", "");

    public enum Kind {
        WORDS,
        /** The punctuation before a remedy. The first one ends the cause. */
        REMEDY,
        /** Joins two things that belong together, such as settings. */
        AND,
        /** The message of the innermost exception, in the words of its library or plugin. */
        QUOTE,
        SETTING,
        /** The folder or archive of a plugin. */
        LOCATION,
        /** A line of a file. The name is the file, and the value is the number. */
        LINE,

        /** A key of a pipeline file, by its name or its path. */
        KEY,
        /** The name is the table's topic. A missing table has the name that the user has typed. */
        TABLE,
        /** The topic by which a row is named. */
        TOPIC,
        COLUMN,
        /** Named by its topic. It may have a position there, or its place in the source as its value. */
        ROW,
        /** The name is the simple name of its class. */
        TRANSFORM,
        /** The size limit for the records of the named topic. */
        SIZE_LIMIT,
        /** The settings that set bad rows aside. */
        TOLERANCE,
        /** The advice to set a source's bad rows aside. Has the setting and value that only skip them. */
        SET_ASIDE,
        START_AGAIN,
        SET_OFFSETS,
        /** The advice to rename a sink, which then starts with new offsets and keeps its rows. */
        RENAME,
        CORRECT_ROW,
        /** The command that verifies a connector's targets. Its options may follow. */
        VERIFY,
        /** Advice that needs a pipeline file. */
        FILE_ADVICE,
        /** Advice that needs a command line. */
        OPTION_ADVICE,
        /** The name is a place in the manual, as {@code millrace docs} takes it. The text may be empty. */
        PAGE
    }

    public record Position(int partition, long offset) {}

    public Term {
        Objects.requireNonNull(text);
        Objects.requireNonNull(name);
        kind = Objects.requireNonNullElse(kind, Kind.WORDS); // A later release may have more kinds.
    }

    public static Term of(Kind kind, String text, String name) {
        return new Term(kind, text, name, null, null);
    }

    public static Term setting(String name) {
        return of(Kind.SETTING, name, name);
    }

    public static Term setting(String name, Object value) {
        return new Term(Kind.SETTING, name + "=" + value, name, value.toString(), null);
    }

    /** Returns a key of a source or sink, which reads like {@code cursor:}. */
    public static Term key(String name) {
        return of(Kind.KEY, name + ":", name);
    }

    public static Term line(Object file, long number) {
        return new Term(Kind.LINE, file + ":" + number, file.toString(), Long.toString(number), null);
    }

    public static Term table(String topic) {
        return of(Kind.TABLE, topic, topic);
    }

    public static Term topic(String name) {
        return of(Kind.TOPIC, name, name);
    }

    public static Term column(String name) {
        return of(Kind.COLUMN, name, name);
    }

    public static Term row(String topic, int partition, long offset) {
        String text = "topic " + topic + " partition " + partition + " offset " + offset;
        return new Term(Kind.ROW, text, topic, null, new Position(partition, offset));
    }

    /** Returns the same thing in other words. */
    public Term as(String words) {
        return new Term(kind, words, name, value, position);
    }

    @Override
    public String toString() {
        return text;
    }
}
