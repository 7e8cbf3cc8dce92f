package dev.millrace.connector.social.source.feed;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Decides which posts are new, and advances the cursor. Not thread-safe. */
public final class Deduplicator {

    /** Covers the overlap of a replay and a live stream. */
    static final int IDS_MAX = 20_000;

    private final Set<UUID> seen = new LinkedHashSet<>();
    private Cursor cursor;

    /** Whether the cursor comes from the local clock. That clock may be ahead, so such a cursor never drops a post. */
    private boolean estimated;

    /** The cursor at the start of the connection. The moving cursor would also drop posts that are merely late. */
    private Cursor resumed = Cursor.at(0);

    /**
     * @param stored the committed cursor, if any
     * @param startPosition the first position to read without a stored cursor
     */
    public Deduplicator(@Nullable Cursor stored, long startPosition) {
        estimated = stored == null;
        cursor = stored == null ? Cursor.at(startPosition - 1) : stored;
    }

    public Cursor cursor() {
        return cursor;
    }

    /** Notes the start of a connection attempt. */
    public void onConnect() {
        if (!estimated) {
            resumed = cursor;
        }
    }

    /** Adds a post. Returns false if it was delivered before. */
    public boolean add(Post post, boolean replayed) {
        if ((replayed && post.position() <= resumed.floor()) || resumed.lists(post) || !remember(post.id())) {
            return false;
        }
        if (estimated) {
            cursor = Cursor.at(Math.min(cursor.floor(), post.position() - 1));
            estimated = false;
        }
        cursor = cursor.plus(post);
        return true;
    }

    /** Adds a malformed message, which has no position. Returns false if the same text came recently. */
    public boolean addMalformed(String message) {
        return remember("malformed " + message);
    }

    private boolean remember(String identity) {
        // A digest has a fixed size, whatever the server sends.
        boolean added = seen.add(UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)));
        if (seen.size() > IDS_MAX) {
            seen.remove(seen.iterator().next());
        }
        return added;
    }
}
