package dev.millrace.streams.operator.foreignkey;

import org.apache.kafka.common.errors.SerializationException;

/** The kinds of response. */
enum Reply {
    /** The request has no response. */
    NONE('n'),

    /** Answers a request. If the row has no result, a deletion is sent. */
    ANSWER('a'),

    /** Answers the request of a row that probably had no result. A deletion is sent only if it had one. */
    QUIET_ANSWER('q'),

    /** Reports a change of the right row. */
    UPDATE('u');

    final byte code;

    Reply(char code) {
        this.code = (byte) code;
    }

    static Reply of(byte code) {
        return switch (code) {
            case 'n' -> NONE;
            case 'a' -> ANSWER;
            case 'q' -> QUIET_ANSWER;
            case 'u' -> UPDATE;
            default -> throw new SerializationException("A message of a foreign-key join has the unknown kind " + code);
        };
    }
}
