package dev.millrace.broker.request.record;

import java.util.function.IntSupplier;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * Manages the fetch sessions of this broker (KIP-227). In a session, a client of many partitions sends and receives
 * only changes. Their number is limited by max.incremental.fetch.session.cache.slots. Any thread; the lock is held only
 * for lookups.
 *
 * <p>A client without a session keeps sending full requests, so a new session can always be refused.
 */
final class FetchSessions {

    private final IntSupplier slotsMax;
    private final IntSupplier randomIds;

    private final FetchSessionCache cache;

    /**
     * @param partitionsMax the limit for all sessions together
     * @param randomIds supplies ids for new sessions; invalid and used ones are skipped
     */
    FetchSessions(IntSupplier slotsMax, long partitionsMax, IntSupplier randomIds) {
        this.cache = new FetchSessionCache(partitionsMax);
        this.slotsMax = slotsMax;
        this.randomIds = randomIds;
    }

    /**
     * Returns the context of a request: its own partitions, or those of its session. The session of another principal
     * counts as unknown.
     *
     * @param privileged whether the sender is a follower
     */
    FetchContext begin(FetchRequest request, KafkaPrincipal principal, boolean privileged, long nowMs) {
        FetchMetadata metadata = request.metadata();
        if (metadata.isFull()) {
            if (metadata.sessionId() != FetchMetadata.INVALID_SESSION_ID
                    && find(metadata.sessionId(), principal) != null) {
                remove(metadata.sessionId());
            }
            return metadata.epoch() == FetchMetadata.FINAL_EPOCH
                    ? new FetchContext.Sessionless(request)
                    : new FetchContext.Full(request, new FetchSession.Owner(principal, privileged), this, nowMs);
        }
        FetchSession session = find(metadata.sessionId(), principal);
        if (session == null) {
            return new FetchContext.SessionError(Errors.FETCH_SESSION_ID_NOT_FOUND);
        }
        Errors error = session.update(request);
        if (error != Errors.NONE) {
            return new FetchContext.SessionError(error);
        }
        if (session.isEmpty()) {
            remove(session.id());
            return new FetchContext.Sessionless(request);
        }
        return touch(session, nowMs)
                ? new FetchContext.Incremental(session)
                : new FetchContext.SessionError(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    private synchronized boolean touch(FetchSession session, long nowMs) {
        return cache.touch(session, nowMs);
    }

    private synchronized @Nullable FetchSession find(int id, KafkaPrincipal principal) {
        FetchSession session = cache.get(id);
        return session != null && session.belongsTo(principal) ? session : null;
    }

    private synchronized void remove(int id) {
        cache.remove(id);
    }

    synchronized int size() {
        return cache.size();
    }

    /**
     * Creates a session from the first request and response. Returns its id, or {@code INVALID_SESSION_ID} if there is
     * no slot.
     */
    synchronized int create(FetchRequest request, FetchSession.Owner owner, FetchResponseData first, long nowMs) {
        FetchSession session = new FetchSession(drawId(), request, owner, first, nowMs);
        return cache.tryAdd(session, slotsMax.getAsInt(), nowMs) ? session.id() : FetchMetadata.INVALID_SESSION_ID;
    }

    private int drawId() {
        int id;
        do {
            id = randomIds.getAsInt();
        } while (id <= FetchMetadata.INVALID_SESSION_ID || cache.contains(id));
        return id;
    }
}
