package dev.millrace.connector.social.source.feed;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * The source offset of a feed. Posts arrive slightly out of order, so the highest position alone would skip those still on
 * their way. The cursor lists the newest delivered posts one by one, and covers older ones with a floor. Immutable.
 */
public final class Cursor {

    static final int RECENT_MAX = 64;

    /** The most posts of one position. Those of a Bluesky commit, up to 200, have the same time. */
    static final int SHARED_MAX = 512;

    private static final String POSITION = "position";
    private static final String RECENT = "recent";
    private static final int RADIX = Character.MAX_RADIX;

    /** The hash separates posts that share a position. */
    private record Mark(long position, int idHash) {
        Mark(Post post) {
            this(post.position(), post.id().hashCode());
        }
    }

    private final long floor;
    private final List<Mark> recent;

    private Cursor(long floor, List<Mark> recent) {
        this.floor = floor;
        this.recent = recent;
    }

    /** Returns the cursor that covers all posts up to and including this position. */
    public static Cursor at(long floor) {
        return new Cursor(Math.max(0, floor), List.of());
    }

    /**
     * Reads a source offset.
     *
     * @throws ConnectException when it is not a cursor
     */
    public static Cursor fromOffset(Map<String, ?> offset) {
        try {
            long floor = Long.parseLong(String.valueOf(offset.get(POSITION)));
            List<Mark> recent = new ArrayList<>();
            String marks = Objects.toString(offset.get(RECENT), "");
            for (String mark : marks.isEmpty() ? new String[0] : marks.split(",")) {
                String[] parts = mark.split(":");
                if (parts.length != 2) {
                    throw invalid(offset, null);
                }
                recent.add(
                        new Mark(floor + Long.parseLong(parts[0], RADIX), Integer.parseUnsignedInt(parts[1], RADIX)));
            }
            if (floor < 0) {
                throw invalid(offset, null);
            }
            return new Cursor(floor, recent);
        } catch (NumberFormatException e) {
            throw invalid(offset, e);
        }
    }

    private static ConnectException invalid(Map<String, ?> offset, @Nullable Throwable cause) {
        return new ConnectException(
                "offset " + offset + " is not a cursor: write {\"position\": \"N\"}, with the time_us"
                        + " (Bluesky) or the id (Mastodon, X) of the last post to skip",
                cause);
    }

    /** Returns the source offset. The position is text, because many JSON tools round numbers of this size. */
    public Map<String, String> toOffset() {
        StringJoiner marks = new StringJoiner(",");
        for (Mark mark : recent) {
            marks.add(Long.toString(mark.position() - floor, RADIX) + ":"
                    + Integer.toUnsignedString(mark.idHash(), RADIX));
        }
        return Map.of(POSITION, Long.toString(floor), RECENT, marks.toString());
    }

    /** Returns the position up to which all posts count as delivered. */
    public long floor() {
        return floor;
    }

    /** Returns the highest position that counts as delivered. */
    public long newest() {
        return recent.isEmpty() ? floor : recent.get(recent.size() - 1).position();
    }

    boolean lists(Post post) {
        return recent.contains(new Mark(post));
    }

    Cursor plus(Post post) {
        if (post.position() <= floor) {
            return this;
        }
        List<Mark> marks = new ArrayList<>(recent);
        marks.add(new Mark(post));
        marks.sort(Comparator.comparingLong(Mark::position));
        long nextFloor = floor;
        // More posts of this position may follow, so the floor stays below it.
        while (marks.size() > (marks.get(0).position() == post.position() ? SHARED_MAX : RECENT_MAX)) {
            nextFloor = marks.remove(0).position();
        }
        return new Cursor(nextFloor, marks);
    }
}
