package dev.millrace.connector.social.source.feed;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.support.BadRowException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The protocol of one network. Reader thread only, except for the two methods without I/O. */
public interface Feed {

    /** Returns the source partition: the scope in which positions are comparable. */
    Map<String, String> partition();

    /** Returns the lowest position of a post made at this time. */
    long positionAt(long epochMs);

    /**
     * Reads one connection until the server closes it.
     *
     * @param cursor the place to continue from; null for new posts only
     * @throws DisconnectException when another attempt may succeed
     * @throws ConnectException when the user has to change something
     */
    void read(@Nullable Cursor cursor, Listener listener) throws DisconnectException, InterruptedException;

    /** Converts the messages of a network. */
    interface Parser {

        /** Returns null for a message that has no new post. */
        @Nullable
        Post toPost(JsonNode message) throws BadRowException, DisconnectException;
    }

    /** Receives the events of a connection. Blocks while it has no room. */
    interface Listener {

        void onOpen();

        /** @param replayed whether the connection also delivers posts from before it was opened */
        void onMessage(Message message, Parser parser, boolean replayed) throws DisconnectException;
    }
}
