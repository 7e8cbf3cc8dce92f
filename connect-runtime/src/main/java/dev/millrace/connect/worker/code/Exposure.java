package dev.millrace.connect.worker.code;

import java.util.List;

/**
 * The ways in which clients reach a worker's process.
 *
 * @param listeners each {@code HOST:PORT} or {@code NAME://HOST:PORT}
 * @param toWebPages whether any web page may make a browser call the REST API
 */
public record Exposure(List<String> listeners, boolean toWebPages) {

    /** That of a worker without a REST API. */
    public static final Exposure NONE = new Exposure(List.of(), false);
}
