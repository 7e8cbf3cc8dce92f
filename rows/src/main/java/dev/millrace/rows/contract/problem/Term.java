package dev.millrace.rows.contract.problem;

import org.jspecify.annotations.Nullable;

/** A thing that a problem names. Its {@code toString} has the words for a user of Connect's settings and REST API. */
public sealed interface Term {
    /** Words that each front end shows as they are. */
    record Words(String text) implements Term {
        @Override
        public String toString() {
            return text;
        }
    }

    /** @param value null if the problem names none */
    record Setting(String name, @Nullable String value) implements Term {
        @Override
        public String toString() {
            return value == null ? name : name + "=" + value;
        }
    }

    /** A table, by the topic of its rows. */
    record Table(String topic) implements Term {
        @Override
        public String toString() {
            return topic;
        }
    }
}
