package dev.millrace.rows.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.SerializedString;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields of objects by their names. It expects the order that the last object had, since the parser compares an
 * expected name faster than it looks one up.
 *
 * @param <F> an adapter's plan for a field
 */
public final class JsonFields<F> {
    /** Bounds the cache for objects that use data as names. */
    private static final int FURTHER_NAMES_MAX = 1_000;

    /** A name, and the plan for its value. */
    public static final class Member<F> {
        private final String name;
        private final @Nullable SerializedString encoded;
        private final F field;

        /** The member that came after this one last time. Threads may race for it, at the cost of a lookup. */
        private @Nullable Member<F> next;

        private Member(String name, F field) {
            this.name = name;
            this.encoded = encoded(name);
            this.field = field;
        }

        public String name() {
            return name;
        }

        public F field() {
            return field;
        }
    }

    private final Map<String, Member<F>> members = new ConcurrentHashMap<>();
    private final int membersMax;
    private final Function<String, F> further;
    private @Nullable Member<F> first;

    /** @param further returns the plan for a name that is not known */
    public JsonFields(Map<String, F> known, Function<String, F> further) {
        known.forEach((name, field) -> members.put(name, new Member<>(name, field)));
        this.membersMax = known.size() + FURTHER_NAMES_MAX;
        this.further = further;
    }

    /**
     * Reads the next name, and moves to its value. Returns null at the object's end.
     *
     * @param previous null at the object's start
     */
    public @Nullable Member<F> after(@Nullable Member<F> previous, JsonParser json) throws IOException {
        Member<F> member = previous == null ? first : previous.next;
        if (member == null || member.encoded == null) {
            json.nextToken();
        } else if (json.nextFieldName(member.encoded)) {
            json.nextToken();
            return member;
        }
        if (!json.hasToken(JsonToken.FIELD_NAME)) {
            return null;
        }
        member = lookUp(json.currentName(), previous);
        json.nextToken();
        return member;
    }

    /** Returns null for a name with surrogates, which Jackson escapes only in a String. */
    static @Nullable SerializedString encoded(String name) {
        return name.chars().anyMatch(unit -> Character.isSurrogate((char) unit)) ? null : new SerializedString(name);
    }

    private Member<F> lookUp(String name, @Nullable Member<F> previous) {
        Member<F> member = members.get(name);
        if (member == null) {
            member = new Member<>(name, further.apply(name));
            if (members.size() >= membersMax) {
                return member;
            }
            members.put(name, member);
        }
        if (previous == null) {
            first = member;
        } else {
            previous.next = member;
        }
        return member;
    }
}
