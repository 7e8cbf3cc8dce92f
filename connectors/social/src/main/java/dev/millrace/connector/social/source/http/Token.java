package dev.millrace.connector.social.source.http;

/** A bearer token, possibly empty. Keeps itself out of texts that reach logs and errors. */
public final class Token {

    private static final String HIDDEN = "[hidden]";
    private static final int QUOTE_LENGTH_MAX = 300;

    private final String value;

    public Token(String value) {
        this.value = value;
    }

    boolean isPresent() {
        return !value.isEmpty();
    }

    String authorization() {
        return "Bearer " + value;
    }

    public String redact(String text) {
        return isPresent() ? text.replace(value, HIDDEN) : text;
    }

    /** Returns a server's text as one short line without the token. */
    String quote(String text) {
        String line = redact(text).replaceAll("[\\s\\p{Cc}]+", " ").strip();
        return line.length() > QUOTE_LENGTH_MAX ? line.substring(0, QUOTE_LENGTH_MAX) + "…" : line;
    }

    @Override
    public String toString() {
        return HIDDEN;
    }
}
