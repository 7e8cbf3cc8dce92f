package dev.millrace.server.login;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Owns the console's sessions, and decides when they end. Pure, and not thread-safe. */
final class Sessions {

    static final int COUNT_MAX = 10_000;

    /** One user can't displace the sessions of the others. */
    static final int PER_USER_MAX = 20;

    private record Session(Credential.Password credential, long openedMs, long activeMs) {}

    private final long idleMsMax;
    private final long ageMsMax;

    /** The least recently used comes first. */
    private final Map<String, Session> byId = new LinkedHashMap<>(16, 0.75f, true);

    Sessions(long idleMsMax, long ageMsMax) {
        this.idleMsMax = idleMsMax;
        this.ageMsMax = ageMsMax;
    }

    /** Opens a session. At a limit, the least recently used one ends. */
    void open(String id, Credential.Password credential, long nowMs) {
        List<String> ofUser = byId.entrySet().stream()
                .filter(entry -> entry.getValue().credential().user().equals(credential.user()))
                .map(Map.Entry::getKey)
                .toList();
        if (ofUser.size() >= PER_USER_MAX) {
            byId.remove(ofUser.get(0));
        } else if (byId.size() >= COUNT_MAX) {
            byId.remove(byId.keySet().iterator().next());
        }
        byId.put(id, new Session(credential, nowMs, nowMs));
    }

    /**
     * Returns the credential of a session that has not ended.
     *
     * @param idleMs the time since the user's last input. A page that only polls does not prolong its session.
     */
    Optional<Credential.Password> use(String id, long idleMs, long nowMs) {
        Session session = byId.get(id);
        if (session == null || hasExpired(session, nowMs)) {
            return Optional.empty();
        }
        long activeMs = Math.max(session.activeMs(), nowMs - Math.max(0, idleMs));
        byId.put(id, new Session(session.credential(), session.openedMs(), activeMs));
        return Optional.of(session.credential());
    }

    /** Ends a session, and returns its credential if no other session has it. */
    Optional<Credential.Password> close(String id) {
        return Optional.ofNullable(byId.remove(id))
                .map(Session::credential)
                .filter(closed -> byId.values().stream()
                        .noneMatch(other -> other.credential().equals(closed)));
    }

    void closeAll(Credential credential) {
        byId.values().removeIf(session -> session.credential().equals(credential));
    }

    /** Forgets the passwords of expired sessions. */
    void removeExpired(long nowMs) {
        byId.values().removeIf(session -> hasExpired(session, nowMs));
    }

    private boolean hasExpired(Session session, long nowMs) {
        return nowMs - session.activeMs() >= idleMsMax || nowMs - session.openedMs() >= ageMsMax;
    }
}
