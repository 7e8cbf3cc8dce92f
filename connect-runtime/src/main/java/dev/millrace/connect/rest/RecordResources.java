package dev.millrace.connect.rest;

import dev.millrace.connect.worker.ConnectWorker;
import java.util.List;

/** The routes that show and replay records. */
final class RecordResources {
    private RecordResources() {}

    static List<Object> of(ConnectWorker worker) {
        return List.of(new DeadLettersResource(worker));
    }
}
