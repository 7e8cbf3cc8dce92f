package dev.millrace.rows.contract.end;

import java.util.Map;
import java.util.regex.Pattern;

/** The meaning of the keys that a source writes. */
public enum RecordKeys {
    /** The records are events, with or without keys. */
    NONE,
    /** Rows of tables, with the primary key if they have one. The source may skip versions of a row. */
    PRIMARY,
    /** Each record has the key that the user has named, and several may have the same. */
    NAMED,
    /** As {@link #NAMED}, but some records may lack a key. */
    OPTIONAL;

    private static final Pattern SETS_KEY =
            Pattern.compile("(?s)transforms\\.[^.]+\\.(type=.*Key.*|set=(.*[;\\n])?\\s*key\\b.*)");

    /** Returns the meaning after the transformations of a config. */
    public RecordKeys after(Map<String, String> config) {
        return config.entrySet().stream().map(Object::toString).anyMatch(SETS_KEY.asMatchPredicate()) ? OPTIONAL : this;
    }
}
