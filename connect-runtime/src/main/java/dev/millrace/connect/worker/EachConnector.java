package dev.millrace.connect.worker;

import dev.millrace.connect.worker.config.RequestRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads a fact about each connector of a worker's group. Any thread. */
public final class EachConnector {

    private EachConnector() {}

    /** Returns a modifiable list, without the connectors that are deleted meanwhile. */
    public static <T> List<T> read(ConnectWorker worker, Function<String, T> byName) {
        List<T> all = new ArrayList<>();
        for (String name : worker.connectors()) {
            try {
                all.add(byName.apply(name));
            } catch (RequestRefusedException e) {
                if (e.status() != 404) {
                    throw e;
                }
            }
        }
        return all;
    }
}
