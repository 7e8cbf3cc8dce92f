package dev.millrace.cli.cluster;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.slf4j.LoggerFactory;

/** Passes the states of a starting node to the process that has launched it. Each state is a file, with lines to show to the user. */
public record StartReport(Path folder) {
    public enum State {
        WAITING,
        READY,
        FAILED
    }

    /** Does nothing once the node is ready. */
    public void add(State state, String line) {
        if (Files.exists(file(State.READY))) {
            return;
        }
        try {
            Files.writeString(file(state), line + "\n", CREATE, APPEND);
        } catch (IOException e) {
            LoggerFactory.getLogger(StartReport.class).warn("The start can't be reported: {}", e.toString());
        }
    }

    /** Returns no lines for a state that the node has not reached. */
    List<String> lines(State state) throws IOException {
        return Files.exists(file(state)) ? Files.readAllLines(file(state)) : List.of();
    }

    void clear() throws IOException {
        for (State state : State.values()) {
            Files.deleteIfExists(file(state));
        }
    }

    private Path file(State state) {
        return folder.resolve("start." + state.name().toLowerCase(Locale.ROOT));
    }
}
