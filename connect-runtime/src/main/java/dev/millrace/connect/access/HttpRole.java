package dev.millrace.connect.access;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The routes that a user may call. Each role includes those before it. */
public enum HttpRole {
    /** Reads state. */
    LOOK,
    /** Pauses, resumes, restarts, changes offsets, replays, and manages topics, groups and schemas. */
    OPERATE,
    /** Deploys configs and code, reads connectors' secrets, and sets log levels. */
    ADMINISTER;

    public static Optional<HttpRole> named(String name) {
        return Stream.of(values()).filter(role -> role.toString().equals(name)).findFirst();
    }

    public boolean includes(HttpRole other) {
        return compareTo(other) >= 0;
    }

    /** Returns the name that users see. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
