package dev.millrace.connector.social.source;

/** The handling of malformed messages. */
enum MalformedMessages {
    FAIL,
    SKIP,
    DEAD_LETTER
}
