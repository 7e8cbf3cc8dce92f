package dev.millrace.streams.record.topic;

import java.util.Arrays;
import java.util.List;

/** The format in which a job writes its output topics. It reads all of them. */
public enum Format {
    /** JSON in Connect's envelope, as the default converter of a worker reads it. */
    CONNECT_JSON("connect-json"),
    /** Plain JSON, with the schema in a header. */
    JSON("json"),
    /** The same for values. A key that is text has no quotes, as Kafka's StringSerializer writes it. */
    JSON_TEXT_KEYS("json-text-keys"),
    AVRO("avro");

    private final String text;

    Format(String text) {
        this.text = text;
    }

    /** Returns the format with a name of {@link #names}. */
    public static Format named(String name) {
        return values()[List.of(names()).indexOf(name)];
    }

    /** Returns the values of the setting. */
    public static String[] names() {
        return Arrays.stream(values()).map(format -> format.text).toArray(String[]::new);
    }
}
