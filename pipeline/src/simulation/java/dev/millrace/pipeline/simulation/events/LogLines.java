package dev.millrace.pipeline.simulation.events;

import dev.millrace.pipeline.simulation.thread.SimulatedProcess;
import dev.millrace.simulation.Ambient;
import dev.millrace.simulation.Timeline;
import java.util.Random;
import org.slf4j.event.Level;

/** Serves the substitutes of logging and of random ids. The product's warnings become part of the story. */
public record LogLines(Timeline time, Events events) implements Ambient.Services {

    @Override
    public Random random() {
        return time.random();
    }

    @Override
    public boolean isTracing() {
        return time.isTracing();
    }

    @Override
    public void log(Level level, String logger, String message, Throwable cause) {
        String source = logger.substring(logger.lastIndexOf('.') + 1);
        String line = SimulatedProcess.current() + " " + source + ": " + message + (cause == null ? "" : ": " + cause);
        if (level == Level.WARN || level == Level.ERROR) {
            events.warn(line);
            events.count("warning: " + source);
        } else {
            time.trace(() -> line);
            if (source.equals("Checkpoints")) {
                events.count("mirror: " + message.substring(0, message.indexOf(':')));
            }
        }
        if (cause != null && time.isTracing()) {
            cause.printStackTrace(System.out);
        }
    }
}
