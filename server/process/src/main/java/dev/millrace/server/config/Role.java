package dev.millrace.server.config;

import dev.millrace.server.UserError;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The roles of a process in process.roles: Kafka's two, the Connect worker, and the schema registry. */
public enum Role {
    BROKER,
    CONTROLLER,
    /** The Connect worker, and the schema registry with it. */
    CONNECT,
    /** The schema registry. */
    SCHEMAS;

    /** A value of process.roles that stands for no part of the process. Settings files of version 0.1 contain it. */
    private static final String NO_PART = "console";

    static Set<Role> parse(String roles) {
        var parsed = EnumSet.noneOf(Role.class);
        boolean isEmpty = true;
        for (String role : roles.split(",")) {
            String name = role.strip().toLowerCase(Locale.ROOT);
            if (!name.isEmpty()) {
                isEmpty = false;
                if (!name.equals(NO_PART)) {
                    parsed.add(of(name));
                }
            }
        }
        if (isEmpty) {
            throw new UserError("process.roles is empty: name at least one of broker, controller, connect, schemas");
        }
        if (parsed.contains(CONNECT)) {
            parsed.add(SCHEMAS);
        }
        return parsed;
    }

    private static Role of(String name) {
        try {
            return valueOf(name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new UserError("process.roles: '" + name + "' is none of broker, controller, connect, schemas", e);
        }
    }
}
