package dev.millrace.connector.jdbc.sink.row.value;

import dev.millrace.rows.contract.problem.Text;

/** The ways in which a column may silently change a value. The sink responds by widening the column, refusing a changed key, or accepting the change. */
public enum Loss {
    ROUNDING(true, "is a binary fraction that the column rounds; widen the column, or send decimals"),
    REPEATED_HOUR(
            true,
            "is in the hour that {db.timezone} repeats, where its local time equals that of an hour before;"
                    + " use a column with time zone, or {db.timezone=UTC}"),
    JSON_NUMBER(false, "is a document with a number of more than 15 digits, which MySQL rounds; use a LONGTEXT column"),
    BASE64(
            false,
            "is text that is decoded as Base64, since the column holds bytes;"
                    + " use a text column to keep it as it is, or give its field the type bytes"),
    QUOTED_TEXT(
            false,
            "is a string of JSON, so the text column gets it in quotes, unlike any earlier text;"
                    + " use a JSON column, and write all rows again"),
    /** Text such as "42" becomes a number. This gets no warning, since the user has chosen a column of numbers for it. */
    TEXT_AS_NUMBER(false, ""),
    /** -0.0 is stored as 0.0. This does not merge different keys, since the two are equal as numbers, so it is allowed in a key. */
    NEGATIVE_ZERO(false, "is -0.0, which this database stores as 0; use a text column to keep the sign");

    private final boolean mergesKeys;
    private final String template;

    Loss(boolean mergesKeys, String template) {
        this.mergesKeys = mergesKeys;
        this.template = template;
    }

    public boolean mergesKeys() {
        return mergesKeys;
    }

    /** Returns the cause and the remedy, as the rest of a sentence that begins with the column's name. */
    public Text description() {
        return Text.format(template);
    }

    /** Returns whether a wider column, or a text column, would keep the value. */
    public boolean isOfNarrowColumn() {
        return this == ROUNDING || this == JSON_NUMBER || this == TEXT_AS_NUMBER;
    }
}
