package dev.millrace.connector.jdbc.mysql.log;

import static java.nio.charset.StandardCharsets.UTF_8;

/** An offset in a file of one server's log. */
record Place(String file, long offset) {

    static final Place NONE = new Place("", 0);
    static final long FIRST_OFFSET = 4;

    boolean isBefore(Place other) {
        return file.equals(other.file) ? offset < other.offset : number() < other.number();
    }

    private long number() {
        return file.isEmpty() ? -1 : Long.parseLong(file.substring(file.lastIndexOf('.') + 1));
    }

    /** Returns the place behind an event. One transaction can take a file beyond the 32 bits of an event's offset. */
    Place behind(Event event) {
        if (event.type() == Event.HEARTBEAT && !event.body().text(UTF_8).contains(file)) {
            return this;
        }
        long next = offset + event.size();
        return new Place(file, (int) next == (int) event.end() ? next : Math.max(offset, event.end()));
    }
}
