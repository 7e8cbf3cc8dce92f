package dev.millrace.connector.social.source.mastodon;

import dev.millrace.connector.social.source.feed.Message;
import org.jspecify.annotations.Nullable;

/** Assembles server-sent events from lines. Not thread-safe. */
final class ServerSentEvents {

    record Event(String name, Message data) {}

    private final int lengthMax;
    private final StringBuilder data = new StringBuilder();
    private String name = "";
    private boolean truncated;

    ServerSentEvents(int lengthMax) {
        this.lengthMax = lengthMax;
    }

    /** Returns the event that the line completes, or null. Ignores comments, which serve as heartbeats. */
    @Nullable
    Event onLine(Message line) {
        String text = line.text();
        if (text.isEmpty()) {
            return complete();
        }
        if (text.startsWith("event:")) {
            name = value(text);
        } else if (text.startsWith("data:")) {
            data.append(data.isEmpty() ? "" : "\n").append(value(text));
            truncated |= line.truncated() || data.length() > lengthMax;
            data.setLength(Math.min(data.length(), lengthMax));
        }
        return null;
    }

    private @Nullable Event complete() {
        Event event = data.isEmpty() ? null : new Event(name, new Message(data.toString(), truncated));
        name = "";
        data.setLength(0);
        truncated = false;
        return event;
    }

    private static String value(String line) {
        return line.substring(line.indexOf(':') + 1).stripLeading();
    }
}
